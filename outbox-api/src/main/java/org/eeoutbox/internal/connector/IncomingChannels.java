package org.eeoutbox.internal.connector;

import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.eeoutbox.internal.connector.IncomingStatus.Partition;
import org.eeoutbox.internal.connector.IncomingStatus.State;

/**
 * What one connector knows about its incoming channels on this node. The connector produces it as a CDI bean, for health,
 * metrics and the console. Thread-safe.
 */
public final class IncomingChannels {

    /** Learns of each channel, partition and loss once. */
    public interface Listener {

        /** Ignores them. */
        Listener NONE = new Listener() {};

        /**
         * Receives a channel that has got its first subscriber.
         *
         * @param channel its name
         */
        default void channel(String channel) {}

        /**
         * Receives a partition that this node has been assigned.
         *
         * @param channel the incoming channel
         * @param partition one of its partitions
         * @param lag NaN while it is unknown, or another node has the partition
         */
        default void partition(String channel, Partition partition, DoubleSupplier lag) {}

        /**
         * Receives a loss.
         *
         * @param channel the incoming channel
         * @param offsets how many the broker has deleted before they were read
         */
        default void lost(String channel, long offsets) {}
    }

    private record Assigned(String channel, Partition partition) {}

    /** A channel with several subscribers shows the first of these that any of them is in. */
    private static final List<State> PRECEDENCE =
            List.of(State.NOT_RECEIVING, State.STARTING, State.RECEIVING, State.STOPPED);

    private final InstantSource clock;
    private final LongSupplier nanoClock;
    private final Map<String, List<StatusReporter>> reporters = new ConcurrentHashMap<>();
    private final Map<String, Long> lost = new ConcurrentHashMap<>();
    private volatile Set<String> paused = Set.of();
    private final Set<Assigned> assigned = new HashSet<>();
    private Listener listener = Listener.NONE;

    /** Uses the system's clocks. */
    public IncomingChannels() {
        this(InstantSource.system(), System::nanoTime);
    }

    /**
     * Uses the given clocks.
     *
     * @param clock for the time at which a state began
     * @param nanoClock monotonic, for timeouts
     */
    public IncomingChannels(InstantSource clock, LongSupplier nanoClock) {
        this.clock = clock;
        this.nanoClock = nanoClock;
    }

    /**
     * Adds a subscriber of a channel, and forgets those that have stopped.
     *
     * @param channel its name in the configuration
     * @return the status for its loop, which is "starting"
     */
    public synchronized StatusReporter register(String channel) {
        StatusReporter added = new StatusReporter(channel, this, clock, nanoClock);
        Stream<StatusReporter> running = reportersOf(channel).filter(each -> !each.isStopped());
        if (reporters.put(channel, Stream.concat(running, Stream.of(added)).toList()) == null) {
            listener.channel(channel);
        }
        return added;
    }

    /**
     * Reports on the channels, without blocking.
     *
     * @return one status for each, by name
     */
    public List<IncomingStatus> statuses() {
        return reporters.keySet().stream().sorted().map(this::status).toList();
    }

    /**
     * Reports on one channel, without blocking.
     *
     * @param channel a registered one
     * @return its status, with the partitions of all its subscribers
     */
    public IncomingStatus status(String channel) {
        List<IncomingStatus> all =
                reportersOf(channel).map(StatusReporter::current).toList();
        IncomingStatus shown = all.stream()
                .min(Comparator.comparingInt(each -> each.needsRestart() ? -1 : PRECEDENCE.indexOf(each.state())))
                .orElseThrow();
        Map<Partition, Double> lags = new HashMap<>();
        all.forEach(each -> lags.putAll(each.lags()));
        return new IncomingStatus(
                channel,
                shown.state(),
                shown.since(),
                shown.detail(),
                shown.needsRestart(),
                shown.awaitsTopic(),
                Map.copyOf(lags),
                shown.lost(),
                all.stream().mapToInt(IncomingStatus::groupPartitions).min().orElseThrow());
    }

    /**
     * Replaces the listener.
     *
     * @param next learns of the past at once, and of what follows on a thread of the connector
     */
    public synchronized void listen(Listener next) {
        listener = next;
        reporters.keySet().forEach(next::channel);
        assigned.forEach(this::announce);
        lost.forEach(next::lost);
    }

    /**
     * Replaces the channels whose consumers all wait for an operator. Their loops may
     * disconnect meanwhile.
     *
     * @param channels also those of other connectors, and those that are not registered yet
     */
    public void pause(Set<String> channels) {
        paused = channels;
    }

    boolean isPaused(String channel) {
        return paused.contains(channel);
    }

    synchronized void found(String channel, Partition partition) {
        Assigned found = new Assigned(channel, partition);
        if (assigned.add(found)) {
            announce(found);
        }
    }

    private void announce(Assigned found) {
        listener.partition(
                found.channel(),
                found.partition(),
                () -> reportersOf(found.channel())
                        .flatMap(each -> each.lag(found.partition()).stream())
                        .mapToDouble(DoubleSupplier::getAsDouble)
                        .findFirst()
                        .orElse(Double.NaN));
    }

    synchronized void lost(String channel, long offsets) {
        lost.merge(channel, offsets, Long::sum);
        listener.lost(channel, offsets);
    }

    long lost(String channel) {
        return lost.getOrDefault(channel, 0L);
    }

    private Stream<StatusReporter> reportersOf(String channel) {
        return reporters.getOrDefault(channel, List.of()).stream();
    }
}
