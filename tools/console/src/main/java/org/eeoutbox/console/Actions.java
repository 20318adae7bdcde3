package org.eeoutbox.console;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.operations.EffectNotes;
import org.eeoutbox.operations.AffectedConsumers;
import org.eeoutbox.operations.BulkOutcome;
import org.eeoutbox.operations.DiscardReport;
import org.eeoutbox.operations.Erasure;
import org.eeoutbox.operations.EventContent;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Outcome;
import org.eeoutbox.operations.RetryReport;

/** Runs actions. Even long ones stay on the request's thread, where the container knows the caller and the roles. */
record Actions(Backend backend) {

    /** {@code affected} is filled in the last step of a republish or a discard, and {@code notes} in a last step whose counts need an explanation. */
    record Progress(
            boolean finished,
            long matched,
            long done,
            Map<String, Long> passedOver,
            List<AffectedConsumers> affected,
            Optional<List<String>> notes) {
        static Progress of(boolean finished, BulkOutcome outcome) {
            return new Progress(
                    finished, outcome.matched(), outcome.done(), outcome.passedOver(), List.of(), Optional.empty());
        }

        static Progress last(BulkOutcome all, List<AffectedConsumers> affected, List<String> notes) {
            return new Progress(true, all.matched(), all.done(), all.passedOver(), affected, Optional.of(notes));
        }

        Progress affecting(List<AffectedConsumers> consumers) {
            return new Progress(finished, matched, done, passedOver, consumers, notes);
        }
    }

    record Repaired(boolean done, String explanation, Optional<List<Diff>> changes) {}

    Record run(OperatorAction action, Parameters in, Consumer<Progress> listener) {
        OutboxOperations operations = backend.operations;
        Intent intent = in.intent();
        Consumer<BulkOutcome> progress = outcome -> listener.accept(Progress.of(false, outcome));
        if (action.isBulk() || action == OperatorAction.RETRY_ALL) {
            new Queries(backend)
                    .requireKnownChannel(action == OperatorAction.RETRY_FAILED ? in.with("includeParked", "true") : in);
        }
        return switch (action) {
            case REVEAL -> Content.of(reveal(in.id(), intent), isParked(in.id()));
            case REPAIR -> repair(in, intent);
            case REPUBLISH -> operations.republish(in.id(), intent);
            case DISCARD -> operations.discard(in.id(), intent);
            case RELEASE -> operations.release(in.aggregate(), intent);
            case SKIP -> operations.skip(in.aggregate(), in.id(), intent);
            case PAUSE -> operations.pause(in.required("channel"), intent);
            case RESUME -> operations.resume(in.required("channel"), intent);
            case PAUSE_CONSUMER -> operations.pauseConsumer(in.required("channel"), in.required("consumer"), intent);
            case RESUME_CONSUMER -> operations.resumeConsumer(in.required("channel"), in.required("consumer"), intent);
            case REPUBLISH_ALL ->
                explained(
                        quarantined(in),
                        () -> changeAll(in, criteria -> operations.republish(criteria, intent, progress)));
            case DISCARD_ALL -> changeAll(in, criteria -> operations.discard(criteria, intent, progress));
            case DISCARD_UNPUBLISHED -> discardUnpublished(in, progress);
            case RETRY_ALL -> operations.retry(in.criteria(EventState.WAITING), intent);
            case RETRY_FAILED -> retryFailed(in, progress);
            case REPUBLISH_SELECTED -> changeSelected(in, id -> operations.republish(id, intent));
            case DISCARD_SELECTED -> changeSelected(in, id -> operations.discard(id, intent));
            case REPLAY -> replay(in.criteria(EventState.PUBLISHED), intent, progress);
            case REPROCESS -> operations.reprocess(in.id(), in.required("consumer"), intent);
            case ERASE -> erase(in, intent);
            case ERASE_EVENT -> operations.erase(in.id(), intent);
            case RESTART_SEQUENCES -> operations.restartSequences(intent);
        };
    }

    private Progress replay(EventCriteria events, Intent intent, Consumer<BulkOutcome> progress) {
        return explained(events, () -> Progress.of(true, backend.operations.replay(events, intent, progress)));
    }

