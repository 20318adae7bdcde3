package org.eeoutbox.relay.delivery.isolation;

import java.time.Duration;

/**
 * The settings of a channel that limit its calls.
 *
 * @param diverts whether it parks, and has several consumers and spare threads
 */
public record CallLimits(int concurrency, int spareThreads, Duration slowAfter, boolean parks, boolean diverts) {

    /** The most calls of one consumer. */
    public int mostCalls() {
        return 2 * concurrency + spareThreads;
    }
}
