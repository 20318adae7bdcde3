package org.eeoutbox.jpa.operations.change;

import static java.util.Comparator.comparing;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.eeoutbox.OutboxOperationException;
import org.eeoutbox.jpa.jdbc.Chunks;
import org.eeoutbox.jpa.operations.audit.Audit;
import org.eeoutbox.jpa.operations.audit.Decision;
import org.eeoutbox.jpa.operations.tables.EventQuery;
import org.eeoutbox.jpa.operations.tables.LocatedEvent;
import org.eeoutbox.jpa.operations.tables.Operator;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.operations.BulkOutcome;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.spi.ShardId;

/**
 * One action on many quarantined events, in short transactions that lock one shard each.
 *
 * @param name the action's name in the audit
 */
public record Bulk(Operator operator, Intent intent, String name, Action action) {

    static final int PAGE = 1_000;
    private static final int TRANSACTION = 100;

    /** What is done with each event, under its shard's lock. */
    public interface Action {
        Decision decide(Session session, LocatedEvent row, ChannelConsumers consumers) throws SQLException;
    }

    public BulkOutcome run(EventCriteria criteria, Consumer<BulkOutcome> progress) {
        if (criteria.state() != EventState.QUARANTINED) {
            throw new OutboxOperationException("Bulk operations need quarantined events, but the criteria select "
                    + criteria.state() + " ones." + " For pending or waiting events, use discardUnpublished or retry.");
        }
        BulkCounts counts = new BulkCounts("changed by someone else meanwhile");
        // The operator cannot have seen an event that is quarantined while this runs.
        EventQuery.of(criteria).and("e.quarantined_at <= ?", operator.now()).forEachPage(operator, PAGE, page -> {
            for (List<LocatedEvent> rows : batches(page)) {
                int done = operator.run(name + " events", intent.dryRun(), session -> apply(session, rows));
                progress.accept(counts.add(rows.size(), done));
            }
        });
        return counts.outcome();
    }

    /** Sorts each shard's rows by position, so that an aggregate's events keep their order. */
    static List<List<LocatedEvent>> batches(List<LocatedEvent> page) {
        Map<ShardId, List<LocatedEvent>> shards =
                new TreeMap<>(comparing(ShardId::channel).thenComparing(ShardId::shard));
        page.stream()
                .sorted(comparing(LocatedEvent::position))
                .forEach(row -> shards.computeIfAbsent(row.shardId(), shard -> new ArrayList<>())
                        .add(row));
        return shards.values().stream()
                .flatMap(rows -> Chunks.of(rows, TRANSACTION).stream())
                .toList();
    }

    /** Leaves out an event that was repaired or quarantined again since it was listed, because its cause may be another one now. */
    private int apply(Session session, List<LocatedEvent> rows) throws SQLException {
        ChannelConsumers consumers = ChannelConsumers.read(session);
        int done = 0;
        for (LocatedEvent listed : rows) {
            LocatedEvent row = EventActions.locked(session, listed.id());
            if (row != null
                    && EventActions.isQuarantined(row.info())
                    && row.info().since().equals(listed.info().since())) {
                Audit.writeWithOrigin(session, name, intent, action.decide(session, row, consumers));
                done++;
            }
        }
        return done;
    }
}
