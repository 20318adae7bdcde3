package org.eeoutbox.jpa.operations.view;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.eeoutbox.jpa.operations.audit.AuditRecord;
import org.eeoutbox.jpa.operations.tables.LinkedRow;
import org.eeoutbox.jpa.operations.view.InboxEvidence.Doubtful;
import org.eeoutbox.jpa.operations.view.InboxEvidence.Finding;
import org.eeoutbox.jpa.operations.view.InboxEvidence.Processed;
import org.eeoutbox.operations.AuditEntry;
import org.eeoutbox.operations.ConsumerView;
import org.eeoutbox.operations.ConsumerView.State;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;

/**
 * Decides what has become of one event at one consumer. The strongest evidence counts: the inbox's key, then the consumer's
 * parked copy, then the event's own row. Neither a published event nor a delivered copy shows that a consumer was called.
 *
 * @param named whether the error in the event's own row is this consumer's
 * @param stackTraces by row
 */
record ConsumerEvidence(
        String name, EventFacts event, boolean named, boolean ofTenant, boolean typed, Map<UUID, String> stackTraces) {

    /** The event's rows on the consumer's own channel, and the operations there, newest first. */
    record Traces(List<LinkedRow> rows, List<AuditRecord> actions) {

        static final Traces NONE = new Traces(List.of(), List.of());

        Traces only(Predicate<UUID> ids) {
            return new Traces(
                    rows.stream().filter(row -> ids.test(row.id())).toList(),
                    actions.stream()
                            .filter(action ->
                                    action.entry().eventId().filter(ids).isPresent())
                            .toList());
        }

        boolean isEmpty() {
            return rows.isEmpty() && actions.isEmpty();
        }

        Optional<LinkedRow> current() {
            return EventFacts.current(rows);
        }

        Optional<LinkedRow> undelivered() {
            return current().filter(row -> !row.isPublished());
        }

        /** A row that remains shows that only a duplicate or a replay was discarded. */
        Optional<AuditRecord> discard() {
            return actions.stream()
                    .filter(action -> action.isDiscard() && rows.isEmpty())
                    .findFirst();
        }
    }

    /** The state, the reason for it, and the row that has the attempts. */
    private record Conclusion(State state, String explanation, Optional<Instant> since, Optional<LinkedRow> row) {

        static Conclusion of(State state, String explanation, LinkedRow row) {
            return new Conclusion(state, explanation, Optional.of(row.info().since()), Optional.of(row));
        }

        static Conclusion discarded(String what, AuditRecord action) {
            AuditEntry entry = action.entry();
            return new Conclusion(
                    State.DISCARDED,
                    entry.actor() + " has discarded " + what,
                    Optional.of(entry.at()),
                    Optional.empty());
        }

        static Conclusion unknown(String explanation) {
            return new Conclusion(State.UNKNOWN, explanation, Optional.empty(), Optional.empty());
        }
    }

    ConsumerView view(Finding inbox, Traces all, Optional<ConsumerView> reprocessing) {
        List<UUID> requests = event.requests();
        Traces copies = requests.isEmpty() ? all : all.only(id -> !requests.contains(id));
        Conclusion conclusion = conclude(inbox, copies);
        boolean ended = conclusion.state() == State.DISCARDED || conclusion.state() == State.UNKNOWN;
        if (ended
                && reprocessing
                        .filter(request -> request.state() == State.PROCESSED)
                        .isPresent()) {
            conclusion = new Conclusion(
                    State.PROCESSED,
                    "It was processed at an operator's request.",
                    reprocessing.get().since(),
                    Optional.empty());
        } else if (conclusion.state() == State.DISCARDED && mayHaveRun(all.only(requests::contains), reprocessing)) {
            conclusion = Conclusion.unknown("It was discarded, and then delivered at an operator's request. The inbox"
                    + " has no key, so check its effect before you reprocess it again.");
        }
        return view(conclusion, copies.current(), reprocessing, all.actions());
    }

    /** The history may no longer have the newest request, and an earlier one may have run before a discarded one. */
    private static boolean mayHaveRun(Traces requests, Optional<ConsumerView> newest) {
        return requests.rows().stream().anyMatch(LinkedRow::isPublished)
                || newest.filter(request -> request.state() == State.UNKNOWN).isPresent();
    }

    /** A request to reprocess is stored like a copy, and has a key of its own. */
    ConsumerView ofRequest(Finding inbox, Traces request) {
        Conclusion conclusion;
        LinkedRow row = request.undelivered().orElse(null);
        if (inbox instanceof Processed processed) {
            conclusion = new Conclusion(
                    State.PROCESSED,
                    "The request's effect is committed.",
                    Optional.of(processed.at()),
                    Optional.empty());
        } else if (row != null) {
            conclusion = row.info().state() == EventState.QUARANTINED
                    ? Conclusion.of(State.QUARANTINED, "The request is quarantined until an operator decides.", row)
                    : Conclusion.of(State.WAITING, "The request waits for the consumer.", row);
        } else {
            conclusion = request.discard()
                    .map(action -> Conclusion.discarded("the request.", action))
                    .orElseGet(() -> withoutEvidence(inbox, "The request has ended, but the inbox has no key for it."));
        }
        return view(conclusion, request.current(), Optional.empty(), request.actions());
    }

    private ConsumerView view(
            Conclusion conclusion,
            Optional<LinkedRow> copy,
            Optional<ConsumerView> reprocessing,
            List<AuditRecord> actions) {
        Optional<EventInfo> failed =
                conclusion.row().filter(row -> row.isCopy() || named).map(LinkedRow::info);
        return new Views.Consumer(
                name,
                conclusion.state(),
                conclusion.explanation(),
                conclusion.since(),
                failed.flatMap(EventInfo::failure),
                failed.filter(EventInfo::hasFailed).map(row -> stackTraces.get(row.id())),
                copy.map(LinkedRow::info),
                conclusion.row().flatMap(LinkedRow::blockedBy),
                reprocessing,
                actions.stream().map(AuditRecord::entry).toList(),
                typed);
    }

    private Conclusion conclude(Finding inbox, Traces copies) {
        Optional<LinkedRow> undelivered = copies.undelivered();
        if (inbox instanceof Processed processed) {
            return new Conclusion(
                    State.PROCESSED,
                    "Its effect is committed."
                            + undelivered.map(ConsumerEvidence::duplicate).orElse(""),
                    Optional.of(processed.at()),
                    undelivered);
        }
        if (undelivered.isPresent()) {
            return ofCopy(undelivered.get());
        }
        Optional<AuditRecord> discard = copies.discard().filter(action -> !isReplayedAfter(action));
        if (discard.isPresent()) {
            return Conclusion.discarded("it for this consumer.", discard.get());
        }
        Optional<LinkedRow> delivered = copies.current();
        if (delivered.isPresent() && !named) {
            return delivered.get().isPlaceholder()
                    ? Conclusion.unknown("The consumer did not take this type.")
                    : withoutEvidence(inbox, "It was retried, but the inbox has no key for it.");
        }
        // A row that was tried may have failed for one consumer only, so a missing key must show that this one is not
        // done.
        boolean notDone = named || !(inbox instanceof Doubtful);
        Optional<LinkedRow> unpublished = event.own()
                .filter(row ->
                        !row.isPublished() && (notDone || row.info().failure().isEmpty()));
        if (unpublished.isPresent()) {
            return ofEvent(unpublished.get());
        }
        if (event.discard().isPresent() && notDone) {
            return Conclusion.discarded(
                    "the event, and nothing shows that this consumer had processed it.",
                    event.discard().get());
        }
        return withoutEvidence(inbox, "The inbox has no key for it.");
    }

    private static String duplicate(LinkedRow copy) {
        return copy.info().state() == EventState.QUARANTINED
                ? " A duplicate of it is quarantined, and can block later events: discard it for this consumer."
                : " A copy is still parked, and will be a duplicate.";
    }

    /** A replay gives the consumer another delivery. */
    private boolean isReplayedAfter(AuditRecord discard) {
        return event.ownRows().size() > 1
                && event.ownRows().stream()
                        .anyMatch(row -> row.isReplay()
                                || row.info().since().isAfter(discard.entry().at()));
    }

    private static Conclusion ofCopy(LinkedRow copy) {
        if (copy.isSkipped()) {
            return Conclusion.of(
                    State.SKIPPED, "It is quarantined for this consumer, and no longer blocks later events.", copy);
        }
        if (copy.info().state() == EventState.QUARANTINED) {
            return Conclusion.of(State.QUARANTINED, "It is not tried again until an operator decides.", copy);
        }
        if (copy.blockedBy().isPresent()) {
            return Conclusion.of(State.WAITING, "It waits behind an earlier event.", copy);
        }
        return Conclusion.of(State.PARKED, "It is parked for this consumer, and will be tried.", copy);
    }

    private Conclusion ofEvent(LinkedRow row) {
        return switch (event.state()) {
            case SKIPPED ->
                Conclusion.of(State.SKIPPED, "The event is quarantined, and no longer blocks later ones.", row);
            case QUARANTINED ->
                Conclusion.of(State.QUARANTINED, "The event is quarantined until an operator decides.", row);
            default ->
                Conclusion.of(
                        State.WAITING,
                        row.blockedBy().isPresent()
                                ? "The event waits behind an earlier one."
                                : "The event's delivery has not ended.",
                        row);
        };
    }

    private Conclusion withoutEvidence(Finding inbox, String explanation) {
        return Conclusion.unknown(
                inbox instanceof Doubtful doubtful
                        ? doubtful.reason()
                        : explanation + (ofTenant ? " A retired tenant's events are dropped." : ""));
    }
}
