package org.eeoutbox.relay.delivery.schedule;

import java.util.function.BooleanSupplier;

/**
 * Lets a channel that makes one call at a time prepare the next one meanwhile. Once a run's last method has begun, a second run may
 * start <em>ahead</em> of its turn. That one decodes its event, begins its transaction and stores its inbox key, and then waits until
 * the first run has ended. {@link LookAhead} decides whether calls are quick enough for that. Used on the run's own thread.
 */
public interface Preparation {

    /** For a run that is never ahead, and that none follows early. */
    Preparation NONE = new Preparation() {};

    /** Whether another run still has the channel's turn. */
    default boolean isAhead() {
        return false;
    }

    /** Adds a check that {@link #awaitTurn} repeats after its wait. It must not block. */
    default void require(BooleanSupplier condition) {}

    /** Waits for the channel's turn, for at most 100 ms. If that fails, the call must roll back, and {@link #putBack} must follow. */
    default boolean awaitTurn() {
        return true;
    }

    /** Makes the job the next one to run, unless this run finishes it. */
    default void putBack() {}

    /** Like {@link #putBack}, for a job that cannot be prepared. Its source then prepares none for a while. */
    default void decline() {}

    /** Reports that the run's last method begins, so that the next job may start ahead. */
    default void allowNext() {}
}
