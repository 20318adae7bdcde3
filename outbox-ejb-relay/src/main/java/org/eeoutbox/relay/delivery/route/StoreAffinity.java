package org.eeoutbox.relay.delivery.route;

import org.jspecify.annotations.Nullable;

/** The tenant and the store that an event's calls depend on. Any thread may ask, and no method blocks. */
public interface StoreAffinity {

    /** The affinity of work that depends on no tenant or store. */
    StoreAffinity NONE = new StoreAffinity() {};

    /** Returns the event's tenant, or null if it has none. Only events of the same tenant share a batch. */
    default @Nullable String tenant() {
        return null;
    }

    /** Whether the event named no tenant, so that its tenant comes from {@code Tenants.derive}. */
    default boolean isDerived() {
        return false;
    }

    /**
     * Returns the store on which the event's calls depend; null if there is only one store, or if it is not yet known.
     */
    default @Nullable StoreHandle store() {
        return null;
    }

    /** Whether the event's last delivery failed because of an outage, and not because of the event. */
    default boolean metOutage() {
        return false;
    }

    /** Whether all consumers are done with the event, which shows that its tenant's calls return. */
    default boolean isDelivered() {
        return false;
    }
}
