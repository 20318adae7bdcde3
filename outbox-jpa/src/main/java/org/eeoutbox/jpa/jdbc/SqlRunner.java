package org.eeoutbox.jpa.jdbc;

import java.lang.reflect.UndeclaredThrowableException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.SQLTransientException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.consumer.CallerStatementException;

/**
 * Borrows a connection from a pool, runs work on it, and returns it as it came. Thread-safe.
 *
 * @param context called before each connection is borrowed, because its first call may need the pool's only connection
 * @param idleTimeout after which the server ends a transaction of a process that has frozen
 */
public record SqlRunner(DataSource pool, Supplier<SqlContext> context, Duration idleTimeout) {

    /** How long a transaction outside a claim may idle while it holds locks. */
    public static final Duration IDLE_TIMEOUT = Duration.ofSeconds(5);

    private static final int ATTEMPTS = 10;

    /** Work on a connection whose database or tables are not known yet. */
    public interface ConnectionWork<T> {
        T on(Connection connection) throws SQLException;
    }

    public SqlRunner(DataSource pool, Supplier<SqlContext> context) {
        this(pool, context, IDLE_TIMEOUT);
    }

    /** Runs work on a connection as the pool supplies it. */
    public static <T> T withConnection(DataSource pool, ConnectionWork<T> work) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            return work.on(connection);
        } catch (UndeclaredThrowableException e) {
            throw unwrap(e);
        }
    }

    /** Runs work without beginning a transaction, which saves the round trips of one. */
    public <T> T read(Sql.Work<T> work) throws SQLException {
        SqlContext tables = context.get();
        return withConnection(pool, connection -> work.in(tables.on(connection)));
    }

    /** Runs and commits work at READ COMMITTED, so that a read after a lock sees what the lock's last holder wrote. */
    public <T> T commit(Sql.Work<T> work) throws SQLException {
        SqlContext tables = context.get();
        try {
            return new LocalTransaction(tables.on(pool.getConnection())).run(idleTimeout, work);
        } catch (UndeclaredThrowableException e) {
            throw unwrap(e);
        }
    }

    /** Like {@link #read(Sql.Work)}, but throws an {@link OutboxStoreException} whose message begins with {@code failure}. */
    public <T> T read(String failure, Sql.Work<T> work) {
        try {
            return read(work);
        } catch (SQLException e) {
            throw new OutboxStoreException(failure + SqlErrors.describe(e), e);
        }
    }

    /** Like {@link #commit(Sql.Work)}, but throws an {@link OutboxStoreException} whose message begins with {@code failure}. */
    public <T> T commit(String failure, Sql.Work<T> work) {
        try {
            return commit(work);
        } catch (SQLException e) {
            throw new OutboxStoreException(failure + SqlErrors.describe(e), e);
        }
    }

    /**
     * Like {@link #commit(Sql.Work)}, but repeats the work after a transient failure, such as a deadlock or H2's lock timeout.
     *
     * @param what completes the sentence "The database could not"
     * @param dryRun whether to roll the work back instead
     * @throws OutboxStoreException which tells an operator whether anything may have changed
     */
    public <T> T commitRetrying(String what, boolean dryRun, Sql.Work<T> work) {
        for (int attempt = 1; ; attempt++) {
            AtomicBoolean committing = new AtomicBoolean();
            try {
                return commit(sql -> {
                    T result = work.in(sql);
                    if (dryRun) {
                        sql.connection().rollback();
                    }
                    committing.set(!dryRun);
                    return result;
                });
            } catch (SQLException e) {
                if (committing.get() && !(e instanceof SQLTransactionRollbackException)) {
                    throw failed(what, e, "The commit's outcome is unknown: check with 'show' before you retry.");
                }
                if (!(e instanceof SQLTransientException) || attempt == ATTEMPTS) {
                    throw failed(what, e, "Nothing was changed by this transaction.");
                }
            }
        }
    }

    private static OutboxStoreException failed(String what, SQLException e, String consequence) {
        String message = "The database could not " + what + SqlErrors.describe(e) + " " + consequence;
        return SqlErrors.isInvalidValue(e)
                ? new CallerStatementException(message, e)
                : new OutboxStoreException(message, e);
    }

    /** Payara's pools wrap what a broken connection throws. */
    private static SQLException unwrap(UndeclaredThrowableException e) {
        return SqlErrors.cause(e).orElseThrow(() -> e);
    }
}
