package org.eeoutbox.cli;

import java.util.List;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Ends the back-off of many events. */
@NullMarked
@Command(
        name = "retry",
        description = "Retry failed events now, without waiting for their back-off.",
        usageHelpAutoWidth = true)
final class RetryCommand extends ChangeCommand {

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
        boolean filtered = !criteria.isEmpty() || criteria.consumer().isPresent();
        if (filtered == all) {
            throw bad("select events either with filters such as --consumer, or with --all");
        }
    }

    @Override
    int change(OutboxOperations operations, Intent intent, Report report) {
        return report(report, List.of(operations.retry(criteria.in(EventState.WAITING), intent)));
    }
}
