package org.eeoutbox.relay.delivery.isolation;

import java.time.Duration;

/**
 * The settings of a channel that limit its calls.
 *
 * @param diverts whether consumers can be diverted, which needs parking, several consumers and spare threads
 */
public record CallLimits(int concurrency, int spareThreads, Duration slowAfter, boolean parks, boolean diverts) {

    /** The maximum number of calls that one consumer may have running. */
    public int mostCalls() {
        return 2 * concurrency + spareThreads;
    }
}
