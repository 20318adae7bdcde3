package org.eeoutbox.relay.consumer;

import java.util.Map;
import java.util.Optional;

/**
 * How the outbox serves the typed consumers of one channel. Immutable.
 *
 * @param methods what the outbox calls, each with the events that it takes
 * @param incoming empty for local delivery
 */
public record ConsumerPlan(
        Source source,
        ConsumerSettings settings,
        RetryPolicies retries,
        Map<ConsumerMethod, EventSelector> methods,
        Optional<IncomingChannel> incoming) {

    /** Where the events come from. */
    public enum Source {
        /** From the relay, in process. */
        LOCAL,
        /** From the broker that the application publishes this channel to. */
        LOOPBACK,
        /** From the incoming channel of the same name. */
        CONNECTOR
    }

    public String channel() {
        return settings.channel();
    }

    /** The incoming channel, unless it is disabled. */
    public Optional<IncomingChannel> subscription() {
        return incoming.filter(each -> each.properties().isEnabled());
    }
}
