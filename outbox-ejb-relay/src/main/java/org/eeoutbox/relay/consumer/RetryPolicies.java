package org.eeoutbox.relay.consumer;

import java.util.Map;

/**
 * The retry policies of one channel. Immutable.
 *
 * @param channel applies to a failure that is no consumer's, such as an unreadable message
 * @param consumers by name
 */
public record RetryPolicies(RetryPolicy channel, Map<String, RetryPolicy> consumers) {

    /** The policy of one of the channel's consumers. */
    public RetryPolicy of(String consumer) {
        return consumers.getOrDefault(consumer, channel);
    }
}
