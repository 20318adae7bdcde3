package org.eeoutbox.jpa.operations.view;

import static java.util.Objects.requireNonNullElse;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.relay.CallReport;
import org.eeoutbox.internal.report.ConsumerReport;
import org.eeoutbox.internal.report.ConsumerReport.Intake;
import org.eeoutbox.internal.report.ConsumerReport.LongCall;
import org.eeoutbox.internal.report.FailureSummary;
import org.eeoutbox.internal.report.Reception;
import org.eeoutbox.jpa.store.report.NodeReports;
import org.eeoutbox.jpa.store.report.NodeReports.OnNode;
import org.eeoutbox.jpa.store.report.ReportedNode;
import org.eeoutbox.operations.ChannelStatus.State;
import org.jspecify.annotations.Nullable;

/**
 * What the nodes report about one row of the status.
 *
 * @param destinations each destination of a channel, with the running node that has had it for longest
 * @param running a consumer's reports from running nodes; for a channel, those of the local consumers that can delay it
 * @param missing a consumer's last report, if it is known that no node runs it
 * @param complete whether nodes report here, and each running one that consumes the channel does
 */
record ReportedFacts(
        Map<String, ReportedNode> destinations,
        List<OnNode> running,
        @Nullable OnNode missing,
        boolean complete) {

    static ReportedFacts of(String name, NodeReports reports) {
        OnNode latest = reports.latest(name).orElse(null);
        if (latest == null) {
            return ofChannel(name, reports);
        }
        boolean complete = !reports.hasUnreported(latest.consumer().channel());
        return new ReportedFacts(
                Map.of(),
                reports.runningWith(name),
                complete ? reports.lastOfMissing(name).orElse(null) : null,
                complete);
    }

    private static ReportedFacts ofChannel(String channel, NodeReports reports) {
        Map<String, ReportedNode> destinations = new TreeMap<>();
        List<OnNode> local = new ArrayList<>();
        for (ReportedNode node : reports.running()) {
            String destination = node.report().destinations().get(channel);
            if (destination != null) {
                destinations.putIfAbsent(destination, node);
            }
            for (ConsumerReport each : node.report().consumers()) {
                if (each.channel().equals(channel)
                        && each.intake().reception() == Reception.LOCAL
                        && !each.calls().diverted()) {
                    local.add(new OnNode(node, each));
                }
            }
        }
        String consumed =
                ParkingChannel.parse(channel).map(ParkingChannel::channel).orElse(channel);
        return new ReportedFacts(
                destinations, local, null, !reports.running().isEmpty() && !reports.hasUnreported(consumed));
    }

    /** The row's state if its events show nothing wrong. */
    State state() {
        if (missing != null) {
            return State.UNSERVED;
        }
        if (destinations.size() > 1 || notReceiving().isPresent() || isStalled()) {
            return State.DEGRADED;
        }
        return isBehind() ? State.LAGGING : State.OK;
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
        return running.stream()
                .flatMap(own -> own.node().report().consumers().stream()
                        .filter(each -> each.calls().busiest()
                                && each.channel().equals(own.consumer().channel())))
                .map(ConsumerReport::consumer)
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