    private Progress explained(EventCriteria events, Supplier<Progress> sending) {
        List<String> notes = EffectNotes.beforeSending(backend.inspection, events);
        Progress last = sending.get();
        return notes.isEmpty()
                ? last
                : new Progress(
                        true, last.matched(), last.done(), last.passedOver(), last.affected(), Optional.of(notes));
    }

    private Progress changeAll(Parameters in, Function<EventCriteria, BulkOutcome> operation) {
        EventCriteria criteria = quarantined(in);
        List<AffectedConsumers> affected = backend.inspection.affectedConsumers(criteria);
        return Progress.of(true, operation.apply(criteria)).affecting(affected);
    }

    private Progress discardUnpublished(Parameters in, Consumer<BulkOutcome> progress) {
        if (in.optional("until").isEmpty()) {
            throw HttpError.badRequest("'until' is required. Give the dry run and the operation the same past time.");
        }
        if (!BulkScope.hasFilterBesidesUntil(in)) {
            throw HttpError.badRequest("Give a filter besides 'until', such as a channel.");
        }
        DiscardReport report =
                backend.operations.discardUnpublished(in.criteria(EventState.WAITING), in.intent(), progress);
        return Progress.last(report.outcome(), report.affected(), report.notes());
    }

    private Progress retryFailed(Parameters in, Consumer<BulkOutcome> progress) {
        RetryReport report = backend.operations.retryFailed(in.criteria(EventState.WAITING), in.intent(), progress);
        return Progress.last(report.outcome(), report.affected(), report.notes());
    }

    private Progress changeSelected(Parameters in, Function<UUID, Outcome> operation) {
        Selection selection = Selection.of(backend.operations, in);
        List<AffectedConsumers> affected = affectedBy(selection.events());
        return selection.apply(operation).affecting(affected);
    }

    /** The consumers that a change of these events affects. One event stands for all of its channel. */
    List<AffectedConsumers> affectedBy(List<EventInfo> events) {
        Map<String, EventInfo> byChannel = new TreeMap<>();
        events.forEach(event -> byChannel.putIfAbsent(event.aggregate().channel(), event));
        return byChannel.values().stream()
                .map(event -> EventCriteria.in(event.state()).id(event.id()))
                .flatMap(criteria -> backend.inspection.affectedConsumers(criteria).stream())
                .toList();
    }

    private static EventCriteria quarantined(Parameters in) {
        if (!in.flag("all") && !BulkScope.hasFilter(in)) {
            throw HttpError.badRequest("Give a filter, or set 'all' to true.");
        }
        return in.criteria(EventState.QUARANTINED);
    }

    private Erasure erase(Parameters in, Intent intent) {
        Erasure erasure = backend.operations.erase(in.aggregate(), in.flag("includeUnpublished"), intent);
        return new Erasure(
                erasure.done(),
                erasure.explanation().replace("--include-unpublished", "includeUnpublished"),
                erasure.rows());
    }

    private EventContent reveal(UUID id, Intent intent) {
        return backend.inspection.reveal(id, intent.reason()).orElseThrow(() -> HttpError.noEvent(id));
    }

    boolean isParked(UUID id) {
        return backend.operations
                .show(id)
                .flatMap(details ->
                        ParkingChannel.parse(details.event().aggregate().channel()))
                .isPresent();
    }

    /** Only a dry run returns the diff, which discloses the stored content and is audited for that. */
    private Repaired repair(Parameters in, Intent intent) {
        UUID id = in.id();
        Edit edit = Edit.of(
                intent.dryRun()
                        ? reveal(id, intent)
                        : backend.operations.content(id).orElseThrow(() -> HttpError.noEvent(id)),
                isParked(id),
                in);
        Outcome outcome = backend.operations.repair(id, edit.repair(), intent);
        return new Repaired(
                outcome.done(),
                outcome.explanation(),
                intent.dryRun()
                        ? Optional.of(edit.changes(in.optional("metadata").isPresent()))
                        : Optional.empty());
    }
}
