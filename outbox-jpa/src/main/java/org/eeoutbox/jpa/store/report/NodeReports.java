package org.eeoutbox.jpa.store.report;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.internal.operations.NodeSummary;
import org.eeoutbox.internal.report.ConsumerReport;
import org.eeoutbox.internal.report.DescribedConsumer;
import org.eeoutbox.internal.report.NodeDirectory;
import org.eeoutbox.internal.report.NodeReport;
import org.eeoutbox.internal.report.Reception;

/** All nodes' reports at one moment, and what follows from them about each consumer. Immutable. */
public final class NodeReports {

    /** For tables without reports, and for a user who may not read them. */
    public static final NodeReports NONE = new NodeReports(Instant.EPOCH, List.of(), List.of(), Map.of());

    /** How long a node that is gone stays in the list, unless it was the last to run a consumer. */
    private static final Duration LISTED = Duration.ofMinutes(10);

    /** A running node with consumers of these channels that writes no report, such as one of release 8 or 9. */
    public record Unreported(UUID id, List<String> channels, Instant seenAt) {}

    /** A consumer on one node. */
    public record OnNode(ReportedNode node, ConsumerReport consumer) {}

    private final Instant now;
    private final List<ReportedNode> nodes;
    private final List<Unreported> unreported;
    private final Map<UUID, NodeDirectory.Entry> descriptions;

    /** By the consumer's own channel, such as {@code orders@billing}. */
    private final Map<String, List<OnNode>> consumers = new TreeMap<>();

    NodeReports(
            Instant now,
            List<ReportedNode> nodes,
            List<Unreported> unreported,
            Map<UUID, NodeDirectory.Entry> descriptions) {
        this.descriptions = descriptions;
        this.now = now;
        this.nodes = nodes;
        this.unreported = unreported;
        for (ReportedNode node : nodes) {
            for (ConsumerReport each : node.report().consumers()) {
                consumers
                        .computeIfAbsent(each.ownChannel(), name -> new ArrayList<>())
                        .add(new OnNode(node, each));
            }
        }
    }

    public List<ReportedNode> running() {
        return nodes.stream().filter(node -> node.isRunning(now)).toList();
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
        return unreported.stream().anyMatch(node -> node.channels().contains(channel));
    }

    /** A consumer's last report, if all its reporting nodes are gone and no release of its application has removed it. */
    public Optional<OnNode> lastOfMissing(String ownChannel) {
        return runningWith(ownChannel).isEmpty()
                ? latest(ownChannel).filter(last -> !wasRemoved(last))
                : Optional.empty();
    }

    /** Whether another release of the consumer's application has outlived the consumer's last node. */
    private boolean wasRemoved(OnNode last) {
        return nodes.stream()
                .filter(node ->
                        node.isRunning(now) || node.seenAt().isAfter(last.node().seenAt()))
                .anyMatch(node -> replaces(node, last));
    }

    /**
     * Whether a node of the same application reads the consumer's events without it, or has started later and continues one of
     * its node's other channels. The name alone is not enough, since many applications are called ROOT.
     */
    private boolean replaces(ReportedNode node, OnNode last) {
        NodeDirectory.Entry before = descriptions.get(last.node().report().id());
        NodeDirectory.Entry after = descriptions.get(node.report().id());
        if (before == null || after == null) {
            return hasTakenOver(node.report(), last);
        }
        boolean later = after.describedAt().isAfter(before.describedAt());
        return after.node().application().equals(before.node().application())
                && before.node().consumers().stream()
                        .map(DescribedConsumer::source)
                        .filter(source ->
                                later || source.channel().equals(last.consumer().channel()))
                        .anyMatch(source -> !after.node().competingFor(source).isEmpty());
    }

    /**
     * Decides for nodes without a description, as before schema version 10, by whether one has the other's remaining consumers
     * or its local channel. Publishing a broker's channel is not enough, since its producer may share the tables.
     */
    private static boolean hasTakenOver(NodeReport node, OnNode last) {
        if (last.consumer().intake().reception() == Reception.LOCAL
                && node.destinations().containsKey(last.consumer().channel())) {
            return true;
        }
        Set<String> before = last.node().report().consumers().stream()
                .map(ConsumerReport::ownChannel)
                .collect(Collectors.toSet());
        return node.consumers().stream().anyMatch(each -> before.contains(each.ownChannel()));
    }

    /** The nodes that have been gone for a while, and are no missing consumer's last one. */
    List<UUID> obsolete() {
        Set<UUID> needed = new HashSet<>();
        for (String name : consumers.keySet()) {
            lastOfMissing(name)
                    .ifPresent(last -> needed.add(last.node().report().id()));
        }
        return nodes.stream()
                .filter(node -> node.seenAt().isBefore(now.minus(LISTED)))
                .map(node -> node.report().id())
                .filter(id -> !needed.contains(id))
                .toList();
    }

    /** Lists the nodes for operators, those that run first. */
    public List<NodeSummary> summaries() {
        List<NodeSummary> all = new ArrayList<>();
        Set<UUID> hidden = new HashSet<>(obsolete());
        running().forEach(node -> all.add(summary(node, "running")));
        for (Unreported node : unreported) {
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
