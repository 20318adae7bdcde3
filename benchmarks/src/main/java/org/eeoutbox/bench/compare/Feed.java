package org.eeoutbox.bench.compare;

import java.sql.SQLException;
import org.jspecify.annotations.NullMarked;

/** Supplies one consumer with backlogs. */
@NullMarked
interface Feed {

    /** Stores a backlog that the consumer does not see yet. */
    void prepare(Work work) throws SQLException;

    /** Lets the consumer see all of it. */
    void release() throws SQLException;

    /** Waits for any bookkeeping that follows the last effect. */
    default void finish() throws SQLException, InterruptedException {}

    /** EE Outbox's local channel. The events must be a multiple of the aggregates, or sequences would have gaps. */
    static Feed local(PayaraOutbox server, Effects effects) {
        return new Feed() {
            // The inbox remembers sequences, so each backlog continues the previous one.
            private int lastSequence;

            @Override
            public void prepare(Work work) throws SQLException {
                server.clear();
                server.database().execute(PayaraOutbox.insert(work, lastSequence));
                server.database().settle();
                lastSequence += work.events() / work.aggregates();
            }

            @Override
            public void release() throws SQLException {
                server.go();
            }

            @Override
            public void finish() throws SQLException, InterruptedException {
                effects.awaitNone("(SELECT count(*) FROM outbox_event) + (SELECT count(*) FROM outbox_waiting)");
            }
        };
    }

    /** Spring Modulith's incomplete publications, resubmitted as after a restart. */
    static Feed modulith(Contender peer, Effects effects) {
        return new Feed() {
            @Override
            public void prepare(Work work) throws SQLException {
                peer.lay(work);
            }

            @Override
            public void release() throws SQLException {
                peer.go();
            }

            @Override
            public void finish() throws SQLException, InterruptedException {
                peer.halt();
                effects.awaitNone("SELECT count(*) FROM event_publication WHERE completion_date IS NULL");
            }
        };
    }
}
