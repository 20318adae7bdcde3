package org.eeoutbox.relay.health;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.eeoutbox.internal.connector.IncomingStatus;
import org.eeoutbox.internal.relay.RelayStatus;
import org.eeoutbox.internal.relay.SlowCall;
import org.eeoutbox.internal.relay.StalledConsumer;
import org.eeoutbox.internal.relay.StoreStatus;
import org.eeoutbox.relay.messaging.IgnoredKey;
import org.eeoutbox.relay.metrics.RecentActivity;
import org.jspecify.annotations.NullMarked;

/**
 * What a node knows at one moment, for the health checks and the console.
 *
 * @param relay empty if the node only stores events
 * @param wal how the resource adapter follows the WAL, if there is one
 * @param ignoredKeys the keys under {@code mp.messaging} that have no effect
 * @param threadsWithheld whether the server drops all of the node's new threads
 */
@NullMarked
public record NodeStatus(
        Optional<Relay> relay,
        Stores stores,
        Consumers consumers,
        Optional<String> wal,
        List<IgnoredKey> ignoredKeys,
        boolean threadsWithheld) {

    /** The relay's part. It is read on demand, because a question about the channels starts probes of their brokers. */
    public record Relay(Vitals vitals, RecentActivity activity) {

        /** Each channel's problem and recent throughput. */
        public Map<String, RelayStatus.Channel> channels() {
            return activity.report(vitals::problem, vitals::isLocal);
        }
    }

    /**
     * The stores beside the default one.
     *
     * @param known whether the application has listed them; no tenant can fire before
     */
    public record Stores(boolean known, List<StoreStatus> listed) {}

    /**
     * The incoming channels and the calls of their consumers.
     *
     * @param affectReadiness whether a channel that receives nothing makes the node unready
     * @param slowCalls the longest first
     * @param blocked the channels that receive, but whose consumers make no progress
     */
    public record Consumers(
            List<IncomingStatus> incoming,
            boolean affectReadiness,
            List<SlowCall> slowCalls,
            List<StalledConsumer> blocked) {

        /** The channels that make no progress, for either reason. */
        public List<StalledConsumer> stalled() {
            Stream<StalledConsumer> failing = incoming.stream()
                    .filter(each -> each.state().isFailing())
                    .map(each -> new StalledConsumer(each.channel(), each.detail(), Optional.empty(), each.age()));
            return Stream.concat(failing, blocked.stream()).toList();
        }
    }
}
