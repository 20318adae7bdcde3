package org.eeoutbox.internal.tenant;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxMessageException;

/**
 * An aggregate's id together with its tenant. Tables and record keys have both in one text, such as {@code acme/42}, so
 * that whatever works by aggregate keeps tenants apart without knowing of them. Only this class writes and reads that text.
 *
 * @param tenant empty if the aggregate belongs to none
 * @param plain the id as the application gives it
 */
public record QualifiedId(Optional<String> tenant, String plain) {

    /**
     * The id of a tenant's aggregate.
     *
     * @param tenant a valid name
     * @param plain as the application gives it
     * @return the two together
     */
    public static QualifiedId of(String tenant, String plain) {
        return new QualifiedId(Optional.of(tenant), plain);
    }

    /**
     * The id of a stored message.
     *
     * @param stored as the tables have it
     * @return without a tenant unless the message's headers and its id name the same one
     */
    public static QualifiedId of(OutboxMessage stored) {
        return parse(stored.aggregateId(), TenantNames.of(stored));
    }

    /**
     * Reads a stored id that may be of a certain tenant.
     *
     * @param stored as the tables have it
     * @param tenant the only tenant that it can have
     * @return the whole text without a tenant, unless it begins with that tenant's prefix
     */
    public static QualifiedId parse(String stored, Optional<String> tenant) {
        return tenant.map(QualifiedId::prefix)
                .filter(stored::startsWith)
                .map(prefix -> new QualifiedId(tenant, stored.substring(prefix.length())))
                .orElseGet(() -> new QualifiedId(Optional.empty(), stored));
    }

    /**
     * Reads a stored id by its form alone. One that was stored without a tenant, such as {@code 2026/17}, looks qualified too.
     *
     * @param stored as the tables have it
     * @return the whole text without a tenant, unless it begins with a valid prefix
     */
    public static QualifiedId parse(String stored) {
        int slash = stored.indexOf('/');
        Optional<String> name = slash < 0 || slash == stored.length() - 1
                ? Optional.empty()
                : Optional.of(stored.substring(0, slash).replace("%2F", "/").replace("%25", "%"));
        return parse(stored, name.filter(each -> TenantNames.whyInvalid(each).isEmpty()));
    }

    /**
     * Whether a stored id is one of a tenant's.
     *
     * @param stored as the tables have it
     * @param tenant a valid name
     * @return true if it begins with the tenant's prefix
     */
    public static boolean belongsTo(String stored, String tenant) {
        return stored.startsWith(prefix(tenant));
    }

    /**
     * How each of a tenant's stored ids begins, for searching. No tenant's prefix begins with another's.
     *
     * @param tenant a valid name
     * @return such as {@code acme/}
     */
    public static String prefix(String tenant) {
        return tenant.replace("%", "%25").replace("/", "%2F") + '/';
    }

    /**
     * Converts an application's message into the stored form.
     *
     * @param tenant its tenant, if it has one
     * @param message as the application has built it
     * @return a copy with the stored id and the tenant's extension, or without a tenant the same message
     * @throws OutboxMessageException if the name is invalid, or the stored id too long
     */
    public static OutboxMessage qualify(Optional<String> tenant, OutboxMessage message) {
        if (tenant.isEmpty()) {
            return message;
        }
        TenantNames.whyInvalid(tenant.get()).ifPresent(reason -> {
            throw new OutboxMessageException("The tenant of the event " + message.type() + " has an invalid name: "
                    + reason + ". Correct what Tenants.current() returns.");
        });
        String id = new QualifiedId(tenant, message.aggregateId()).stored();
        if (id.length() > OutboxMessage.MAX_AGGREGATE_ID) {
            throw new OutboxMessageException("The aggregate id of the event " + message.type() + " has " + id.length()
                    + " characters together with its tenant's name; the limit is " + OutboxMessage.MAX_AGGREGATE_ID
                    + ". Shorten one of them.");
        }
        return message.toBuilder()
                .aggregateId(id)
                .extension(TenantNames.ATTRIBUTE, tenant.get())
                .build();
    }

    /**
     * The stored form.
     *
     * @return such as {@code acme/42}
     */
    public String stored() {
        return tenant.isPresent() ? prefix(tenant.get()) + plain : plain;
    }

    /**
     * The stored form of a received event's id, which must be stored however long it is.
     *
     * @return with a hash in place of the plain id if the column is too short for both
     */
    public String storedOrHashed() {
        String stored = stored();
        return stored.length() <= OutboxMessage.MAX_AGGREGATE_ID
                ? stored
                : new QualifiedId(
                                tenant,
                                UUID.nameUUIDFromBytes(plain.getBytes(UTF_8)).toString())
                        .stored();
    }
}
