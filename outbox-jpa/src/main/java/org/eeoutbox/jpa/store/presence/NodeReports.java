package org.eeoutbox.jpa.store.presence;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.eeoutbox.internal.operations.NodeSummary;
import org.eeoutbox.internal.report.ConsumerReport;
import org.eeoutbox.internal.report.ConsumerReport.PartitionShare;
import org.eeoutbox.internal.report.Liveness;
import org.eeoutbox.internal.report.NodeDirectory;
import org.eeoutbox.internal.report.RegisteredNode;
import org.eeoutbox.internal.report.Registry;

/** All nodes' reports at one moment, with their {@link Registry}. Immutable. */
public final class NodeReports {

    /** For tables without reports, and for a user who may not read them. */
    public static final NodeReports NONE = new NodeReports(Instant.EPOCH, List.of(), List.of(), Map.of(), Map.of());

    /** How long a node that is gone stays in the list, unless it was the last to run a consumer. */
    private static final Duration LISTED = Duration.ofMinutes(10);

    /** A running node with consumers of these channels that writes no report, as when its roles have not been renewed. */
    public record Unreported(UUID id, List<String> channels, Instant seenAt) {}

    /** A consumer on one node. */
    public record OnNode(ReportedNode node, ConsumerReport consumer) {}

    private final Instant now;
    private final List<ReportedNode> nodes;
    private final List<Unreported> unreported;
    private final Registry registry;

    /** By the consumer's own channel, such as {@code orders@billing}. */
    private final Map<String, List<OnNode>> consumers = new TreeMap<>();

    private final Map<String, List<OnNode>> runningByChannel = new HashMap<>();
    private final Map<String, List<ReportedNode>> publishersByChannel = new HashMap<>();
    private final Set<String> unreportedChannels = new HashSet<>();
    private final ReaderGroups groups;

    /** {@code keptByConsumer} has each consumer that has ever started. */
    NodeReports(
            Instant now,
            List<ReportedNode> nodes,
            List<Unreported> unreported,
            Map<UUID, NodeDirectory.Entry> descriptions,
            Map<String, Boolean> keptByConsumer) {
        Map<UUID, RegisteredNode> registered = new HashMap<>();
        descriptions.forEach((id, entry) -> registered.put(id, new RegisteredNode(entry, null, Instant.EPOCH, false)));
        for (ReportedNode node : nodes) {
            UUID id = node.report().id();
            registered.put(
                    id, new RegisteredNode(descriptions.get(id), node.report(), node.seenAt(), node.isRunning(now)));
        }
        Set<String> kept = new HashSet<>(keptByConsumer.keySet());
        kept.removeIf(name -> !keptByConsumer.getOrDefault(name, false));
        this.registry = new Registry(registered.values(), keptByConsumer.keySet(), kept);
        this.now = now;
        this.nodes = nodes;
        this.unreported = unreported;
        unreported.forEach(node -> unreportedChannels.addAll(node.channels()));
        List<OnNode> all = new ArrayList<>();
        for (ReportedNode node : nodes) {
            node.report().destinations().keySet().forEach(channel -> add(publishersByChannel, channel, node));
            node.report().consumers().forEach(each -> all.add(new OnNode(node, each)));
        }
        for (OnNode each : all) {
            add(consumers, each.consumer().ownChannel(), each);
            if (each.node().isRunning(now)) {
                add(runningByChannel, each.consumer().channel(), each);
            }
        }
        groups = new ReaderGroups(now, descriptions.values(), all);
    }

    private static <T> void add(Map<String, List<T>> index, String key, T value) {
        index.computeIfAbsent(key, any -> new ArrayList<>()).add(value);
    }

    /** A node counts as running in it while it renews its report. */
    public Registry registry() {
        return registry;
    }

    public List<ReportedNode> running() {
        return nodes.stream().filter(node -> node.isRunning(now)).toList();
    }

    /** The running nodes that publish a channel, in the order of their starts. */
    public List<ReportedNode> publishing(String channel) {
        return publishersByChannel.getOrDefault(channel, List.of()).stream()
                .filter(node -> node.isRunning(now))
                .toList();
    }

    /** The reports of all of a channel's consumers from the nodes that run. */
    public List<OnNode> consuming(String channel) {
        return Collections.unmodifiableList(runningByChannel.getOrDefault(channel, List.of()));
    }

    /** The nodes that have published a channel to a wrong destination, in the order of their starts. */
    public List<WrongDestination> wrongDestinations(String channel) {
        List<ReportedNode> publishers = publishersByChannel.get(channel);
        return publishers == null ? List.of() : WrongDestination.among(publishers, channel, now);
    }

    List<WrongDestination> wrongDestinations() {
        return publishersByChannel.keySet().stream()
                .flatMap(channel -> wrongDestinations(channel).stream())
                .toList();
    }

