package org.eeoutbox.relay.engine;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * How a relay learns that it should yield to the application.
 *
 * @param throttle the limit on draining backlogs
 * @param poolExhausted whether a request for a database connection is stuck; polled while acks are overdue, must not block
 */
@NullMarked
public record Backpressure(AdaptiveThrottle throttle, BooleanSupplier poolExhausted) {

    /** For a relay that shares nothing with an application. */
    static Backpressure none(LongSupplier nanoClock) {
        return new Backpressure(new AdaptiveThrottle(nanoClock), () -> false);
    }
}
