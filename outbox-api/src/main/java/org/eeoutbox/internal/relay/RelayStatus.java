package org.eeoutbox.internal.relay;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eeoutbox.internal.connector.IncomingStatus;
import org.jspecify.annotations.NullMarked;

/** What this node's relay knows and the tables do not. A thread-safe CDI bean, which checks no role. */
@NullMarked
public interface RelayStatus {

    /**
     * Reports on the channels that this node relays.
     *
     * @return by channel name; empty if the relay is off
     */
    Map<String, Channel> channels();

    /**
     * Lists this node's slow calls of consumers.
     *
     * @return the longest first
     */
    default List<SlowCall> slowCalls() {
        return List.of();
    }

    /**
     * Lists the channels from brokers whose consumers make no progress on this node.
     *
     * @return by channel name
     */
    default List<StalledConsumer> stalledConsumers() {
        return List.of();
    }

    /**
     * Reports whether the application's incoming channels receive on this node.
     *
     * @return by channel name
     */
    default List<IncomingStatus> incoming() {
        return List.of();
    }

    /**
     * Names the consumer that has lately taken the most time, for each channel that is calling its consumers now.
     *
     * @return by channel
     */
    default Map<String, String> busiestConsumers() {
        return Map.of();
    }

    /**
     * Reports on the listed stores, without reaching their databases.
     *
     * @return by name; the default store is not among them
     */
    default List<StoreStatus> stores() {
        return List.of();
    }

    /**
     * Has a listed store polled soon, even if it is idle. For operations that change its events. Never blocks.
     *
     * @param store its name; any other is ignored
     */
    default void poll(String store) {}

    /**
     * One channel on this node.
     *
     * @param problem why it cannot publish, if so
     * @param samples the last minutes, oldest first
     * @param local whether its events go straight to consumers, without a broker
     */
    record Channel(Optional<String> problem, List<Sample> samples, boolean local) {}

    /**
     * The acks of a few seconds.
     *
     * @param at the end of the interval
     * @param perSecond acked events per second
     * @param lag the longest time from an event's occurrence to its ack, without replays and unordered events, which
     *     may have been delayed on purpose; zero if nothing was acked
     */
    record Sample(Instant at, double perSecond, Duration lag) {}
}