    /** The partitions of a consumer's group that none of the reporting nodes holds. */
    public Optional<PartitionShare> foreignPartitions(String ownChannel) {
        return groups.foreignPartitions(consumers.getOrDefault(ownChannel, List.of()));
    }

    /** A node that has held partitions of a consumer's group, and has ceased to report without stopping. It may hold them still. */
    public Optional<ReportedNode> silentMember(String ownChannel) {
        return reportsOf(ownChannel)
                .map(OnNode::node)
                .filter(node -> !node.stopped() && !node.isRunning(now))
                .max(Comparator.comparing(ReportedNode::seenAt));
    }

    /** The own channels of all reported consumers. */
    public Set<String> consumers() {
        return Collections.unmodifiableSet(consumers.keySet());
    }

    /** A consumer's reports from the nodes that run. */
    public List<OnNode> runningWith(String ownChannel) {
        return reportsOf(ownChannel).filter(each -> each.node().isRunning(now)).toList();
    }

    /** A consumer's latest report, from any node. */
    public Optional<OnNode> latest(String ownChannel) {
        return reportsOf(ownChannel)
                .max(Comparator.comparing(each -> each.node().seenAt()));
    }

    private Stream<OnNode> reportsOf(String ownChannel) {
        return consumers.getOrDefault(ownChannel, List.of()).stream();
    }

    /** Whether a running node consumes the channel without reporting on it. */
    public boolean hasUnreported(String channel) {
        return unreportedChannels.contains(channel);
    }

    /** A consumer's last report, if all its reporting nodes are gone and no release of its application has removed it. */
    public Optional<OnNode> lastOfMissing(String ownChannel) {
        return registry.presence(ownChannel) == Registry.Presence.DOWN ? latest(ownChannel) : Optional.empty();
    }

    /** The last reports of the kept consumers that no node runs. */
    public List<ConsumerReport> keptWhileDown() {
        return consumers.keySet().stream()
                .filter(registry::isKept)
                .flatMap(name -> lastOfMissing(name).stream())
                .map(OnNode::consumer)
                .toList();
    }

    /** The nodes that have been gone for a while, and are no missing consumer's last one. */
    List<UUID> obsolete() {
        Set<UUID> needed = new HashSet<>();
        for (String name : consumers.keySet()) {
            lastOfMissing(name)
                    .ifPresent(last -> needed.add(last.node().report().id()));
            foreignPartitions(name)
                    .flatMap(share -> silentMember(name))
                    .ifPresent(node -> needed.add(node.report().id()));
        }
        return nodes.stream()
                .filter(node -> node.seenAt().isBefore(now.minus(LISTED)))
                .map(node -> node.report().id())
                .filter(id -> !needed.contains(id))
                .toList();
    }

    /** A node renews its row and its report at different moments, so after a crash the row may count for a little longer. */
    private boolean fellSilentAtOnce(Unreported node) {
        Instant earliest = node.seenAt().minus(Liveness.NODE_RENEWAL.multipliedBy(2));
        return nodes.stream()
                .anyMatch(same ->
                        same.report().id().equals(node.id()) && same.seenAt().isAfter(earliest));
    }

    /** Lists the nodes for operators, those that run first. */
    public List<NodeSummary> summaries() {
        List<NodeSummary> all = new ArrayList<>();
        Set<UUID> hidden = new HashSet<>(obsolete());
        running().forEach(node -> all.add(summary(node, "running")));
        for (Unreported node : unreported) {
            if (fellSilentAtOnce(node)) {
                continue;
            }
            hidden.add(node.id());
            all.add(new NodeSummary(node.id().toString(), "unreported", null, node.seenAt(), List.of(), List.of()));
        }
        for (ReportedNode node : nodes) {
            if (!node.isRunning(now) && !hidden.contains(node.report().id())) {
                all.add(summary(node, node.stopped() ? "stopped" : "silent"));
            }
        }
        return all;
    }

    private NodeSummary summary(ReportedNode node, String state) {
        List<NodeSummary.Publishes> publishes = new ArrayList<>();
        node.report().destinations().forEach((channel, to) -> publishes.add(new NodeSummary.Publishes(channel, to)));
        List<NodeSummary.Consumes> consumes = new ArrayList<>();
        for (ConsumerReport each : node.report().consumers()) {
            consumes.add(
                    node.isRunning(now)
                            ? new NodeSummary.Consumes(
                                    each.channel(),
                                    each.consumer(),
                                    each.intake().reception().code(),
                                    each.intake().records())
                            : new NodeSummary.Consumes(each.channel(), each.consumer(), null, null));
        }
        return new NodeSummary(node.report().name(), state, node.startedAt(), node.seenAt(), publishes, consumes);
    }
}
