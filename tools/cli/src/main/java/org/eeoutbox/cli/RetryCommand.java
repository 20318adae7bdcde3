package org.eeoutbox.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Retries events by their IDs, or ends the back-off of many. */
@NullMarked
@Command(
        name = "retry",
        description = {
            "Retry a failed event now, whether it is retrying or quarantined.",
            "An event that you name by its ID gets all its attempts again. Filters and --all only end the back-off of retrying events; for many quarantined ones, use 'republish'."
        },
        usageHelpAutoWidth = true)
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
        ids.forEach(id -> ConsumerOption.check(id, criteria.consumer()));
        boolean filtered =
                !criteria.isEmpty() || (ids.isEmpty() && criteria.consumer().isPresent());
        if (ids.isEmpty() ? filtered == all : filtered || all) {
            throw bad("select events with exactly one of: IDs, filters such as --consumer, or --all");
        }
    }

    @Override
    int change(OutboxOperations operations, Intent intent, Report report) {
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
            tell(
                    "outboxctl: the matching quarantined events were not retried. For those, run 'outboxctl republish' with the same options and --yes.");
        }
        return exitCode;
    }
}
