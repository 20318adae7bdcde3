package org.eeoutbox.jpa.db.postgresql;

import java.sql.Connection;
import java.sql.SQLException;
import org.eeoutbox.internal.reflect.Reflection;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlErrors;
import org.jspecify.annotations.NullMarked;

/** Whether a transaction is aborted. The server says so after every statement, and pgjdbc keeps its last answer. */
@NullMarked
final class TransactionState {

    private static final String IN_FAILED_TRANSACTION = "25P02";

    private TransactionState() {}

    /** Runs a statement only if another driver, or one that wraps pgjdbc, hides the state. */
    static boolean isAborted(Connection connection) throws SQLException {
        try {
            // An XA connection is a proxy.
            Connection driver = connection.unwrap(Connection.class);
            if (driver.getClass().getName().startsWith("org.postgresql.")
                    && Reflection.tryCall(driver, "getTransactionState") instanceof Enum<?> state) {
                return state.name().equals("FAILED");
            }
        } catch (SQLException hidden) {
            // The statement decides.
        }
        return rejectsStatements(connection);
    }

    /** Whether a statement has failed because an earlier one had. */
    static boolean isConsequence(Exception failure) {
        return SqlErrors.cause(failure)
                .filter(cause -> IN_FAILED_TRANSACTION.equals(cause.getSQLState()))
                .isPresent();
    }

    private static boolean rejectsStatements(Connection connection) throws SQLException {
        try {
            Sql.verbatim(connection).execute("SELECT 1");
            return false;
        } catch (SQLException e) {
            if (!isConsequence(e)) {
                throw e;
            }
            return true;
        }
    }
}
