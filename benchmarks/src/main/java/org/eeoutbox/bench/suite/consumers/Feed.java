package org.eeoutbox.bench.suite.consumers;

import java.sql.SQLException;
import org.eeoutbox.bench.contenders.Contender;
import org.eeoutbox.bench.contenders.Work;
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

    /** How many events of a backlog always fail, and so have no effect. */
    default int failing(Work work) {
        return 0;
    }

    /** Another outbox's backlog. The query counts the events that it has not marked as delivered. */
    static Feed peer(Contender peer, Effects effects, String incomplete) {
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
                effects.awaitNone(incomplete);
            }
        };
    }
}
