package org.eeoutbox.cli;

import java.util.UUID;
import java.util.function.Consumer;
import org.eeoutbox.operations.BulkOutcome;
import org.eeoutbox.operations.DiscardReport;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Outcome;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Deletes events that were given up or never leave. */
@Command(
        name = "discard",
        description = {
            "Delete an event, so that its aggregate continues. Needs --yes.",
            "An ID selects a quarantined, retrying or stuck event. Filters select quarantined events, or any with --include-unpublished."
        })
final class DiscardCommand extends QuarantineCommand {

    @Option(
            names = "--include-unpublished",
            description =
                    "Let the filters also match pending, waiting and scheduled events. Times then mean when an event was"
                            + " fired or parked, and --consumer matches only parked events. Needs the --until that --dry-run prints.")
    private boolean includeUnpublished;

    @Override
    void check() {
        super.check();
        if (includeUnpublished && !isBulk()) {
            throw bad("--include-unpublished needs filters such as --channel, and takes no IDs");
        }
        if (includeUnpublished && criteria().isEmpty() && criteria().consumer().isEmpty()) {
            throw bad("--include-unpublished needs filters such as --channel instead of --all");
        }
        if (includeUnpublished && !intent().dryRun() && !criteria().hasUntil()) {
            throw bad(
                    "--include-unpublished needs --until, so that it spares events that are newer than your preview; --dry-run prints the value");
        }
    }

    @Override
    int change(OutboxOperations operations, Intent intent, Report report) {
        if (!includeUnpublished) {
            int exitCode = super.change(operations, intent, report);
            if (isBulk()) {
                tell(
                        "outboxctl: this selects only quarantined events. For pending, waiting and scheduled ones too, add --include-unpublished.");
            }
            return exitCode;
        }
        EventCriteria selected = criteria().in(EventState.WAITING);
        if (!intent.dryRun()
                && criteria().hasOnlyTimes()
                && Terminal.isPresent(environment())
                && isStopped(operations, selected, intent)) {
            tell("outboxctl: nothing changed. Add a filter such as --channel, and preview it with --dry-run.");
            return Outboxctl.NOT_DONE;
        }
        DiscardReport result = operations.discardUnpublished(selected, intent, this::progress);
        name(result.affected());
        report.discard(result, intent.dryRun());
        if (intent.dryRun() && result.outcome().done() > 0 && !isJson()) {
            ConfirmedCommand command = new ConfirmedCommand(spec());
            command.setUntil(result.until());
            out().println(command.advice("To delete these events and no newer ones"));
        }
        return exitCode(result.outcome());
    }

    private boolean isStopped(OutboxOperations operations, EventCriteria selected, Intent intent) {
        DiscardReport preview = operations.discardUnpublished(selected, intent.asDryRun(), soFar -> {});
        return Terminal.stops(
                "This will delete the unpublished events of every channel, "
                        + preview.outcome().done() + " in all.",
                out());
    }

    @Override
    boolean printsConfirmedCommand() {
        return includeUnpublished;
    }

    @Override
    boolean needsYes() {
        return true;
    }

    @Override
    Outcome one(OutboxOperations operations, UUID id, Intent intent) {
        return operations.discard(id, intent);
    }

    @Override
    BulkOutcome many(
            OutboxOperations operations, EventCriteria criteria, Intent intent, Consumer<BulkOutcome> progress) {
        return operations.discard(criteria, intent, progress);
    }
}
