package org.eeoutbox.relay.ejb;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** Repeats a task on its thread, whatever the time of day. */
@NullMarked
record SteadyTimer(Runnable task) {

    /** Waits, and returns whether the timer has to stop. */
    interface Pause {
        boolean awaitStop(Duration limit) throws InterruptedException;
    }

    void run(Duration first, Duration interval, Pause pause) {
        try {
            for (Duration wait = first; !pause.awaitStop(wait); wait = interval) {
                Tick.survive(task);
            }
        } catch (InterruptedException serverStops) {
            Thread.currentThread().interrupt();
        }
    }
}
