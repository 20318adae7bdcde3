package org.eeoutbox.jpa.store;

import java.sql.SQLException;
import java.time.Duration;
import java.util.function.BiFunction;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.jpa.jdbc.LocalTransaction;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlContext;

/**
 * A local transaction of the relay's. Claims may share one: it ends with the last of them, and a failure in one ends it
 * for all. Used by one thread at a time.
 */
public final class RelayTransaction {

    private final Connections connections;
    private final Sql sql;
    private final LocalTransaction transaction;
    private final BiFunction<String, SQLException, OutboxStoreException> failures;
    private boolean ended;
    private int claims;
    private boolean changed;

    /**
     * Begins.
     *
     * @param what is to be done, for a message
     * @param hold after which the database may end a transaction that stands still
     * @param failures makes an exception of what was to be done and why it failed
     */
    public RelayTransaction(
            String what,
            Connections connections,
            SqlContext context,
            Duration hold,
            BiFunction<String, SQLException, OutboxStoreException> failures) {
        this.connections = connections;
        this.failures = failures;
        try {
            sql = context.on(connections.take());
        } catch (SQLException e) {
            throw failures.apply(what, e);
        }
        transaction = new LocalTransaction(sql);
        run(what, first -> {
            transaction.begin(hold);
            return null;
        });
    }

    public boolean hasEnded() {
        return ended;
    }

    /** Another claim takes part. */
    public void join() {
        claims++;
    }

    /** A claim is no longer part of it. */
    public void part() {
        claims--;
    }

    /** Does something that is to be committed. */
    public <T> T change(String what, Sql.Work<T> work) {
        changed = true;
        return run(what, work);
    }

    /** Does a part of the work. */
    public <T> T run(String what, Sql.Work<T> work) {
        try {
            if (ended) {
                throw new OutboxStoreException("The transaction has ended: another of its claims has failed.");
            }
            return work.in(sql);
        } catch (SQLException e) {
            abandon(e);
            throw failures.apply(what, e);
        } catch (RuntimeException | Error e) {
            abandon(e);
            throw e;
        }
    }

    /** Ends it if no claim is part of it any more. */
    public void endUnlessClaimed(String what) {
        if (claims == 0) {
            run(what, last -> {
                transaction.end(changed);
                connections.giveBack(last.connection());
                ended = true;
                return null;
            });
        }
    }

    private void abandon(Throwable reason) {
        if (!ended) {
            ended = true;
            transaction.abandon(reason);
        }
    }
}
