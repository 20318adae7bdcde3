package org.eeoutbox.relay.delivery.route;

import org.jspecify.annotations.Nullable;

/** The tenant and the store that an event's calls depend on. Any thread may ask, and no method blocks. */
public interface StoreAffinity {

    /** For work that belongs to no tenant. */
    StoreAffinity NONE = new StoreAffinity() {};

    /** A batch has the events of one tenant. */
    default @Nullable String tenant() {
        return null;
    }

    /** Whether the event has arrived without its tenant. */
    default boolean isDerived() {
        return false;
    }

    /** The store on which its calls depend; null if there is only one, or if that is not yet known. */
    default @Nullable StoreHandle store() {
        return null;
    }

    /** Whether its last run has failed through no fault of the event. */
    default boolean metOutage() {
        return false;
    }

    /** Whether all its consumers are done with it, which shows that its tenant's calls return. */
    default boolean isDelivered() {
        return false;
    }
}
