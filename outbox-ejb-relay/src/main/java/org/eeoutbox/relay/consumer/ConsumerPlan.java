package org.eeoutbox.relay.consumer;

import java.util.Map;
import java.util.Optional;

/**
 * The event source, settings and methods of one channel's typed consumers. Immutable.
 *
 * @param methods the methods that the outbox calls, each with the events that it accepts
 * @param incoming empty for local delivery
 */
public record ConsumerPlan(
        Source source,
        ConsumerSettings settings,
        RetryPolicies retries,
        Map<ConsumerMethod, EventSelector> methods,
        Optional<IncomingChannel> incoming) {

    /** Where a channel's consumers get their events from. */
    public enum Source {
        /** The relay delivers the events in process. */
        LOCAL,
        /** The events are read back from the broker to which the application publishes this channel. */
        LOOPBACK,
        /** The events come from the connector of the incoming channel with the same name. */
        CONNECTOR
    }

    public String channel() {
        return settings.channel();
    }

    /**
     * Returns how many database connections the channel's calls can need at once. A diverted consumer's calls run in
     * addition to the channel's concurrency.
     */
    public int connections() {
        int concurrency = settings.callsAtOnce();
        int consumers = (int) methods.keySet().stream()
                .map(ConsumerMethod::consumerName)
                .distinct()
                .count();
        return settings.diverts(consumers) ? concurrency * (1 + consumers) : concurrency;
    }

    /** The incoming channel, unless it is disabled. */
    public Optional<IncomingChannel> subscription() {
        return incoming.filter(each -> each.properties().isEnabled());
    }
}
