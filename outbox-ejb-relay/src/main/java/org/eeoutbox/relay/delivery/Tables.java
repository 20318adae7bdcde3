package org.eeoutbox.relay.delivery;

import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.eeoutbox.internal.consumer.Parking;

/**
 * What deliveries need of a store.
 *
 * @param available probes its database, and may block
 * @param listed whether the application still has it
 * @param check throws if its tables do not fit
 */
record Tables(
        String name, Supplier<Parking> parking, BooleanSupplier available, BooleanSupplier listed, Runnable check) {

    boolean is(Tables other) {
        return name.equals(other.name);
    }

    /** Whether the store's state explains a call's failure, whose cause the consumer may have hidden. May block. */
    boolean explains(Throwable failure) {
        if (!listed.getAsBoolean() || !available.getAsBoolean()) {
            return true;
        }
        try {
            if (Blame.isMisconfiguration(failure)) {
                check.run();
            }
            return false;
        } catch (RuntimeException unfit) {
            return true;
        }
    }
}
