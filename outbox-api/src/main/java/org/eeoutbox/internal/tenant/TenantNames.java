package org.eeoutbox.internal.tenant;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.payload.Utf8;
import org.eeoutbox.spi.Tenants;

/** The rules for a tenant's name, and the CloudEvents attributes that carry it. {@link QualifiedId} puts it into an aggregate's id. */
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
}
