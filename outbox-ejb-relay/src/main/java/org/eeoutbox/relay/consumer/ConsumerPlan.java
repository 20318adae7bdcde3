package org.eeoutbox.relay.consumer;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.eeoutbox.internal.consumer.Parking;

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
     * Maps each consumer's parking channel to the parking channels of its former names. Empty unless the channel parks.
     */
    public Map<String, List<String>> formerChannels() {
        Map<String, List<String>> channels = new TreeMap<>();
        for (ConsumerMethod method : methods.keySet()) {
            List<String> former = ConsumerMethod.formerNames(method.consumerName(), methods.keySet()).stream()
                    .map(name -> Parking.channel(channel(), name))
                    .toList();
            if (settings.parks() && !former.isEmpty()) {
                channels.put(Parking.channel(channel(), method.consumerName()), former);
            }
        }
        return channels;
    }

    /** The settings' concurrency, or else the given default on a local channel, and one on a broker's. */
    int concurrency(int localDefault) {
        return settings.concurrency().orElse(source == Source.LOCAL ? localDefault : 1);
    }

    /**
     * Returns how many database connections the channel's calls can need at once. A diverted consumer's calls run in
     * addition to the channel's concurrency.
     */
    public int connections(int localConcurrency) {
        int concurrency = concurrency(localConcurrency);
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
