package org.eeoutbox.jpa.operations.view;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.log.LogText;
import org.eeoutbox.internal.log.ShellWord;
import org.eeoutbox.internal.report.FailureSummary;
import org.eeoutbox.jpa.operations.audit.ReleasedSentences;
import org.eeoutbox.jpa.operations.view.ChannelWaits.Events;
import org.eeoutbox.operations.ChannelStatus.State;
import org.eeoutbox.operations.Count;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.jspecify.annotations.Nullable;

/**
 * Words a row's cause and its next step, in about 25 words that fit one line of the console. Add no sentence for a further fact.
 *
 * @param busiestHere the consumer that takes the most time on the reader's own node, if that node is calling the channel's consumers
 */
record DiagnosisText(Diagnosis row, Cause cause, @Nullable String busiestHere) {

    /** Another producer's id may look like an option, or like the name of a file of arguments. */
    private static final Pattern PLAIN_ID = Pattern.compile("\\w[\\w.:/-]{0,254}");

    String reason() {
        ChannelFacts own = row.own();
        return switch (cause) {
            case UNSERVED -> "No relay has registered this channel. Start an application that has it.";
            case PAUSED -> paused(requireNonNull(own.pause()));
            case EXTERNAL -> "An external reader publishes this channel.";
            case CONSUMER_STOPPED -> requireNonNull(own.calls().stopped());
            case DESTINATIONS_DIFFER -> reported().destinationsDiffer();
            case NOT_RUNNING -> reported().notRunning();
            case CONSUMER_REMOVED ->
                "No running node reports this consumer, so its parked events stay. Deploy it again, or discard them if it was removed on purpose.";
            case NOT_RECEIVING -> reported().notReceiving();
            case STALLED -> reported().stalled();
            case BROKER_BACKLOG -> reported().behind();
            case CALLS_HANG -> hang();
            case TABLES_FAIL ->
                "The outbox's tables keep failing for " + counted()
                        + ". Look for a database session that holds an inbox key, and end it.";
            case ORDER_GAP -> gap();
            case CIRCUIT_OPEN -> circuitOpen();
            case BACKLOG -> LogText.of(own.age()) + " behind" + backlog();
            case KEEPS_FAILING -> keepsFailing();
            case UNKNOWN_TYPE -> unknownType();
            case WRONG_STORE ->
                "The tenant of " + counted()
                        + " has another store, or no known one. Fix Tenants.storeOf, or erase the tenant here if this store is a copy.";
            case NEWER_FORMAT -> "A newer release has written " + counted() + ". Upgrade the nodes that run the relay.";
            case REQUESTED_WAIT ->
                counted()
                        + " must wait at a consumer's request, or for an unavailable tenant. Once the cause is gone, wait or retry now.";
            case QUARANTINED -> quarantined(own.counts().quarantined());
            case NOT_ROLLED_OUT ->
                "The gradual rollout holds back " + counted() + ". Raise outbox.channel." + channel() + ".rollout.";
            case RETRYING ->
                row.events(cause) == null
                        ? "Aggregates are blocked until their first events have been retried."
                        : counted() + " will be retried" + exception(" after ") + ". If that fails too, fix the cause.";
            case SEE_CHANNEL ->
                "Its channel '" + channel() + "' is " + condition(row.source().orElseThrow()) + "; see that row.";
            case SLOW_CALL ->
                own.calls().method() == null ? "Events are in slow calls, or next for one." : call() + ".";
            case PAUSE_BYPASSED ->
                "A deployment without the paused consumer '"
                        + row.bypassedConsumer().orElseThrow().subscription().consumer()
                        + "' delivers the channel to its own consumers.";
            case SEE_CONSUMER -> seeConsumers(row.troubledConsumers());
            case NONE -> withoutTrouble();
        };
    }

    /** A command that shows the cause's event, or previews the next step. */
    @Nullable
    String command(@Nullable String originalId) {
        String consumer = row.parkedFor()
                .map(parked -> " --consumer " + ShellWord.of(parked.consumer()))
                .orElse("");
        if (row.events(cause) == null) {
            return reported().command(cause, consumer);
        }
        boolean usable = originalId != null && PLAIN_ID.matcher(originalId).matches();
        String event = usable
                ? ShellWord.printable(originalId + consumer)
                : events().example().id().toString();
        return cause == Cause.ORDER_GAP
                ? "outboxctl repair " + event
                        + " --set-header ce.previoussequence= --reason 'its predecessor is lost' --dry-run"
                : "outboxctl show " + event;
    }

