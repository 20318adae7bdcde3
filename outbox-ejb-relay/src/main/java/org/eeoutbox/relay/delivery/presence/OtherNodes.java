package org.eeoutbox.relay.delivery.presence;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.internal.report.DescribedConsumer;
import org.eeoutbox.internal.report.Liveness;
import org.eeoutbox.internal.report.NodeDescription;
import org.eeoutbox.internal.report.NodeDirectory;
import org.eeoutbox.relay.consumer.ConsumerChannel;
import org.jspecify.annotations.Nullable;

/**
 * Describes this node to the others, and caches which consumers they run. The statement that reads the pauses at each
 * heartbeat also renews the cache. Thread-safe.
 *
 * <p>The cache is a lease: a node that has not renewed it for the lease's duration does so before its next call. So once
 * that time has passed since a node has joined or left, all others act on the change. The lease runs in real time, and no
 * clocks of different nodes are compared.
 *
 * <p>Another application's consumer counts while it is stopped too, since only its own next release or {@code forget} removes it.
 */
public final class OtherNodes {

    /** For how long the copies for a node that has left are still left to it, since it delivers them while it stops. */
    private static final Duration WHILE_STOPPING = Duration.ofSeconds(15);

    private final NodeDescription own;
    private final Map<DescribedConsumer.Source, List<DescribedConsumer>> shared;
    private final Supplier<NodeDirectory> tables;
    private final Duration lease;
    private final LongSupplier clock;
    private final Queue<NodeDescription> vanished = new ConcurrentLinkedQueue<>();

    private volatile boolean described;
    private volatile boolean listed;
    private volatile boolean outage;
    private volatile long expiresAt = System.nanoTime();
    private volatile Map<String, ChannelNodes> running = Map.of();
    private volatile Map<String, ChannelNodes> runningOrStopping = Map.of();

    // Only poll uses the following fields.
    private final Map<UUID, NodeDirectory.Entry> descriptions = new HashMap<>();
    private final Map<UUID, Long> seenAt = new HashMap<>();
    private Set<UUID> runningIds = Set.of();
    private long silenceCountsFrom;
    private List<NodeDescription> stoppedElsewhere = List.of();
    private long stoppedReadAt;

    /** Reaches no database. {@code tables} supplies those of the default store. */
    public OtherNodes(NodeDescription own, Supplier<NodeDirectory> tables, Duration lease, LongSupplier nanoClock) {
        this.own = own;
        this.shared = own.consumers().stream()
                .filter(each -> each.source().sharesCopies())
                .collect(Collectors.groupingBy(DescribedConsumer::source));
        this.tables = tables;
        this.lease = lease;
        this.clock = nanoClock;
        this.silenceCountsFrom = nanoClock.getAsLong();
    }

    /** Whether the last poll has found this node, or it has nothing to describe. */
    boolean listsThisNode() {
        return listed || own.consumers().isEmpty();
    }

    /** Stores this node's description, and returns false if the tables are too old for that. Blocks while the database does. */
    boolean describe() {
        described = tables.get().describe(own);
        return described;
    }

    /** Renews the cache, and returns the paused consumers as {@link NodeDirectory#paused} does. Blocks while the database does. */
    public synchronized Optional<Set<String>> poll() {
        long start = System.nanoTime();
        NodeDirectory.Poll poll = described ? tables.get().poll().orElse(null) : null;
        if (poll == null) {
            described = false;
            listed = false;
            update(Set.of());
            return tables.get().paused();
        }
        listed = poll.running().contains(own.id());
        update(shared.isEmpty() ? Set.of() : othersRunning(poll));
        expiresAt = start + lease.toNanos();
        return Optional.of(poll.paused());
    }

    /** Notes that the default store has failed. The other nodes may not have been able to renew their rows either. */
    public void storeFailed() {
        outage = true;
    }

    private Set<UUID> othersRunning(NodeDirectory.Poll poll) {
        long now = clock.getAsLong();
        if (outage) {
            outage = false;
            silenceCountsFrom = now + Liveness.NODE_VALIDITY.toNanos();
        }
        Set<UUID> others = new HashSet<>(poll.running());
        for (UUID id : poll.silent()) {
            NodeDirectory.Entry known = descriptions.get(id);
            if (known == null || !runningIds.contains(id)) {
                continue;
            }
            if (now - silenceCountsFrom < 0) {
                others.add(id);
            } else {
                vanished.add(known.node());
            }
        }
        others.remove(own.id());
        return others;
    }

