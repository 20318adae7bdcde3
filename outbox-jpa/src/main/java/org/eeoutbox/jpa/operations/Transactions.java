package org.eeoutbox.jpa.operations;

import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.SQLTransientException;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.jpa.jdbc.LocalTransaction;
import org.eeoutbox.jpa.jdbc.Names;
import org.eeoutbox.jpa.jdbc.SqlErrors;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.state.Transitions;

/** Local transactions that are tried again if the database asks for it. */
final class Transactions {

    /** Drivers call it transient when a lock was not free in time (H2) or a deadlock was broken. */
    private static final int ATTEMPTS = 10;

    private final DataSource dataSource;
    private final Schema schema;

    Transactions(DataSource dataSource, Schema schema) {
        this.dataSource = dataSource;
        this.schema = schema;
    }

    Names names() {
        return schema.names();
    }

    /** Runs one piece of work and commits it. */
    <T> T run(String what, Work<T> work) {
        return run(what, false, work);
    }

    /** Runs one piece of work, again if the database asks for it; rolls it back if it was a dry run. */
    <T> T run(String what, boolean dryRun, Work<T> work) {
        for (int attempt = 1; ; attempt++) {
            AtomicBoolean committing = new AtomicBoolean();
            try {
                return once(dryRun, work, committing);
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

    private <T> T once(boolean dryRun, Work<T> work, AtomicBoolean committing) throws SQLException {
        return LocalTransaction.run(dataSource, schema.context(dataSource), Transitions.IDLE_TIMEOUT, sql -> {
            T result = work.in(new Session(sql, schema.dialect()));
            if (dryRun) {
                sql.connection().rollback();
            }
            committing.set(!dryRun);
            return result;
        });
    }

    private static OutboxStoreException failed(String what, SQLException e, String consequence) {
        return new OutboxStoreException(
                "The database could not " + what + SqlErrors.describe(e) + " " + consequence, e);
    }

    /** What is done in one transaction; may be done again after a failure. */
    interface Work<T> {
        T in(Session session) throws SQLException;
    }
}
