package org.eeoutbox.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.RetryReport;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Retries events by their IDs or all that have failed, or ends the back-off of many. */
@NullMarked
@Command(
        name = "retry",
        description = {
            "Retry failed events now, whether they are retrying or quarantined.",
            "Name them by their IDs, or select them with --failed, and they get all their attempts again. Without --failed, filters and --all only end the back-off of retrying events."
        })
final class RetryCommand extends ChangeCommand {

    @Parameters(
            paramLabel = "ID",
            arity = "0..*",
            description = "Event IDs. Without --consumer, each is retried for all consumers in which it has failed.")
    private List<String> ids = new ArrayList<>();

    @Mixin
    private final CriteriaOptions criteria = new CriteriaOptions();

    @Option(names = "--all", description = "All events that wait for a retry.")
    private boolean all;

    @Option(
            names = "--failed",
            description = "All retrying and quarantined events that match the filters, including parked ones."
                    + " Without --yes, shows a preview.")
    private boolean failed;

    @Override
    boolean needsYes() {
        return failed;
    }

    @Override
    boolean previewsWithoutYes() {
        return true;
    }

    @Override
    CriteriaOptions criteria() {
        return criteria;
    }

    @Override
    boolean suitsParkedEvents() {
        return true;
    }

    @Override
    void check() {
        super.check();
        if (failed) {
            if (!ids.isEmpty()) {
                throw bad("--failed takes no IDs; leave it out, or use filters such as --channel");
            }
            criteria.includeParked();
            return;
        }
        ids.forEach(id -> ConsumerOption.check(id, criteria.consumer()));
        boolean filtered =
                !criteria.isEmpty() || (ids.isEmpty() && criteria.consumer().isPresent());
        if (ids.isEmpty() ? filtered == all : filtered || all) {
            throw bad("select events with exactly one of: IDs, --failed, filters such as --consumer, or --all");
        }
    }

    @Override
    int change(OutboxOperations operations, Intent intent, Report report) {
        if (failed) {
            RetryReport result = operations.retryFailed(criteria.in(EventState.WAITING), intent, this::progress);
            name(result.affected());
            explain(result.notes());
            return report(report, result.outcome(), result.affected());
        }
        if (!ids.isEmpty()) {
            return changeEach(
                    ids,
                    id -> ConsumerOption.rowsToRetry(finder(operations), id, criteria.consumer()),
                    row -> operations.republish(row, intent),
                    report);
        }
        int exitCode = report(report, List.of(operations.retry(criteria.in(EventState.WAITING), intent)));
        if (!inspection()
                .events(criteria.in(EventState.QUARANTINED), 1, Optional.empty())
                .items()
                .isEmpty()) {
            tell("outboxctl: the matching quarantined events were not retried. To include them, add --failed.");
        }
        return exitCode;
    }
}
