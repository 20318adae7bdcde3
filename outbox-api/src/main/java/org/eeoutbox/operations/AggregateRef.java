package org.eeoutbox.operations;

import static java.util.Objects.requireNonNull;

import java.util.Optional;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.jspecify.annotations.NullMarked;

/**
 * An aggregate on all channels, whereas an {@link AggregateKey} names it on one.
 *
 * @param type such as {@code order}
 * @param id as the application gives it, such as {@code 42}. Without a tenant it may be a stored id, such as {@code acme/42}
 * @param tenant its {@linkplain org.eeoutbox.spi.Tenants tenant}, if it has one
 */
@NullMarked
public record AggregateRef(String type, String id, Optional<String> tenant) {

    /**
     * Checks the parts.
     *
     * @param type the aggregate's type
     * @param id its id
     * @param tenant its tenant, if any
     * @throws org.eeoutbox.OutboxOperationException if no tenant can have that name
     */
    public AggregateRef {
        requireNonNull(type, "type");
        requireNonNull(id, "id");
        tenant.ifPresent(Texts::tenant);
    }

    /**
     * Names an aggregate without a tenant, or one of the current tenant.
     *
     * @param type the aggregate's type
     * @param id its id
     * @return the reference
     */
    public static AggregateRef of(String type, String id) {
        return new AggregateRef(type, id, Optional.empty());
    }

    /**
     * Names an aggregate without a tenant, or one of the current tenant, by an id that is not a {@code String}.
     *
     * @param type the aggregate's type
     * @param id the value of its events' {@link org.eeoutbox.AggregateId}
     * @return the reference
     * @throws org.eeoutbox.OutboxOperationException if the id is null or of an unsupported type
     */
    public static AggregateRef of(String type, Object id) {
        return of(type, Texts.aggregateId(id));
    }

    /**
     * Names a tenant's aggregate.
     *
     * @param tenant the tenant's name
     * @param type the aggregate's type
     * @param id its id, as the application gives it
     * @return the reference
     */
    public static AggregateRef ofTenant(String tenant, String type, String id) {
        return new AggregateRef(type, id, Optional.of(tenant));
    }

    /**
     * Names a tenant's aggregate by an id that is not a {@code String}.
     *
     * @param tenant the tenant's name
     * @param type the aggregate's type
     * @param id the value of its events' {@link org.eeoutbox.AggregateId}
     * @return the reference
     * @throws org.eeoutbox.OutboxOperationException if the id is null or of an unsupported type
     */
    public static AggregateRef ofTenant(String tenant, String type, Object id) {
        return ofTenant(tenant, type, Texts.aggregateId(id));
    }

    /**
     * The id as the tables and {@link AggregateKey} have it.
     *
     * @return such as {@code acme/42}
     */
    public String storedId() {
        return new QualifiedId(tenant, id).stored();
    }
}
