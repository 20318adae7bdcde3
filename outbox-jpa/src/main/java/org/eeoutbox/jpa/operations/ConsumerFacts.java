package org.eeoutbox.jpa.operations;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.eeoutbox.jpa.operations.InboxEvidence.Doubtful;
import org.eeoutbox.jpa.operations.InboxEvidence.Finding;
import org.eeoutbox.jpa.operations.InboxEvidence.Processed;
import org.eeoutbox.operations.AuditEntry;
import org.eeoutbox.operations.ConsumerView;
import org.eeoutbox.operations.ConsumerView.State;
import org.eeoutbox.operations.EventState;
import org.jspecify.annotations.NullMarked;

/**
 * Decides what has become of one event at one consumer. The strongest evidence counts: the inbox's key, then the consumer's
 * parked copy, then the event's own row. Neither a published event nor a delivered copy shows that a consumer was called.
 *
 * @param copies the event's copies for this consumer
 * @param actions the operations on those, and on discarded ones; newest first
 * @param named whether the error in the event's own row is this consumer's
 */
@NullMarked
record ConsumerFacts(
        String name, EventFacts event, Finding inbox, List<SeenRow> copies, List<SeenAction> actions, boolean named) {

    /** The state, the reason for it, and the row that has the attempts. */
    private record Conclusion(State state, String explanation, Optional<Instant> since, Optional<SeenRow> row) {

        static Conclusion of(State state, String explanation, SeenRow row) {
            return new Conclusion(state, explanation, Optional.of(row.info().since()), Optional.of(row));
        }

        static Conclusion discarded(String what, SeenAction action) {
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

    ConsumerView view(boolean ofTenant) {
        Optional<SeenRow> copy = EventFacts.current(copies);
        Conclusion conclusion = conclude(copy, ofTenant);
        Optional<SeenRow> failed = conclusion.row().filter(row -> row.isCopy() || named);
        return new Views.Consumer(
                name,
                conclusion.state(),
                conclusion.explanation(),
                conclusion.since(),
                failed.flatMap(row -> row.info().failure()),
                Optional.empty(),
                copy.map(SeenRow::info),
                conclusion.row().flatMap(SeenRow::blockedBy),
                Optional.empty(),
                actions.stream().map(SeenAction::entry).toList());
    }

    private Conclusion conclude(Optional<SeenRow> copy, boolean ofTenant) {
        Optional<SeenRow> undelivered = copy.filter(row -> !row.isPublished());
        if (inbox instanceof Processed processed) {
            return new Conclusion(
                    State.PROCESSED,
                    "The inbox has its key."
                            + (undelivered.isPresent() ? " A copy is still parked, and will be a duplicate." : ""),
                    Optional.of(processed.at()),
                    undelivered);
        }
        if (undelivered.isPresent()) {
            return ofCopy(undelivered.get());
        }
        Optional<SeenAction> discard = actions.stream()
                .filter(action -> action.isDiscard() && copy.isEmpty() && !isReplayedAfter(action))
                .findFirst();
        if (discard.isPresent()) {
            return Conclusion.discarded("its parked copy.", discard.get());
        }
        if (inbox instanceof Doubtful doubtful && !named) {
            return Conclusion.unknown(doubtful.reason());
        }
        Optional<SeenRow> unpublished = event.own().filter(row -> !row.isPublished());
        if (unpublished.isPresent() && (copy.isEmpty() || named)) {
            return ofEvent(unpublished.get());
        }
        if (event.discard().isPresent() && copy.isEmpty()) {
            return Conclusion.discarded(
                    "the event, and nothing shows that this consumer had processed it.",
                    event.discard().get());
        }
        return withoutEvidence(copy, ofTenant);
    }

    /** A replay gives the consumer another delivery. */
    private boolean isReplayedAfter(SeenAction discard) {
        return event.ownRows().size() > 1
                && event.ownRows().stream()
                        .anyMatch(row -> row.isReplay()
                                || row.info().since().isAfter(discard.entry().at()));
    }

    private static Conclusion ofCopy(SeenRow copy) {
        if (copy.isSkipped()) {
            return Conclusion.of(
                    State.SKIPPED, "Its parked copy is quarantined, and later events have passed it.", copy);
        }
        if (copy.info().state() == EventState.QUARANTINED) {
            return Conclusion.of(State.QUARANTINED, "Its parked copy is quarantined until an operator decides.", copy);
        }
        if (copy.blockedBy().isPresent()) {
            return Conclusion.of(State.WAITING, "Its parked copy waits behind an earlier one.", copy);
        }
        return Conclusion.of(State.PARKED, "A copy is parked for this consumer, and will be tried.", copy);
    }

    private Conclusion ofEvent(SeenRow row) {
        return switch (event.state()) {
            case SKIPPED ->
                Conclusion.of(State.SKIPPED, "The event is quarantined, and later ones have passed it.", row);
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

    private static Conclusion withoutEvidence(Optional<SeenRow> delivered, boolean ofTenant) {
        if (delivered.filter(SeenRow::isPlaceholder).isPresent()) {
            return Conclusion.unknown(
                    "The consumer did not take this type when the copy was parked to keep the order.");
        }
        String retired = ofTenant ? " A retired tenant's events are dropped." : "";
        return Conclusion.unknown((delivered.isPresent()
                        ? "Its parked copy was delivered, but the inbox has no key. The consumer may not be @Idempotent,"
                        : "The inbox has no key. The consumer may not have received it yet, not take this type, have"
                                + " skipped it or not be @Idempotent,")
                + " or the key may have expired." + retired);
    }
}
