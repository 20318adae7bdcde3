package org.eeoutbox.relay.engine;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * How a relay learns that it should yield to the application.
 *
 * @param throttle the limit on draining backlogs
 * @param pacer the limit for the sake of the database's other clients
 * @param poolExhausted whether a request for a database connection is stuck; polled while acks are overdue, must not block
 */
@NullMarked
public record Backpressure(AdaptiveThrottle throttle, BacklogPacer pacer, BooleanSupplier poolExhausted) {

    /** For a relay that does not yield to the database's other clients. */
    Backpressure(AdaptiveThrottle throttle, LongSupplier nanoClock, BooleanSupplier poolExhausted) {
        this(throttle, new BacklogPacer(new BacklogShare(BacklogShare.ALL), nanoClock), poolExhausted);
    }

    /** For a relay that shares nothing with an application. */
    static Backpressure none(LongSupplier nanoClock) {
        return new Backpressure(new AdaptiveThrottle(nanoClock), nanoClock, () -> false);
    }
}
