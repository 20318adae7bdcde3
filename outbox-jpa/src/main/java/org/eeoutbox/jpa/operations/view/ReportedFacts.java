package org.eeoutbox.jpa.operations.view;

import static java.util.Objects.requireNonNullElse;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.relay.CallReport;
import org.eeoutbox.internal.report.Bottleneck;
import org.eeoutbox.internal.report.ConsumerReport;
import org.eeoutbox.internal.report.ConsumerReport.Intake;
import org.eeoutbox.internal.report.ConsumerReport.LongCall;
import org.eeoutbox.internal.report.ConsumerReport.PartitionShare;
import org.eeoutbox.internal.report.FailureSummary;
import org.eeoutbox.internal.report.Reception;
import org.eeoutbox.jpa.store.presence.NodeReports;
import org.eeoutbox.jpa.store.presence.NodeReports.OnNode;
import org.eeoutbox.jpa.store.presence.ReportedNode;
import org.jspecify.annotations.Nullable;

/**
 * What the nodes report about one row of the status.
 *
 * @param destinations each destination of a channel, with the running node that has had it for longest, among those that fail if any does
 * @param running a consumer's reports from running nodes; for a channel, those of the local consumers that can delay it
 * @param missing a consumer's last report, if it is known that no node runs it
 * @param complete whether nodes report here, and each running one that consumes the channel does
 * @param foreignPartitions those that a consumer's group has given to a member outside these nodes
 * @param silentMember one of these nodes that may be that member
 * @param ofChannel the reports of all running consumers of the row's channel
 */
record ReportedFacts(
        Map<String, ReportedNode> destinations,
        List<OnNode> running,
        @Nullable OnNode missing,
        boolean complete,
        @Nullable PartitionShare foreignPartitions,
        @Nullable ReportedNode silentMember,
        List<OnNode> ofChannel) {

    static ReportedFacts of(String name, NodeReports reports) {
        OnNode latest = reports.latest(name).orElse(null);
        if (latest == null) {
            return withoutConsumer(name, reports);
        }
        String channel = latest.consumer().channel();
        boolean complete = !reports.hasUnreported(channel);
        return new ReportedFacts(
                Map.of(),
                reports.runningWith(name),
                complete ? reports.lastOfMissing(name).orElse(null) : null,
                complete,
                complete ? reports.foreignPartitions(name).orElse(null) : null,
                reports.silentMember(name).orElse(null),
                reports.consuming(channel));
    }

    private static ReportedFacts withoutConsumer(String name, NodeReports reports) {
        Map<String, ReportedNode> destinations = new TreeMap<>();
        for (ReportedNode node : reports.publishing(name)) {
            destinations.merge(
                    node.destinationOf(name),
                    node,
                    (first, later) -> first.report().failures().containsKey(name)
                                    || !later.report().failures().containsKey(name)
                            ? first
                            : later);
        }
        List<OnNode> local = reports.consuming(name).stream()
                .filter(each -> each.consumer().intake().reception() == Reception.LOCAL
                        && !each.consumer().calls().diverted())
                .toList();
        String channel = ParkingChannel.parse(name).map(ParkingChannel::channel).orElse(name);
        boolean complete = !reports.running().isEmpty() && !reports.hasUnreported(channel);
        return new ReportedFacts(destinations, local, null, complete, null, null, reports.consuming(channel));
    }

    boolean destinationsDiffer() {
        return destinations.size() > 1;
    }

    Bottleneck bottleneck() {
        return consumers()
                .map(each -> each.calls().bottleneck())
                .min(Comparator.naturalOrder())
                .orElse(Bottleneck.UNKNOWN);
    }

    /** Whether a consumer seems to have been removed: it is not expected any more, and no running node has it. */
    boolean isRemoved() {
        return complete && missing == null && running.isEmpty();
    }

    /** A node whose connector fails, or else any node if all have turned the channel off. */
    Optional<OnNode> notReceiving() {
        boolean allDisabled = complete && nodesWith(Reception.DISABLED).size() == running.size();
        return nodesWith(allDisabled ? Reception.DISABLED : Reception.NOT_RECEIVING).stream()
                .findFirst();
    }

    List<OnNode> nodesWith(Reception reception) {
        return running.stream()
                .filter(each -> each.consumer().intake().reception() == reception)
                .toList();
    }

    boolean isBehind() {
        return longest(Intake::lag).compareTo(OverviewQuery.MAX_LAG) > 0;
    }

    boolean isStalled() {
        return longest(Intake::retrying).compareTo(OverviewQuery.MAX_LAG) > 0;
    }

    Duration longest(Function<Intake, Duration> figure) {
        return consumers()
                .map(ConsumerReport::intake)
                .map(figure)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /** The records that are known to wait in the broker. */
    long records() {
        return consumers()
                .mapToLong(each -> requireNonNullElse(each.intake().records(), 0L))
                .sum();
    }

    Optional<FailureSummary> failure() {
        return consumers()
                .flatMap(each -> Optional.ofNullable(each.failure()).stream())
                .findFirst();
    }

    /** The consumer that takes the most time on a node of this row, among all of the same channel. */
    Optional<String> busiest() {
        Set<UUID> nodes =
                running.stream().map(each -> each.node().report().id()).collect(Collectors.toSet());
        return ofChannel.stream()
                .filter(each -> each.consumer().calls().busiest()
                        && nodes.contains(each.node().report().id()))
                .map(each -> each.consumer().consumer())
                .findFirst();
    }

    CallReport calls() {
        String stopped = consumers()
                .filter(each -> each.calls().stopping() > 0)
                .findFirst()
                .map(each -> CallReport.ofStopped(each.consumer(), each.calls().stopping()) + CallReport.RESTART)
                .orElse(null);
        return consumers()
                .flatMap(each -> Optional.ofNullable(each.calls().longest()).stream())
                .max(Comparator.comparing(LongCall::elapsed))
                .map(call -> new CallReport(call.method(), call.elapsed(), call.expected(), null, stopped))
                .orElseGet(() -> new CallReport(null, Duration.ZERO, false, null, stopped));
    }

    private Stream<ConsumerReport> consumers() {
        return running.stream().map(OnNode::consumer);
    }
}
