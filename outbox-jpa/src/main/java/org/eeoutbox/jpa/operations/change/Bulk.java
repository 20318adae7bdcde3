package org.eeoutbox.jpa.operations.change;

import java.sql.SQLException;
import java.util.List;
import java.util.function.Consumer;
import org.eeoutbox.OutboxOperationException;
import org.eeoutbox.jpa.operations.audit.Audit;
import org.eeoutbox.jpa.operations.audit.Decision;
import org.eeoutbox.jpa.operations.tables.EventQuery;
import org.eeoutbox.jpa.operations.tables.Operator;
import org.eeoutbox.operations.BulkOutcome;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;

/** One action on many quarantined events, in short transactions that lock one shard each. */
public record Bulk(Operator operator, Intent intent) {

    /** What is done with the events of one transaction. */
    private interface Action {
        List<Decision> decide(LockedEvents events, ChannelConsumers consumers) throws SQLException;
    }

    public BulkOutcome republish(EventCriteria criteria, Consumer<BulkOutcome> progress) {
        Action retry = (events, consumers) ->
                events.retry().stream().map(consumers::explainChange).toList();
        return run("republish", retry, criteria, progress);
    }

    public BulkOutcome discard(EventCriteria criteria, Consumer<BulkOutcome> progress) {
        Action discard = (events, consumers) -> events.discard(0).stream()
                .map(decision -> consumers.explainLoss(decision, "deleted", List.of()))
                .toList();
        return run("discard", discard, criteria, progress);
    }

    /** {@code name} is the action's name in the audit. */
    private BulkOutcome run(String name, Action action, EventCriteria criteria, Consumer<BulkOutcome> progress) {
        if (criteria.state() != EventState.QUARANTINED) {
            throw new OutboxOperationException("Bulk operations need quarantined events, but the criteria select "
                    + criteria.state() + " ones." + " For pending or waiting events, use discardUnpublished or retry.");
        }
        BulkCounts counts = new BulkCounts("changed by someone else meanwhile");
        // The operator cannot have seen an event that is quarantined while this runs.
        EventQuery query = EventQuery.of(criteria).and("e.quarantined_at <= ?", operator.now());
        ShardBatches.forEach(operator, query, rows -> {
            int done = operator.run(name + " events", intent.dryRun(), session -> {
                ChannelConsumers consumers = ChannelConsumers.read(session);
                List<Decision> decisions =
                        action.decide(LockedEvents.lock(session, rows, Bulk::isUnchanged), consumers);
                Audit.writeAll(session, name, intent, decisions);
                return decisions.size();
            });
            progress.accept(counts.add(rows.size(), done));
        });
        return counts.outcome();
    }

    /** An event that was repaired or quarantined again since it was listed is left out, because its cause may be another one now. */
    private static boolean isUnchanged(EventInfo listed, EventInfo now) {
        return EventActions.isQuarantined(now) && now.since().equals(listed.since());
    }
}