    private ReportedText reported() {
        return new ReportedText(row.own().reported(), channel(), row.own().now());
    }

    /** A bug opens the breaker just as an outage does, so the row names the exception and blames no service. */
    private String circuitOpen() {
        String failure = row.own()
                .reported()
                .failure()
                .or(() -> summary(events()))
                .or(() -> Optional.ofNullable(row.own().waits().commonestFailure())
                        .flatMap(DiagnosisText::summary))
                .map(known -> " with " + known.text())
                .orElse("");
        return "Its calls fail" + failure
                + ", so its circuit breaker is open. Fix the cause; the events wait without using attempts.";
    }

    private static String paused(ChannelFacts.Pause pause) {
        return (pause.consumer() == null ? "Paused at " : "The consumer '" + pause.consumer() + "' was paused at ")
                + pause.since().truncatedTo(ChronoUnit.SECONDS)
                + (pause.actor() == null ? "." : " by " + pause.actor() + ": " + pause.reason());
    }

    private String withoutTrouble() {
        if (row.isOfAbsentConsumer() && row.own().oldest() != null) {
            return "Its parked events wait for a node that has this consumer. None of them is late yet.";
        }
        return row.lacksEvidence() ? reported().unknown() : reported().healthy();
    }

    private String unknownType() {
        String name = ReleasedSentences.unknownClass(events().failure().error()).orElse(null);
        if (name == null) {
            return "No running deployment knows the type of " + counted() + ", such as '"
                    + events().example().type() + "'. Deploy its consumer, or discard " + them() + ".";
        }
        return "No running deployment takes " + counted() + ", such as one of the class '" + name
                + "'. Deploy its consumer, or repair the header outbox_subtype if the class was renamed.";
    }

    private String hang() {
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
    private String keepsFailing() {
        String times = events().failure().attempts() + " times so far. ";
        if (events().count() == 1) {
            return "1 event keeps failing" + exception(" with ") + ", " + times
                    + "Fix the cause, or repair or discard it.";
        }
        return counted() + " keep failing" + exception(", such as with ") + ", up to " + times
                + "Fix the cause; they are retried automatically.";
    }

    private String gap() {
        EventInfo event = events().example();
        String gap = "Sequence "
                + ReleasedSentences.missingSequence(events().failure().error()).orElseThrow() + " of "
                + event.aggregate().type() + " " + event.plainAggregateId()
                + " is missing (order=reject). If it is lost, ";
        return gap + "repair the next event with an empty ce.previoussequence header"
                + (event.state() == EventState.QUARANTINED ? ", and retry it." : ".");
    }

    private String quarantined(Count count) {
        return (count.value() == 1
                        ? "1 event is quarantined" + exception(" after ")
                        : count + " events are quarantined" + exception(", such as after "))
                + ". Fix the cause and retry " + them() + ", or repair or discard " + them() + ".";
    }

    /** The tables show calls only while one outlasts its claim, so their silence does not mean that nothing is delivered. */
    private String backlog() {
        String key = "outbox.consumer." + channel() + ".concurrency.";
        boolean parked = row.parkedFor().isPresent();
        String busiest = busiestHere != null ? busiestHere : row.own().calls().busiest();
        if (busiest == null && !parked) {
            busiest = row.own().reported().busiest().orElse(null);
        }
        if (busiest != null) {
            return ": its consumers are not keeping up, and '" + busiest + "' takes the most time. Raise " + key;
        }
        if (row.own().waits().calls() != null) {
            return (parked ? ": the consumer is" : ": its consumers are") + " not keeping up. Raise " + key;
        }
        if (parked
                || row.ownConsumers().stream()
                        .anyMatch(each -> each.subscription().local())) {
            return ". Check that the application runs. If it does, raise " + key;
        }
        return ". Check that a relay runs and reaches the broker.";
    }

    private static String condition(ChannelFacts channel) {
        if (channel.state() == State.PAUSED) {
            return "paused";
        }
        if (channel.reported().destinations().size() > 1) {
            return "published to different destinations";
        }
        return channel.isBehind() ? LogText.of(channel.age()) + " behind" : "holding events back";
    }

    private static String seeConsumers(List<String> names) {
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

    private String channel() {
        return row.parkedFor().map(ParkingChannel::channel).orElse(row.own().name());
    }

    private Events events() {
        return requireNonNull(row.events(cause));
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
