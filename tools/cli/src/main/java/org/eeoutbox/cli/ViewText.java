package org.eeoutbox.cli;

import java.io.PrintWriter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.internal.consumer.Sequences;
import org.eeoutbox.internal.operations.EventWords;
import org.eeoutbox.internal.operations.Finder;
import org.eeoutbox.operations.AggregateRef;
import org.eeoutbox.operations.AggregateView;
import org.eeoutbox.operations.AuditEntry;
import org.eeoutbox.operations.ConsumerView;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventView;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The views of aggregates and events as indented text. No stored text can begin a line that looks like one of ours.
 *
 * @param details whether to print whole errors and stack traces, large sequences and the parked copies
 */
@NullMarked
record ViewText(PrintWriter out, boolean details) {

    private static final int ERROR_LINES = 4;
    private static final int LAST_ACTIONS = 3;
    private static final String EVENT = "  ";
    private static final String CONSUMER = "    ";

    void result(InspectCommand.Result result) {
        if (result.matches().size() > 1) {
            out.println("Several aggregates have this ID. Put the type before it:");
            result.matches().forEach(match -> line(EVENT, name(match)));
        }
        result.aggregate().ifPresent(this::aggregate);
        for (EventView event : result.events()) {
            line("", event.aggregate().map(ViewText::name).orElse("Unknown aggregate"));
            event(event, Map.of());
        }
        Stream.concat(result.notes().stream(), result.aggregate().stream().flatMap(view -> view.notes().stream()))
                .distinct()
                .forEach(note -> line("", "Note: " + note));
        if (details) {
            Sequences.explain(sequences(result)).ifPresent(note -> line("", "Note: " + note));
        }
    }

    private static Stream<OptionalLong> sequences(InspectCommand.Result result) {
        List<OptionalLong> shown = new ArrayList<>();
        result.events().forEach(event -> shown.add(event.sequence()));
        result.aggregate().ifPresent(view -> {
            view.events().forEach(event -> shown.add(event.sequence()));
            view.progress().forEach(progress -> shown.add(OptionalLong.of(progress.sequence())));
        });
        return shown.stream();
    }

    private void aggregate(AggregateView view) {
        String events = view.total().value() == 1 ? " event" : " events";
        line("", name(view.aggregate()) + ": " + view.total() + events + " in this database");
        for (AggregateView.Summary summary : view.summary()) {
            String again = summary.reprocessing().isEmpty() ? "" : "; reprocessing: " + counts(summary.reprocessing());
            line(EVENT, summary.consumer().orElse("no known consumer") + ": " + counts(summary.states()) + again);
        }
        for (AggregateView.Progress progress : view.progress()) {
            String seen = shows(OptionalLong.of(progress.sequence())) ? "sequence " + progress.sequence() : "events";
            line(
                    EVENT,
                    progress.consumer() + " has seen " + seen + " from " + progress.source() + " on "
                            + progress.seenOn() + ". That does not show which events it has processed.");
        }
        view.actions().forEach(entry -> action(EVENT, entry));
        Map<UUID, String> originals = new HashMap<>();
        for (EventView event : view.events()) {
            event.consumers()
                    .forEach(consumer -> consumer.copy().ifPresent(copy -> originals.put(copy.id(), event.id())));
        }
        Finder.blockersFirst(view).forEach(event -> event(event, originals));
        if (view.truncated()) {
            out.println();
            out.println(view.next()
                    .map("Next page: --after "::concat)
                    .orElse("There are older events, which 'outboxctl find' lists."));
        }
    }

    boolean shows(OptionalLong sequence) {
        return details ? sequence.isPresent() : EventWords.isOrdinal(sequence);
    }

    private static String counts(Map<String, Integer> states) {
        return states.entrySet().stream()
                .map(state -> state.getValue() + " " + state.getKey())
                .collect(Collectors.joining(", "));
    }

    /** {@code originals} has the events' IDs by those of their parked copies, as far as they are known. */
    private void event(EventView event, Map<UUID, String> originals) {
        String sequence = shows(event.sequence()) ? "#" + event.sequence().getAsLong() + " " : "";
        out.println();
        line("", sequence + event.type().orElse("Event") + " " + event.id());
        line(
                EVENT,
                Names.of(event.state())
                        + event.stored()
                                .flatMap(EventInfo::waiting)
                                .map(waiting -> " (" + waiting.reason() + ")")
                                .orElse("")
                        + event.channel().map(channel -> " on " + channel).orElse("")
                        + event.occurredAt()
                                .map(time -> ", occurred " + time(time))
                                .orElse(""));
        event.blockedBy().ifPresent(id -> field(CONSUMER, "blocked by", id.toString()));
        event.stored().ifPresent(row -> failure(CONSUMER, row, event.stackTrace()));
        consumers(event, originals, null);
    }

