package org.eeoutbox.internal.tenant;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.spi.Tenants;
import org.eeoutbox.spi.Utf8;

/**
 * The stored form of an event's tenant. The row has the CloudEvents extension {@value #ATTRIBUTE}, and its aggregate id
 * is qualified, as in {@code acme/42}. So whatever works by aggregate keeps tenants apart without knowing of them.
 */
public final class TenantNames {

    /** The CloudEvents extension that names the tenant. */
    public static final String ATTRIBUTE = "outboxtenant";

    private TenantNames() {}

    /**
     * Why a text cannot name a tenant or a store, if it cannot. The answer does not quote the text.
     *
     * @param name any text
     * @return empty for a valid name
     */
    public static Optional<String> whyInvalid(String name) {
        if (name.isBlank()) {
            return Optional.of("it is blank");
        }
        if (name.length() > Tenants.MAX_NAME) {
            return Optional.of("it has " + name.length() + " characters, and the limit is " + Tenants.MAX_NAME);
        }
        return Utf8.canEncode(name) && name.codePoints().noneMatch(TenantNames::isForbidden)
                ? Optional.empty()
                : Optional.of("it contains a control character, a noncharacter or an unpaired surrogate");
    }

    private static boolean isForbidden(int c) {
        return Character.isISOControl(c) || (c & 0xFFFE) == 0xFFFE || (c >= 0xFDD0 && c <= 0xFDEF);
    }

    /**
     * How each of a tenant's stored aggregate ids begins. No tenant's prefix begins with another's.
     *
     * @param tenant a valid name
     * @return such as {@code acme/}
     */
    public static String prefix(String tenant) {
        return tenant.replace("%", "%25").replace("/", "%2F") + '/';
    }

    /**
     * The stored id of a tenant's aggregate.
     *
     * @param tenant a valid name
     * @param aggregateId as the application gives it
     * @return such as {@code acme/42}
     */
    public static String qualify(String tenant, String aggregateId) {
        return prefix(tenant) + aggregateId;
    }

    /**
     * Converts an application's message into the stored form.
     *
     * @param tenant its tenant
     * @param message as the application has built it
     * @return a copy
     * @throws OutboxMessageException if the name is invalid, or the qualified id too long
     */
    public static OutboxMessage qualify(String tenant, OutboxMessage message) {
        whyInvalid(tenant).ifPresent(reason -> {
            throw new OutboxMessageException("The tenant of the event " + message.type() + " has an invalid name: "
                    + reason + ". Correct what Tenants.current() returns.");
        });
        String id = qualify(tenant, message.aggregateId());
        if (id.length() > OutboxMessage.MAX_AGGREGATE_ID) {
            throw new OutboxMessageException("The aggregate id of the event " + message.type() + " has " + id.length()
                    + " characters together with its tenant's name; the limit is " + OutboxMessage.MAX_AGGREGATE_ID
                    + ". Shorten one of them.");
        }
        return message.toBuilder().aggregateId(id).extension(ATTRIBUTE, tenant).build();
    }

    /**
     * The tenant of a stored message.
     *
     * @param stored as the tables have it
     * @return empty if it has none
     */
    public static Optional<String> of(OutboxMessage stored) {
        return stored.headers().containsKey(ATTRIBUTE)
                ? Optional.ofNullable(stored.extensions().get(ATTRIBUTE))
                : Optional.empty();
    }

    /**
     * The aggregate id of a stored message as the application gave it.
     *
     * @param stored as the tables have it
     * @return the id without its prefix
     */
    public static String plainId(OutboxMessage stored) {
        String id = stored.aggregateId();
        return of(stored)
                .map(TenantNames::prefix)
                .filter(id::startsWith)
                .map(prefix -> id.substring(prefix.length()))
                .orElse(id);
    }

    /**
     * The CloudEvents source of a tenant's events. Each tenant counts its own sequences, in whichever store, so a
     * consumer's order check must tell them apart even if it knows nothing of tenants. A long name is hashed, since the
     * inbox limits the length of a source.
     *
     * @param source the value of {@code outbox.source}
     * @param tenant a valid name
     * @return such as {@code /shop/acme}
     */
    public static String source(String source, String tenant) {
        String encoded = URLEncoder.encode(tenant, UTF_8).replace("+", "%20");
        return source
                + '/'
                + (encoded.length() <= Tenants.MAX_NAME
                        ? encoded
                        : "~" + UUID.nameUUIDFromBytes(tenant.getBytes(UTF_8)));
    }

    /**
     * Reads the prefix of a stored id. One that was stored without a tenant, such as {@code 2026/17}, may have a prefix too.
     *
     * @param storedId an aggregate id as the tables have it
     * @return the tenant that the prefix names, if there is one
     */
    public static Optional<String> tenantIn(String storedId) {
        int slash = storedId.indexOf('/');
        if (slash < 0 || slash == storedId.length() - 1) {
            return Optional.empty();
        }
        return Optional.of(storedId.substring(0, slash).replace("%2F", "/").replace("%25", "%"))
                .filter(tenant -> whyInvalid(tenant).isEmpty() && storedId.startsWith(prefix(tenant)));
    }
}
