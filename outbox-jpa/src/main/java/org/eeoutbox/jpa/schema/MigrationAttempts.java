package org.eeoutbox.jpa.schema;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import org.eeoutbox.jpa.jdbc.LocalTransaction;
import org.eeoutbox.jpa.jdbc.Sql;

/**
 * Runs a migration beside a live application. Whoever needs a table queues behind DDL that waits for it, so an attempt waits
 * only briefly, gives up its locks, and is repeated after a pause.
 *
 * @param connection in auto-commit mode, in which it is left
 */
public record MigrationAttempts(Connection connection, SchemaDialect dialect) {

    private static final Duration FIRST_LOCK_TIMEOUT = Duration.ofMillis(150);

    /** The timeout doubles up to 1.2 s and starts again: autovacuum gives way only to someone who has waited a second. */
    private static final int STEPS = 4;

    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration LONGEST_STATEMENT = Duration.ofDays(1);

    /**
     * Runs and commits the work.
     *
     * @param retry gets the number of attempts that have found a table in use, and returns whether to try again
     */
    public <T> T run(Sql.Work<T> work, IntPredicate retry) throws SQLException {
        for (int failed = 0; ; failed++) {
            try {
                return attempt(FIRST_LOCK_TIMEOUT.multipliedBy(1L << (failed % STEPS)), work);
            } catch (SQLException e) {
                if (!dialect.isLockTimeout(e) || !retry.test(failed + 1) || !pause()) {
                    throw e;
                }
            }
        }
    }

    private <T> T attempt(Duration lockTimeout, Sql.Work<T> work) throws SQLException {
        Sql sql = new Sql(connection, dialect, UnaryOperator.identity(), 0);
        LocalTransaction transaction = new LocalTransaction(sql);
        return sql.andFinally(
                first -> {
                    // An attempt that waited for another migration must see what that has committed.
                    transaction.beginReadCommitted(IDLE_TIMEOUT);
                    T result = sql.allowing(LONGEST_STATEMENT, slow -> dialect.migrating(slow, lockTimeout, work));
                    connection.commit();
                    return result;
                },
                last -> transaction.end(false));
    }

    private static boolean pause() {
        try {
            Thread.sleep(PAUSE.toMillis());
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