    /** Each consumer with its actions, and then the event's other actions. {@code printed} is a row whose error need not be repeated. */
    void consumers(EventView event, Map<UUID, String> originals, @Nullable UUID printed) {
        if (event.consumers().isEmpty()) {
            line(EVENT, "unknown: this database has no record of a consumer.");
        }
        for (ConsumerView consumer : event.consumers()) {
            consumer(consumer.name(), consumer, originals, printed);
            actions(CONSUMER, consumer.actions());
            consumer.reprocessing()
                    .ifPresent(request -> consumer(consumer.name() + ", reprocessing", request, originals, printed));
        }
        List<AuditEntry> others = new ArrayList<>(event.actions());
        event.consumers().forEach(consumer -> others.removeAll(consumer.actions()));
        actions(EVENT, others);
    }

    private void actions(String indent, List<AuditEntry> newestFirst) {
        int shown = details ? newestFirst.size() : Math.min(newestFirst.size(), LAST_ACTIONS);
        if (shown < newestFirst.size()) {
            line(indent, "Earlier actions, which --details lists: " + (newestFirst.size() - shown));
        }
        for (int i = shown - 1; i >= 0; i--) {
            action(indent, newestFirst.get(i));
        }
    }

    private void consumer(String name, ConsumerView consumer, Map<UUID, String> originals, @Nullable UUID printed) {
        line(
                EVENT,
                name + ": " + Names.of(consumer.state())
                        + consumer.since().map(time -> " " + time(time)).orElse("") + ". " + consumer.explanation());
        Optional<EventInfo> copy = consumer.copy();
        if (details) {
            copy.ifPresent(row ->
                    field(CONSUMER, "copy", row.id() + " on " + row.aggregate().channel()));
        }
        consumer.blockedBy()
                .ifPresent(id ->
                        field(CONSUMER, "blocked by", originals.getOrDefault(id, blocker(id, copy.isPresent()))));
        // Without a copy, the error is the event's own, which has been printed.
        if (copy.isPresent() && !copy.get().id().equals(printed)) {
            failure(CONSUMER, copy.get(), consumer.stackTrace());
        }
    }

    /** Names a blocking row whose event's ID is not at hand. */
    String blocker(UUID row, boolean isCopy) {
        if (!isCopy) {
            return row.toString();
        }
        return details ? "the parked copy " + row : "an earlier event";
    }

    /** A row's attempts, next retry, error and stack trace, as far as it has them. */
    void failure(String indent, EventInfo row, Optional<String> trace) {
        EventInfo.Failure failure = row.failure().orElse(null);
        if (failure == null) {
            return;
        }
        field(indent, "attempts", Integer.toString(failure.attempts()));
        if (row.hasFailed()) {
            row.waiting()
                    .flatMap(EventInfo.Waiting::until)
                    .ifPresent(due -> field(indent, "next retry", time(due).toString()));
        }
        boolean namesKind = row.hasFailed() && (details || !failure.error().contains(failure.kind()));
        String error = (namesKind ? failure.kind() + ": " : "") + shortened(failure.error());
        field(indent, row.hasFailed() ? "error" : "note", error);
        trace.map(text -> details ? text.strip() : ShortTrace.of(text, error))
                .filter(text -> !text.isEmpty())
                .ifPresent(text -> field(indent, "trace", text.replace("\t", "  ")));
    }

    private String shortened(String error) {
        if (details || error.lines().count() <= ERROR_LINES) {
            return error;
        }
        return error.lines().limit(ERROR_LINES).collect(Collectors.joining("\n")) + " …";
    }

    private void action(String indent, AuditEntry entry) {
        field(
                indent,
                entry.action(),
                time(entry.at()) + " by " + entry.actor() + ": " + entry.reason()
                        + entry.detail().map(detail -> "\n" + detail).orElse(""));
    }

    void field(String indent, String name, String value) {
        String column = indent + "%-10s ".formatted(Texts.cell(name, Integer.MAX_VALUE));
        out.println(column
                + value.lines().map(Texts::lines).collect(Collectors.joining("\n" + " ".repeat(column.length()))));
    }

    private void line(String indent, String text) {
        out.println(indent + Texts.cell(text, Integer.MAX_VALUE));
    }

    private static String name(AggregateRef aggregate) {
        return aggregate.type() + " " + aggregate.id()
                + aggregate.tenant().map(tenant -> " of the tenant " + tenant).orElse("");
    }

    private static Instant time(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS);
    }
}
