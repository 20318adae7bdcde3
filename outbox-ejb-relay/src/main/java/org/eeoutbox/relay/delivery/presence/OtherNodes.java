package org.eeoutbox.relay.delivery.presence;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.internal.report.DescribedConsumer;
import org.eeoutbox.internal.report.Liveness;
import org.eeoutbox.internal.report.NodeDescription;
import org.eeoutbox.internal.report.NodeDirectory;
import org.eeoutbox.internal.report.Registry;
import org.eeoutbox.relay.consumer.ConsumerChannel;
import org.jspecify.annotations.Nullable;

/**
 * Describes this node to the others, and caches which consumers they run. {@link HeartbeatPoll} supplies the running nodes and the
 * time, and decides for how long the cache is valid. Thread-safe.
 *
 * <p>The {@link Registry} decides whose consumers count. This class decides when it is read, and how long a difference has lasted.
 */
public final class OtherNodes {

    /** For how long the copies for a node that has left are still left to it, since it delivers them while it stops. */
    private static final Duration WHILE_STOPPING = Duration.ofSeconds(15);

    private final NodeDescription own;
    private final Map<DescribedConsumer.Source, List<DescribedConsumer>> shared;
    private final Supplier<NodeDirectory> tables;
    private final Queue<NodeDescription> vanished = new ConcurrentLinkedQueue<>();

    private volatile boolean described;
    private volatile boolean listed;
    private volatile boolean outage;
    private volatile List<DescribedConsumer> toKeep = List.of();
    private volatile Map<String, ChannelNodes> running = Map.of();
    private volatile Map<String, ChannelNodes> runningOrStopping = Map.of();

    // Only listed and notListed use the following fields, and the poll calls them under its monitor.
    private final Map<UUID, NodeDirectory.Entry> descriptions = new HashMap<>();
    private final Map<UUID, Long> seenAt = new HashMap<>();
    private Set<UUID> runningIds = Set.of();
    private Set<String> kept = Set.of();
    private @Nullable Long silenceCountsFrom;
    private Registry reported = Registry.EMPTY;
    private long reportedReadAt;
    private boolean owesStopped;
    private Map<DescribedConsumer, Duration> candidates = Map.of();
    private final Map<String, Long> candidateSince = new HashMap<>();

    /** Reaches no database. {@code tables} supplies those of the default store. */
    public OtherNodes(NodeDescription own, Supplier<NodeDirectory> tables) {
        this.own = own;
        this.shared = own.sharingCopies();
        this.tables = tables;
    }

    /** Whether the last poll has found this node, or it has nothing to describe. */
    boolean listsThisNode() {
        return listed || own.consumers().isEmpty();
    }

    /** Stores this node's description, and returns false if access is denied. Blocks while the database does. */
    boolean describe() {
        described = tables.get().describe(own);
        return described;
    }

    /** Whether the tables can list nodes, as far as this node knows. They can once they have taken its description. */
    boolean listable() {
        return described;
    }

    /** Whether this node may have to park copies for others, and so needs a current list of them. */
    boolean areRelevant() {
        return described && !shared.isEmpty();
    }

    /**
     * Takes a poll's result, and reads the descriptions of new nodes. Blocks while the database does.
     *
     * @param afterLease whether the previous result had expired
     */
    void listed(NodeDirectory.Poll poll, long now, boolean afterLease) {
        listed = poll.running().contains(own.id());
        update(shared.isEmpty() ? Set.of() : othersRunning(poll, now), poll.kept(), now, afterLease);
    }

    /** Takes a poll without a list of nodes: this node is not described yet, or may not read the list. */
    void notListed(long now) {
        described = false;
        listed = false;
        update(Set.of(), Set.of(), now, /* afterLease= */ false);
    }

    /** Notes that the default store has failed. The other nodes may not have been able to renew their rows either. */
    public void storeFailed() {
        outage = true;
    }

