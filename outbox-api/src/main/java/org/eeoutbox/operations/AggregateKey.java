package org.eeoutbox.operations;

import static java.util.Objects.requireNonNull;

import org.eeoutbox.internal.tenant.QualifiedId;

/**
 * An aggregate within a channel: what order is promised for.
 *
 * @param channel the channel's name
 * @param type the kind of thing, such as {@code "order"}
 * @param id which one of them; for a tenant's aggregate the stored form, such as {@code acme/42}
 */
public record AggregateKey(String channel, String type, String id) {

    /**
     * Names the aggregate of one {@linkplain org.eeoutbox.spi.Tenants tenant}.
     *
     * @param tenant the tenant's name
     * @param channel the channel's name
     * @param type the aggregate's type
     * @param id the aggregate's id, as the application gives it
     * @return a key with the stored form of the id
     * @throws org.eeoutbox.OutboxOperationException if no tenant can have that name
     */
    public static AggregateKey ofTenant(String tenant, String channel, String type, String id) {
        return new AggregateKey(
                channel,
                type,
                QualifiedId.of(Texts.tenant(tenant), requireNonNull(id, "id")).stored());
    }

    /**
     * Names the aggregate in a sentence.
     *
     * @return such as {@code order 4711 on channel orders}
     */
    @Override
    public String toString() {
        return type + " " + id + " on channel " + channel;
    }
}
