package org.eeoutbox.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.eeoutbox.operations.AffectedConsumers;
import org.eeoutbox.operations.BulkOutcome;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Outcome;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A decision about quarantined events: about some by their ids, or about many by criteria. */
abstract class QuarantineCommand extends ChangeCommand {

    @Parameters(
            paramLabel = "ID",
            arity = "0..*",
            description =
                    "Event IDs, with --consumer if several consumers have them. Alternatively use filters or --all.")
    private List<String> ids = new ArrayList<>();

    @Mixin
    private CriteriaOptions criteria;

    @Option(names = "--all", description = "All quarantined events.")
    private boolean all;

    abstract Outcome one(OutboxOperations operations, UUID id, Intent intent);

    abstract BulkOutcome many(
            OutboxOperations operations, EventCriteria criteria, Intent intent, Consumer<BulkOutcome> progress);

    final boolean isBulk() {
        return ids.isEmpty();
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
        ids.forEach(id -> ConsumerOption.check(id, criteria.consumer()));
        boolean filtered =
                !criteria.isEmpty() || (isBulk() && criteria.consumer().isPresent());
        int ways = (ids.isEmpty() ? 0 : 1) + (filtered ? 1 : 0) + (all ? 1 : 0);
        if (ways != 1) {
            throw bad("select events with exactly one of: IDs, filters such as --channel, or --all");
        }
    }

    @Override
    int change(OutboxOperations operations, Intent intent, Report report) {
        if (isBulk()) {
            EventCriteria selected = criteria.in(EventState.QUARANTINED);
            List<AffectedConsumers> affected = inspection().affectedConsumers(selected);
            name(affected);
            return report(report, many(operations, selected, intent, this::progress), affected);
        }
        return changeEach(
                ids,
                id -> List.of(ConsumerOption.rowToChange(finder(operations), id, criteria.consumer())),
                row -> one(operations, row, intent),
                report);
    }
}