    private Set<UUID> othersRunning(NodeDirectory.Poll poll, long now) {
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
            if (silenceCountsFrom != null && now - silenceCountsFrom < 0) {
                others.add(id);
            } else {
                vanished.add(known.node());
            }
        }
        others.remove(own.id());
        return others;
    }

    private void update(Set<UUID> others, Set<String> keptNow, long now, boolean afterLease) {
        Set<UUID> unknown = new HashSet<>(others);
        unknown.removeAll(descriptions.keySet());
        if (!unknown.isEmpty()) {
            descriptions.putAll(tables.get().read(unknown));
        }
        boolean changed = !others.equals(runningIds) || !keptNow.equals(kept);
        if (!own.hasConfiguredName() && keptNow.isEmpty()) {
            reported = Registry.EMPTY; // No consumer that is down is owed a copy.
        } else if (areRelevant() && (changed || afterLease || isForgettingDue(now))) {
            // After the lease's end, a node may have come and gone unseen.
            reported = tables.get().registry();
            reportedReadAt = now;
            changed = true;
        }
        runningIds.forEach(id -> seenAt.put(id, now));
        others.forEach(id -> seenAt.put(id, now));
        boolean forgotten = seenAt.values().removeIf(time -> now - time > WHILE_STOPPING.toNanos());
        if (forgotten || changed) {
            descriptions.keySet().retainAll(seenAt.keySet());
            runningIds = others;
            kept = keptNow;
            Registry registry = whileRunning(others);
            runningOrStopping = byChannel(whileRunning(seenAt.keySet()));
            running = byChannel(registry);
            owesStopped = registry.owed(own).stream()
                    .filter(node -> !others.contains(node.id()))
                    .anyMatch(node -> !Collections.disjoint(node.sharingCopies().keySet(), shared.keySet()));
            candidates = registry.toKeep(own);
            candidateSince
                    .keySet()
                    .retainAll(candidates.keySet().stream()
                            .map(DescribedConsumer::ownChannel)
                            .collect(Collectors.toSet()));
        }
        toKeep = candidates.entrySet().stream()
                .filter(each ->
                        now - candidateSince.computeIfAbsent(each.getKey().ownChannel(), _ -> now)
                                >= each.getValue().toNanos())
                .map(Map.Entry::getKey)
                .toList();
    }

    private boolean isForgettingDue(long now) {
        return owesStopped && now - reportedReadAt >= Liveness.NODE_RENEWAL.toNanos();
    }

    private Registry whileRunning(Set<UUID> others) {
        List<NodeDirectory.Entry> nodes = new ArrayList<>(List.of(new NodeDirectory.Entry(own, Instant.EPOCH)));
        others.stream().filter(descriptions::containsKey).forEach(id -> nodes.add(descriptions.get(id)));
        return reported.with(nodes, kept);
    }

    private Map<String, ChannelNodes> byChannel(Registry registry) {
        List<NodeDescription> owed = registry.owed(own);
        Map<String, ChannelNodes> channels = new HashMap<>();
        shared.forEach((source, consumers) -> channels.put(
                source.channel(),
                new ChannelNodes(
                        consumers,
                        owed.stream()
                                .map(node -> release(node, source))
                                .filter(each -> !each.consumers().isEmpty())
                                .distinct()
                                .toList())));
        return channels;
    }

    private ChannelNodes.Release release(NodeDescription node, DescribedConsumer.Source source) {
        List<DescribedConsumer> consumers = node.sharingCopiesWith(source);
        return new ChannelNodes.Release(
                consumers,
                node.isOtherApplicationThan(own)
                        || consumers.stream().anyMatch(each -> kept.contains(each.ownChannel())));
    }

    /** The consumers, here or on other running nodes, that have to be recorded as kept. */
    List<DescribedConsumer> toKeep() {
        return toKeep;
    }

    /** Whether this node would know of any running node that shares a channel's copies with it. */
    public boolean knowsAll(String channel) {
        return described && running.containsKey(channel);
    }

    /** Returns each node once that has ceased to run without a clean stop; null if there is no further one. */
    public @Nullable NodeDescription nextVanished() {
        return vanished.poll();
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
}