    private void update(Set<UUID> others) {
        Set<UUID> unknown = new HashSet<>(others);
        unknown.removeAll(descriptions.keySet());
        if (!unknown.isEmpty()) {
            descriptions.putAll(tables.get().read(unknown));
        }
        long now = clock.getAsLong();
        boolean changed = !others.equals(runningIds);
        // After the lease's end, a node may have come and gone unseen.
        if (described
                && own.hasConfiguredName()
                && !shared.isEmpty()
                && (changed || isExpired() || isForgettingDue(now))) {
            stoppedElsewhere = readStoppedElsewhere(others);
            stoppedReadAt = now;
            changed = true;
        }
        runningIds.forEach(id -> seenAt.put(id, now));
        others.forEach(id -> seenAt.put(id, now));
        boolean forgotten = seenAt.values().removeIf(time -> now - time > WHILE_STOPPING.toNanos());
        if (forgotten || changed) {
            descriptions.keySet().retainAll(seenAt.keySet());
            runningIds = others;
            runningOrStopping = byChannel(seenAt.keySet());
            running = byChannel(others);
        }
    }

    private boolean isForgettingDue(long now) {
        return !stoppedElsewhere.isEmpty() && now - stoppedReadAt >= Liveness.NODE_RENEWAL.toNanos();
    }

    /** Leaves out a consumer that this node has too, and that therefore still runs. */
    private List<NodeDescription> readStoppedElsewhere(Set<UUID> others) {
        Set<String> here =
                own.consumers().stream().map(DescribedConsumer::ownChannel).collect(Collectors.toSet());
        return tables.get().expected().stream()
                .filter(node -> node.isOtherApplicationThan(own) && !others.contains(node.id()))
                .map(node -> node.with(each -> shared.containsKey(each.source()) && !here.contains(each.ownChannel())))
                .filter(node -> !node.consumers().isEmpty())
                .toList();
    }

    private Map<String, ChannelNodes> byChannel(Set<UUID> ids) {
        List<NodeDescription> newestFirst = descriptions.values().stream()
                .sorted(Comparator.comparing(NodeDirectory.Entry::describedAt).reversed())
                .map(NodeDirectory.Entry::node)
                .filter(node -> ids.contains(node.id()))
                .toList();
        Map<String, ChannelNodes> channels = new HashMap<>();
        shared.forEach((source, consumers) ->
                channels.put(source.channel(), new ChannelNodes(consumers, releases(source, newestFirst))));
        return channels;
    }

    /** A stopped consumer counts only while no node of its application reads the channel, since such a node has replaced it. */
    private List<ChannelNodes.Release> releases(DescribedConsumer.Source source, List<NodeDescription> nodes) {
        Set<ChannelNodes.Release> releases = new LinkedHashSet<>();
        for (NodeDescription node : nodes) {
            releases.add(new ChannelNodes.Release(
                    node.competingFor(source),
                    node.isOtherApplicationThan(own) ? node.application() : ChannelNodes.SAME_APPLICATION));
        }
        Map<String, List<DescribedConsumer>> stopped = new TreeMap<>();
        for (NodeDescription node : stoppedElsewhere) {
            stopped.computeIfAbsent(node.application(), any -> new ArrayList<>())
                    .addAll(node.competingFor(source));
        }
        releases.removeIf(each -> each.consumers().isEmpty());
        releases.forEach(each -> stopped.remove(each.application()));
        stopped.forEach((application, consumers) -> releases.add(new ChannelNodes.Release(consumers, application)));
        return releases.stream()
                .filter(each -> !each.consumers().isEmpty()
                        && each.consumers().get(0).source().sharesCopies())
                .toList();
    }

    /** Whether this node would know of any running node that shares a channel's copies with it. */
    public boolean knowsAll(String channel) {
        return described && running.containsKey(channel);
    }

    /** Returns each node once that has ceased to run without a clean stop; null if there is no further one. */
    public @Nullable NodeDescription nextVanished() {
        return vanished.poll();
    }

    /** Whether the cache has to be renewed before the next call. */
    public boolean isExpired() {
        return described && !shared.isEmpty() && System.nanoTime() - expiresAt >= 0;
    }

    /** The nodes for whose consumers this node parks copies. */
    public ChannelNodes running(String channel) {
        return running.getOrDefault(channel, ChannelNodes.NONE);
    }

    /** Creates a channel's view of the releases that have stopped. */
    public OtherReleases otherReleases(ConsumerChannel channel, LogLimiter limiter) {
        List<DescribedConsumer> here = own.consumers().stream()
                .filter(each -> each.source().channel().equals(channel.name()))
                .toList();
        return new OtherReleases(channel, here, tables, limiter);
    }

    /** The nodes that may still deliver parked copies. */
    public ChannelNodes runningOrStopping(String channel) {
        return runningOrStopping.getOrDefault(channel, ChannelNodes.NONE);
    }

    /** Whether a running node has other consumers or types on one of this node's channels. */
    public boolean differ() {
        return running.values().stream().anyMatch(ChannelNodes::differ);
    }

    /** The parking channels on which other nodes park copies that only this node can deliver. */
    public List<String> onlyHere() {
        return running.values().stream()
                .flatMap(channel -> channel.onlyHere().stream())
                .map(DescribedConsumer::ownChannel)
                .toList();
    }

    /** How long the other nodes may take to notice that this node has joined or left. */
    public Duration lease() {
        return lease;
    }
}
