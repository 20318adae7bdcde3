package org.eeoutbox.jpa.operations.erase;

import java.util.Map;
import java.util.TreeMap;
import org.eeoutbox.jpa.operations.tables.Operator;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.jpa.schema.SequenceFloor;
import org.eeoutbox.jpa.store.state.AggregateGroup;
import org.eeoutbox.jpa.store.state.UnpublishedEvents;
import org.eeoutbox.spi.ShardId;

/** The short transactions of one erasure, and the number of rows that they have erased. */
final class ErasureSteps {

    private final Operator operator;
    private final String what;
    private final ErasableHistory history;
    private final Map<String, Long> erased = new TreeMap<>();

    /** Checks the operator's privileges. {@code what} completes "The database could not". */
    ErasureSteps(Operator operator, String what) {
        this.operator = operator;
        this.what = what;
        this.history = ErasableHistory.of(operator);
    }

    Operator operator() {
        return operator;
    }

    ErasableHistory history() {
        return history;
    }

    <T> T run(Session.Work<T> work) {
        return operator.run(what, work);
    }

    /** Runs the work until it finds no more rows. */
    void repeat(String table, Session.Work<Integer> work) {
        for (int count = run(work); count > 0; count = run(work)) {
            add(table, count);
        }
    }

    /** Erases the aggregates' blocks and, if asked to, their unpublished events from one shard, under its lock. */
    void eraseUnpublished(AggregateGroup group, int shard, boolean includeEvents) {
        UnpublishedEvents.Step step;
        do {
            step = run(session -> {
                session.lockIfServed(new ShardId(group.channel(), shard));
                UnpublishedEvents events = new UnpublishedEvents(session.sql(), session.dialect(), group, shard);
                return includeEvents ? events.erase(AggregateRows.STEP) : events.eraseUnusedBlocks();
            });
            step.rows().forEach(this::add);
        } while (step.more());
    }

    /** Raising the floor for the first time changes the numbering of all new aggregates, which one erasure should not. */
    boolean isFloorInUse() {
        return run(session -> SequenceFloor.START.read(session.sql()) > 0);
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
