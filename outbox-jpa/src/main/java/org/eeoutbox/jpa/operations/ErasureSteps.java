package org.eeoutbox.jpa.operations;

import java.util.Map;
import java.util.TreeMap;
import org.eeoutbox.jpa.schema.SequenceFloor;
import org.eeoutbox.jpa.store.state.UnpublishedEvents;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.NullMarked;

/** The short transactions of one erasure, and the number of rows that they have erased. */
@NullMarked
final class ErasureSteps {

    private final Transactions transactions;
    private final String what;
    private final Map<String, Long> erased = new TreeMap<>();

    /** {@code what} completes "The database could not". */
    ErasureSteps(Transactions transactions, String what) {
        this.transactions = transactions;
        this.what = what;
    }

    <T> T run(Transactions.Work<T> work) {
        return transactions.run(what, work);
    }

    /** Runs the work until it finds no more rows. */
    void repeat(String table, Transactions.Work<Integer> work) {
        for (int count = run(work); count > 0; count = run(work)) {
            add(table, count);
        }
    }

    /** Erases an aggregate's block and, if asked to, its unpublished events, under the lock of each shard that has some. */
    void eraseUnpublished(AggregateRows rows, boolean includeEvents) {
        AggregateKey key = rows.aggregate();
        for (int shard : run(session -> rows.shards(session.sql()))) {
            UnpublishedEvents.Step step;
            do {
                step = run(session -> {
                    session.lockIfServed(new ShardId(key.channel(), shard));
                    UnpublishedEvents events = new UnpublishedEvents(session.sql(), session.dialect(), key, shard);
                    return includeEvents ? events.erase(AggregateRows.STEP) : events.eraseUnusedBlock();
                });
                step.rows().forEach(this::add);
            } while (step.more());
        }
    }

    /** Raising the floor for the first time changes the numbering of all new aggregates, which one erasure should not. */
    boolean isFloorInUse() {
        return run(session ->
                session.sql().exists("SELECT 1 FROM outbox_schema WHERE version = ?", SequenceFloor.SCHEMA_VERSION)
                        && SequenceFloor.START.read(session.sql()) > 0);
    }

    /** Lets new counters start above a sequence whose counter is about to be erased. */
    void raiseFloor(long last) {
        run(session -> {
            SequenceFloor.raiseStart(session.sql(), last);
            return true;
        });
    }

    void add(String table, long count) {
        if (count > 0) {
            erased.merge(table, count, Long::sum);
        }
    }

    /** By table, without zeros. */
    Map<String, Long> erased() {
        return new TreeMap<>(erased);
    }
}
