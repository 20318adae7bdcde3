package org.eeoutbox.jpa.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

/** A local transaction on a pooled connection, which goes back to its pool as it came. Not thread-safe. */
public final class LocalTransaction {

    private final Sql sql;
    private final Connection connection;
    private int poolIsolation = Connection.TRANSACTION_READ_COMMITTED;

    public LocalTransaction(Sql sql) {
        this.sql = sql;
        this.connection = sql.connection();
    }

    /** Runs and commits work, and closes the connection. */
    <T> T run(Duration idleTimeout, Sql.Work<T> work) throws SQLException {
        T result;
        try {
            beginReadCommitted(idleTimeout);
            result = work.in(sql);
            connection.commit();
        } catch (SQLException | RuntimeException | Error e) {
            abandon(e);
            throw e;
        }
        try (connection) {
            restore();
        } catch (SQLException | RuntimeException e) {
            // The work is committed whatever becomes of the connection, and the caller must not repeat it.
        }
        return result;
    }

    /** Begins at READ COMMITTED. The server ends the transaction if this process freezes for the idle timeout. */
    public void beginReadCommitted(Duration idleTimeout) throws SQLException {
        if (!sql.syntax().beginReadCommitted(connection, idleTimeout)) {
            poolIsolation = connection.getTransactionIsolation();
            if (poolIsolation != Connection.TRANSACTION_READ_COMMITTED) {
                connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
            }
            begin(idleTimeout);
        }
    }

    /** Saves that round trip. The first statement must be one of the dialect's that take an idle timeout. */
    public void begin(Duration idleTimeout) throws SQLException {
        sql.syntax().begin(connection, idleTimeout);
        connection.setAutoCommit(false);
    }

    /** Commits or rolls back, and leaves the connection open. */
    public void end(boolean commit) throws SQLException {
        if (commit) {
            connection.commit();
        } else if (!connection.getAutoCommit()) {
            connection.rollback();
        }
        restore();
    }

    /** Rolls back and closes the connection. Further failures are added to the reason, so that they do not hide it. */
    public void abandon(Throwable reason) {
        try (connection) {
            end(false);
        } catch (SQLException | RuntimeException e) {
            if (!e.equals(reason)) {
                reason.addSuppressed(e);
            }
        }
    }

    private void restore() throws SQLException {
        connection.setAutoCommit(true);
        sql.syntax().end(connection);
        if (poolIsolation != Connection.TRANSACTION_READ_COMMITTED) {
            connection.setTransactionIsolation(poolIsolation);
        }
    }
}
