package org.eeoutbox.relay.ejb;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Repeats a task on its thread, whatever the time of day, and notices when the clock is set back. EJB timers wait for a time of day,
 * so they would stand still until the clock has caught up.
 *
 * @param clock the time of day, in milliseconds
 */
@NullMarked
record SteadyTimer(Runnable task, Runnable clockWentBack, LongSupplier clock) {

    /** Waits, and returns whether the timer has to stop. */
    interface Pause {
        boolean awaitStop(Duration limit) throws InterruptedException;
    }

    void run(Duration first, Duration interval, Pause pause) {
        try {
            long before = clock.getAsLong();
            for (Duration wait = first; !pause.awaitStop(wait); wait = interval) {
                long now = clock.getAsLong();
                if (now < before) {
                    Tick.survive(clockWentBack);
                }
                before = now;
                Tick.survive(task);
            }
        } catch (InterruptedException serverStops) {
            Thread.currentThread().interrupt();
        }
    }
}
