package org.eeoutbox.jpa.db.postgresql;

import java.sql.SQLException;
import java.util.Optional;
import java.util.regex.Pattern;
import org.eeoutbox.internal.consumer.DatabaseError;
import org.jspecify.annotations.NullMarked;

/** The SQLStates that only PostgreSQL has; see appendix A of its manual. */
@NullMarked
final class PostgreSqlErrors {

    /** Insufficient resources, and a server that is stopping or starting. */
    private static final Pattern UNAVAILABLE = Pattern.compile("53...|57P0.");

    /** Temporary files have no SQLState of their own. They are gone after the rollback, so the statement may be at fault. */
    private static final Pattern TEMPORARY = Pattern.compile("pgsql_tmp|temporary file");

    private PostgreSqlErrors() {}

    static Optional<DatabaseError> classify(SQLException error) {
        String state = String.valueOf(error.getSQLState());
        if (state.equals("40P01")) {
            return Optional.of(DatabaseError.CONFLICT);
        }
        if (state.equals("53100")
                && !TEMPORARY.matcher(String.valueOf(error.getMessage())).find()) {
            return Optional.of(DatabaseError.DISK_FULL);
        }
        if (state.equals("25P03") || state.equals("25P04")) {
            return Optional.of(DatabaseError.TRANSACTION_TIMEOUT);
        }
        return UNAVAILABLE.matcher(state).matches() ? Optional.of(DatabaseError.UNAVAILABLE) : Optional.empty();
    }
}
