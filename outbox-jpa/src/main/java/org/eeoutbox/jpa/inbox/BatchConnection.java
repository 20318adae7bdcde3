package org.eeoutbox.jpa.inbox;

import jakarta.persistence.EntityManager;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.jpa.capture.ProviderConnection;
import org.eeoutbox.jpa.capture.TransactionSql;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Lets another thread roll back the database's transaction of a batch whose call hangs. JTA has no portable way to do that.
 * The connection stays usable and out of auto-commit, so whatever the call still writes is rolled back by the container.
 * Thread-safe: the batch cannot end, and so return its connection to the pool, during the rollback.
 */
@NullMarked
final class BatchConnection {

    private static final System.Logger LOG = Log.named("org.eeoutbox.inbox");

    private @Nullable Connection connection;
    private boolean released;
    private boolean aborted;

    /** Call it in the transaction, after its first statement. */
    void find(EntityManager em) {
        try {
            ProviderConnection.use(em, TransactionSql.early(em), BatchConnection::behind)
                    .ifPresent(this::keep);
        } catch (SQLException | RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot get the connection of a batch.", e);
        }
    }

    /** A pool's handle may refuse other threads, and Hibernate closes it after each statement. */
    private static Connection behind(Connection handle) throws SQLException {
        return handle.getMetaData().getConnection();
    }

    private synchronized void keep(Connection found) {
        connection = found;
    }

    /** Returns whether it has succeeded. It is a statement, because pools refuse {@link Connection#rollback} within JTA. */
    synchronized boolean rollBack() {
        if (connection == null || released) {
            return false;
        }
        aborted = true;
        try (Statement statement = connection.createStatement()) {
            statement.execute("ROLLBACK");
            return true;
        } catch (SQLException | RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot roll back a batch whose call hangs.", e);
            return false;
        }
    }

    /** The calls are over. Returns whether their transaction may commit. */
    synchronized boolean release() {
        released = true;
        return !aborted;
    }
}
