package org.eeoutbox.relay.consumer;

import java.util.Map;

/**
 * The retry policies of one channel. Immutable.
 *
 * @param channel the policy for a failure that belongs to no single consumer, such as an unreadable message
 * @param consumers the policies by consumer name
 */
public record RetryPolicies(RetryPolicy channel, Map<String, RetryPolicy> consumers) {

    /** The policy of one of the channel's consumers. */
    public RetryPolicy of(String consumer) {
        return consumers.getOrDefault(consumer, channel);
    }
}
