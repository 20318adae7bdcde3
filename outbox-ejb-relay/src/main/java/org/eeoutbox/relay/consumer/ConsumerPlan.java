package org.eeoutbox.relay.consumer;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.eeoutbox.internal.consumer.Parking;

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

    /** For each consumer's own channel, those in which it has parked under its former names. Empty unless the channel parks. */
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

    /** The configured concurrency, or else the given default on a local channel, and one on a broker's. */
    int concurrency(int localDefault) {
        return settings.concurrency().orElse(source == Source.LOCAL ? localDefault : 1);
    }

    /** How many connections its calls can need at once. A diverted consumer's calls run beside those of the channel. */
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
