package org.eeoutbox.jpa.operations.view;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.eeoutbox.internal.log.LogText;
import org.eeoutbox.internal.report.ConsumerReport.Intake;
import org.eeoutbox.internal.report.ConsumerReport.PartitionShare;
import org.eeoutbox.internal.report.FailureSummary;
import org.eeoutbox.internal.report.Reception;
import org.eeoutbox.internal.report.Registry;
import org.eeoutbox.jpa.operations.audit.ReleasedSentences;
import org.eeoutbox.jpa.operations.view.ChannelWaits.Events;
import org.eeoutbox.jpa.store.presence.NodeReports.OnNode;
import org.eeoutbox.jpa.store.presence.ReportedNode;
import org.eeoutbox.jpa.store.presence.WrongDestination;
import org.eeoutbox.jpa.store.state.CatchUpHold;
import org.eeoutbox.operations.ChannelStatus.State;
import org.eeoutbox.operations.Count;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.jspecify.annotations.Nullable;

/**
 * Words a row's cause and its next step, in about 25 words that fit one line of the console. Add no sentence for a further fact.
 *
 * @param subject the events that the cause is about
 * @param busiestHere the consumer that takes the most time on the reader's own node, if that node is calling the channel's consumers
 */
record StatusAdvice(
        StatusRow row, @Nullable Events subject, @Nullable String busiestHere) {

    String unserved() {
        return "No relay has registered this channel. Start an application that has it.";
    }

    String external() {
        return "An external reader publishes this channel.";
    }

    String stopped() {
        return requireNonNull(row.own().calls().stopped());
    }

    String stranded() {
        return "No running node reports this consumer, so its parked events stay. Deploy it again, or discard them if it was removed on purpose.";
    }

    String tablesFail() {
        return "The outbox's tables keep failing for " + counted()
                + ". Look for a database session that holds an inbox key, and end it.";
    }

    String wrongStore() {
        return "The tenant of " + counted()
                + " has another store, or no known one. Fix Tenants.storeOf, or erase the tenant here if this store is a copy.";
    }

    String newerFormat() {
        return "A newer release has written " + counted() + ". Upgrade the nodes that run the relay.";
    }

    String requestedWait() {
        if (row.own().waitsForCatchUp()) {
            return "A catch-up is running, and " + counted() + " must wait for earlier ones. There is nothing to do.";
        }
        return counted()
                + " must wait at a consumer's request, or for an unavailable tenant. Once the cause is gone, wait or retry now.";
    }

    String notRolledOut() {
        return "The gradual rollout holds back " + counted() + ". Raise outbox.channel." + row.channel() + ".rollout.";
    }

    String retrying() {
        return counted() + " will be retried" + exception(" after ") + ". If that fails too, fix the cause.";
    }

    String blocked() {
        return "Aggregates are blocked until their first events have been retried.";
    }

    String seeChannel() {
        return "Its channel '" + row.channel() + "' is "
                + condition(row.source().orElseThrow()) + "; see that row.";
    }

    String slowCall() {
        return row.own().calls().method() == null ? "Events are in slow calls, or next for one." : call() + ".";
    }

    String pauseBypassed() {
        return "A deployment without the paused consumer '"
                + row.bypassedConsumer().orElseThrow() + "' delivers the channel to its own consumers.";
    }

    String awaitsNode() {
        return "Its parked events wait for a node that has this consumer. None of them is late yet.";
    }

    String removed() {
        return "No parked event is late, and no running node reports this consumer. If it was removed, there is nothing to do.";
    }

    String backlog() {
        return new BacklogAdvice(row, busiestHere).inTables();
    }

    String brokerBacklog() {
        return new BacklogAdvice(row, busiestHere).inBroker();
    }

    String groupShared() {
        PartitionShare foreign = requireNonNull(row.reported().foreignPartitions());
        ReportedNode silent = row.reported().silentMember();
        if (silent != null) {
            return "The node " + silent.report().name() + " has been silent for " + sinceReport(silent)
                    + ", and may hold the other " + LogText.count(foreign.held(), "partition")
                    + ". Check its pool. If it has ended, somebody else has the same group.id.";
        }
        return "Somebody else with the same group.id holds " + foreign.held() + " of its "
                + LogText.count(foreign.total(), "partition")
                + ". Give that application its own group, then replay the missed events at their producer.";
    }

    String nameShared() {
        Registry.Clash clash = row.sharedName().orElseThrow();
        return "'" + clash.node().shownName() + "' and '" + clash.otherNode().shownName()
                + "' have different consumers of this name, so each gets only some events. Rename one of them.";
    }

    String awaitsVersion() {
        EventInfo event = events().example();
        return counted() + " must wait for a node that reads version " + event.version() + " of '" + event.type()
                + "'. Finish the release that has it, or deploy that again.";
    }

    String removedWithTenants() {
        return "No running node reports this consumer, and this store has no events for it. The tenants' stores may have some, so discard them there.";
    }

    String replayNeeded() {
        WrongDestination wrong = row.own().toReplay().get(0);
        return wrong.predecessor().destinationOf(wrong.channel()) + " may lack events, since "
                + wrong.node().report().name() + " has published to "
                + wrong.node().destinationOf(wrong.channel())
                + " for a while. Run the replay that 'outboxctl status' prints.";
    }

    String destinationsDiffer() {
        String nodes = row.reported().destinations().entrySet().stream()
                .map(each -> each.getKey() + " on " + each.getValue().report().name())
                .collect(joining(", "));
        return "Its events are split between destinations: " + nodes
                + ". Stop the wrong node and replay its events, or finish the move.";
    }

    String notRunning() {
        ReportedNode last = requireNonNull(row.reported().missing()).node();
        if (last.stopped()) {
            return "No node runs this consumer: the last one, " + last.report().name() + ", stopped "
                    + sinceReport(last) + " ago. Start its application, "
                    + (last.mayBeRetired(row.own().now())
                            ? "or forget a removed consumer."
                            : "unless it is being redeployed.");
        }
        return "Its last node, " + last.report().name() + ", has been silent for " + sinceReport(last)
                + (last.mayBeRetired(row.own().now())
                        ? ". Start or repair its application, or forget a removed consumer."
                        : ". If that still runs, check its pool and its log. Otherwise start it.");
    }

    private String sinceReport(ReportedNode node) {
        return LogText.of(Duration.ofSeconds(
                Math.max(1, Duration.between(node.seenAt(), row.own().now()).toSeconds())));
    }

    String publishingFails() {
        ReportedNode node = row.failingPublisher().orElseThrow();
        return "The node " + node.report().name() + " cannot publish: "
                + requireNonNull(node.report().failures().get(row.channel())).text()
                + ". Fix the cause that its log names; the events wait without using attempts.";
    }

    String notReceiving() {
        OnNode node = row.reported().notReceiving().orElseThrow();
        return node.consumer().intake().reception() == Reception.DISABLED
                ? "Its incoming channel is disabled on every running node. Start a node that has it enabled."
                : "The node " + node.node().report().name()
                        + " does not receive from the broker. Fix the cause that its log names.";
    }

    String stalled() {
        return "A message has been retried for " + LogText.of(row.reported().longest(Intake::retrying))
                + row.reported()
                        .failure()
                        .map(failure -> " after " + failure.text())
                        .orElse("")
                + ", and holds back later ones. Fix the cause that the log names.";
    }

    String unknown() {
        if (!row.reported().nodesWith(Reception.WAITING).isEmpty()) {
            return "No parked event is late. The consumer runs, and waits for the broker or for its topic to exist.";
        }
        if (!row.reported().nodesWith(Reception.UNKNOWN).isEmpty()) {
            return "No parked event is late. The consumer runs, but its connector does not report whether the broker answers.";
        }
        return "No parked event is late, but no node reports whether it receives from the broker. See 'outboxctl nodes'.";
    }

    String healthy() {
        int nodes = row.reported().nodesWith(Reception.RECEIVING).size();
        return (nodes == 0 ? "" : "Receiving on " + LogText.count(nodes, "node") + ". ")
                + "No event is late, blocked or quarantined.";
    }

    /** A bug opens the breaker just as an outage does, so the row names the exception and blames no service. */
    String circuitOpen() {
        String failure = row.own()
                .reported()
                .failure()
                .or(() -> summary(events()))
                .or(() -> Optional.ofNullable(row.own().waits().commonestFailure())
                        .flatMap(StatusAdvice::summary))
                .map(known -> " with " + known.text())
                .orElse("");
        return "Its calls fail" + failure
                + ", so its circuit breaker is open. Fix the cause; the events wait without using attempts.";
    }

    String catchingUp() {
        CatchUpHold.Holder catchUp = requireNonNull(row.own().catchUp());
        return "A catch-up that " + catchUp.actor() + " began at "
                + catchUp.since().truncatedTo(ChronoUnit.SECONDS)
                + " holds this consumer's events until it has queued the missed ones. If the command has stopped,"
                + " run it again." + (row.own().pause() == null ? "" : " " + paused());
    }

    String paused() {
        ChannelFacts.Pause pause = requireNonNull(row.own().pause());
        return (pause.consumer() == null ? "Paused at " : "The consumer '" + pause.consumer() + "' was paused at ")
                + pause.since().truncatedTo(ChronoUnit.SECONDS)
                + (pause.actor() == null ? "." : " by " + pause.actor() + ": " + pause.reason());
    }

    String unknownType() {
        String name = ReleasedSentences.unknownClass(events().failure().error()).orElse(null);
        if (name == null && row.parkedFor().isPresent()) {
            return "No running node has this consumer's method for " + counted() + ", such as '"
                    + events().example().type() + (events().failure().attempts() > 0 ? "', which has failed" : "'")
                    + ". Deploy that method, or discard " + them() + ".";
        }
        if (name == null) {
            return "No running deployment knows the type of " + counted() + ", such as '"
                    + events().example().type() + "'. Deploy its consumer, or discard " + them() + ".";
        }
        return "No running deployment takes " + counted() + ", such as one of the class '" + name
                + "'. Deploy its consumer, or repair the header outbox_subtype if the class was renamed.";
    }

    String hang() {
        ChannelFacts own = row.own();
        if (own.calls().hangs()) {
            return "Calls hang: " + call() + ". Restore what it waits for; OUTBOX-332 in the log names the line.";
        }
        if (own.timingOut() != null) {
            Duration age = Duration.between(events().example().occurredAt(), own.now());
            return "Calls hang: they keep exceeding their timeout, and an event is " + LogText.of(age)
                    + " old. Restore what they wait for; OUTBOX-332 in the log names the line.";
        }
        return "Calls are slow or hang: " + call() + ", and an event is " + LogText.of(own.age())
                + " old. Check what it waits for.";
    }

    /** Several events may all be sound, as in an outage, so the row does not suggest discarding them. */
    String keepsFailing() {
        String times = events().failure().attempts() + " times so far. ";
        if (events().count() == 1) {
            return "1 event keeps failing" + exception(" with ") + ", " + times
                    + "Fix the cause, or repair or discard it.";
        }
        return counted() + " keep failing" + exception(", such as with ") + ", up to " + times
                + "Fix the cause; they are retried automatically.";
    }

    String gap() {
        EventInfo event = events().example();
        String gap = "Sequence "
                + ReleasedSentences.missingSequence(events().failure().error()).orElseThrow() + " of "
                + event.aggregate().type() + " " + event.plainAggregateId()
                + " is missing (order=reject). If it is lost, ";
        return gap + "repair the next event with an empty ce.previoussequence header"
                + (event.state() == EventState.QUARANTINED ? ", and retry it." : ".");
    }

    String quarantined() {
        Count count = row.own().counts().quarantined();
        return (count.value() == 1
                        ? "1 event is quarantined" + exception(" after ")
                        : count + " events are quarantined" + exception(", such as after "))
                + ". Fix the cause and retry " + them() + ", or repair or discard " + them() + ".";
    }

    private static String condition(ChannelFacts channel) {
        if (channel.unclaimed() == State.PAUSED) {
            return "paused";
        }
        if (channel.reported().destinationsDiffer()) {
            return "published to different destinations";
        }
        if (channel.isBehind()) {
            return LogText.of(channel.age()) + " behind";
        }
        return channel.toReplay().isEmpty() ? "holding events back" : "waiting for a replay";
    }

    String seeConsumers() {
        List<String> names = row.troubledConsumers();
        return names.size() == 1
                ? "Its consumer '" + names.get(0) + "' needs attention; see that row."
                : names.size() + " of its consumers need attention; see their rows.";
    }

    /** Leaves out the package of the method's class. */
    private String call() {
        String method = requireNonNull(row.own().calls().method());
        return method.substring(method.lastIndexOf('.', method.lastIndexOf('.') - 1) + 1) + " has been running for "
                + LogText.of(row.own().calls().elapsed());
    }

    private Events events() {
        return requireNonNull(subject);
    }

    private String counted() {
        return LogText.count(events().count(), "event");
    }

    private String them() {
        return events().count() == 1 ? "it" : "them";
    }

    private String exception(String preposition) {
        return summary(events()).map(failure -> preposition + failure.text()).orElse("");
    }

    private static Optional<FailureSummary> summary(Events events) {
        EventInfo.Failure failure = events.example().failure().orElse(null);
        if (failure == null) {
            return Optional.empty();
        }
        List<String> classes = new ArrayList<>(ReleasedSentences.exceptions(failure.error()));
        if (ChannelWaits.isException(failure.kind())) {
            classes.add(0, failure.kind());
        }
        classes.remove("CircuitOpenException");
        return classes.isEmpty()
                ? Optional.empty()
                : Optional.of(FailureSummary.of(
                        classes, ReleasedSentences.sqlState(failure.error()).orElse(null)));
    }
}
