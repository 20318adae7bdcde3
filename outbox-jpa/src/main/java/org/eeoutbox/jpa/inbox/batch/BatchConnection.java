package org.eeoutbox.jpa.inbox.batch;

import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Predicate;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.dialect.InboxDialect.TransactionMark;
import org.eeoutbox.jpa.jdbc.CallerSql;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.provider.TransactionSql;
import org.jspecify.annotations.Nullable;

/**
 * The database connection of a batch's transaction. Detects whether the connection has left that transaction, and lets
 * another thread roll it back, for which JTA has no portable way. Thread-safe: the batch cannot end, and so return its
 * connection to the pool, during that rollback.
 *
 * <p>That rollback is for a slow call that ignores its interrupt, and may be waiting for a lock of its own batch.
 * PostgreSQL by default never ends such a wait, so there the batch is rolled back as soon as any session waits for one
 * of its locks, and the call's further writes fail. If the call then ends the failed transaction by itself and makes
 * other writes durable, those repeat once. On H2 the batch is always rolled back. The rollback waits for a running SQL
 * statement, and a call that has committed by itself is left alone.
 *
 * <p>Until the call returns, its event uses attempts only once the call has exceeded {@code timeout}. Another node may
 * deliver the event before that, also on a local channel.
 *
 * <p>MySQL and MariaDB end a lock wait themselves, after {@code innodb_lock_wait_timeout}. Where the batch is not rolled
 * back, its other events wait for the call, which could otherwise commit writes that the inbox does not know of.
 */
final class BatchConnection {

    private static final System.Logger LOG = Log.named("org.eeoutbox.inbox");

    /**
     * A marked database transaction and its connection.
     *
     * @param connection the driver's connection, since a pool's handle may refuse other threads, and Hibernate closes
     *     it after each statement
     */
    private record Marked(Dialect dialect, TransactionMark mark, Connection connection) {}

    private final EntityManager em;
    private volatile @Nullable Marked marked;
    private boolean released;
    private boolean aborted;

    BatchConnection(EntityManager em) {
        this.em = em;
    }

    /** Marks the database transaction, once, so that a commit or rollback that bypasses JTA can be detected. */
    void mark(Dialect dialect) {
        if (marked == null) {
            marked = use(handle -> new Marked(
                    dialect,
                    dialect.markTransaction(new TransactionSql.ByConnection(handle)),
                    handle.getMetaData().getConnection()));
        }
    }

    /** Whether the database transaction in which the batch began has been committed or rolled back. */
    boolean isMarkLost() {
        return ask(this::isMarkLost);
    }

    /**
     * Whether the batch's database transaction has ended. Queries through {@code sql}, because the JPA provider may not
     * expose its connection during the commit.
     */
    boolean isMarkLost(CallerSql sql) {
        Marked known = marked;
        return known != null && !known.mark().remains(sql);
    }

    /** Runs a query on the connection itself, because JPA would mark the transaction for rollback after an expected SQL error. */
    boolean ask(Predicate<CallerSql> question) {
        return use(handle -> question.test(new TransactionSql.ByConnection(handle)));
    }

    private <T> T use(TransactionSql.Work<T> work) {
        try {
            return TransactionSql.early(em)
                    .withConnection(work)
                    .orElseThrow(() -> new PersistenceException("The JPA provider does not lend its connection."));
        } catch (SQLException e) {
            throw new PersistenceException(e);
        }
    }

    /**
     * Tries to roll back the batch from another thread, and returns whether that was done. Uses SQL, because pools
     * refuse {@link Connection#rollback} within JTA.
     */
    synchronized boolean rollBack() {
        Marked known = marked;
        if (known == null || released) {
            return false;
        }
        try {
            CallerSql sql = new TransactionSql.ByConnection(known.connection());
            aborted = known.dialect().rollBackFromOutside(Sql.verbatim(known.connection()), () -> !isMarkLost(sql));
            return aborted;
        } catch (SQLException | RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot roll back a batch whose call hangs.", e);
            return false;
        }
    }

    synchronized boolean isAborted() {
        return aborted;
    }

    /** Prevents further rollbacks by other threads, so that the connection can return to the pool. */
    synchronized void release() {
        released = true;
    }
}
