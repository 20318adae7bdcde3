package org.eeoutbox.jpa.operations.view;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.eeoutbox.internal.log.LogText;
import org.eeoutbox.internal.log.ShellWord;
import org.eeoutbox.internal.report.ConsumerReport.Intake;
import org.eeoutbox.internal.report.NodeReport;
import org.eeoutbox.internal.report.Reception;
import org.eeoutbox.jpa.store.report.NodeReports.OnNode;
import org.eeoutbox.jpa.store.report.ReportedNode;
import org.jspecify.annotations.Nullable;

/** The part of {@link DiagnosisText} that words the causes which only the nodes' reports show. */
record ReportedText(ReportedFacts facts, String channel, Instant now) {

    String destinationsDiffer() {
        String nodes = facts.destinations().entrySet().stream()
                .map(each -> each.getKey() + " on " + each.getValue().report().name())
                .collect(joining(", "));
        return "Its events are split between destinations: " + nodes
                + ". Stop the wrong node and replay its events, or finish the move.";
    }

    String notRunning() {
        ReportedNode last = requireNonNull(facts.missing()).node();
        Duration since = Duration.ofSeconds(
                Math.max(1, Duration.between(last.seenAt(), now).toSeconds()));
        return "No node runs this consumer: the last one, " + last.report().name()
                + (last.stopped() ? ", stopped " : ", was last seen ") + LogText.of(since)
                + " ago. Start its application, or forget a removed consumer.";
    }

    String notReceiving() {
        OnNode node = facts.notReceiving().orElseThrow();
        return node.consumer().intake().reception() == Reception.DISABLED
                ? "Its incoming channel is disabled on every running node. Start a node that has it enabled."
                : "The node " + node.node().report().name()
                        + " does not receive from the broker. Fix the cause that its log names.";
    }

    String stalled() {
        return "A message has been retried for " + LogText.of(facts.longest(Intake::retrying))
                + facts.failure().map(failure -> " after " + failure.text()).orElse("")
                + ", and holds back later ones. Fix the cause that the log names.";
    }

    String behind() {
        return LogText.of(facts.longest(Intake::lag)) + " behind the broker"
                + (facts.records() > 0 ? ", with " + LogText.count(facts.records(), "record") + " waiting" : "")
                + facts.busiest()
                        .map(name -> "; '" + name + "' takes the most time")
                        .orElse("")
                + (facts.records() > 0 ? ". Unless their number falls" : ". Unless it catches up")
                + ", raise outbox.consumer." + channel + ".concurrency.";
    }

    /** Previews the step that a cause needs, if it has one. {@code consumer} is the row's option for that. */
    @Nullable
    String command(Cause cause, String consumer) {
        String subject = ShellWord.printable(ShellWord.of(channel) + consumer);
        return switch (cause) {
            case NOT_RUNNING -> "outboxctl forget " + subject + " --reason 'removed on purpose' --dry-run";
            case CONSUMER_REMOVED ->
                "outboxctl discard --channel " + subject + " --include-unpublished --until " + now
                        + " --reason 'removed on purpose' --dry-run";
            case DESTINATIONS_DIFFER ->
                "outboxctl replay --channel " + subject + " --from " + splitSince() + " --until "
                        + now.plus(Duration.ofDays(1)).truncatedTo(ChronoUnit.HOURS)
                        + " --reason 'wrong destination' --dry-run";
            default -> null;
        };
    }

    /** A little before the second destination's first report, since a node publishes from its start. */
    private Instant splitSince() {
        List<Instant> starts = facts.destinations().values().stream()
                .map(ReportedNode::startedAt)
                .sorted()
                .toList();
        return starts.get(1).minus(NodeReport.VALIDITY).truncatedTo(ChronoUnit.SECONDS);
    }

    String unknown() {
        if (facts.isRemoved()) {
            return "No parked event is late, and no running node reports this consumer. If it was removed, there is nothing to do.";
        }
        if (!facts.nodesWith(Reception.WAITING).isEmpty()) {
            return "No parked event is late. The consumer runs, and waits for the broker or for its topic to exist.";
        }
        if (!facts.nodesWith(Reception.UNKNOWN).isEmpty()) {
            return "No parked event is late. The consumer runs, but its connector does not report whether the broker answers.";
        }
        return "No parked event is late, but no node reports whether it receives from the broker. See 'outboxctl nodes'.";
    }

    String healthy() {
        int nodes = facts.nodesWith(Reception.RECEIVING).size();
        return (nodes == 0 ? "" : "Receiving on " + LogText.count(nodes, "node") + ". ")
                + "No event is late, blocked or quarantined.";
    }
}
