package org.eeoutbox.relay.delivery.route;

import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.eeoutbox.internal.consumer.Parking;

/**
 * A store's name, parking and availability, as deliveries use them.
 *
 * @param available probes its database, and may block
 * @param listed whether the application still lists the store
 */
public record StoreHandle(String name, Supplier<Parking> parking, BooleanSupplier available, BooleanSupplier listed) {

    public boolean is(StoreHandle other) {
        return name.equals(other.name);
    }

    /** Whether the store is still listed and available, so that a call's failure is the event's fault. May block. */
    public boolean isUsable() {
        return listed.getAsBoolean() && available.getAsBoolean();
    }
}
