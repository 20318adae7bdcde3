package org.eeoutbox.internal.report;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.eeoutbox.internal.log.Causes;
import org.jspecify.annotations.Nullable;

/**
 * Names a failure without its message, which may quote a payload.
 *
 * @param exception the simple name of the outermost exception that is no mere wrapper
 * @param sqlState that of the database's error among its causes, if there is one
 */
public record FailureSummary(String exception, @Nullable String sqlState) {

    private static final Pattern SQL_STATE = Pattern.compile("[0-9A-Z]{5}");

    /** Containers and libraries put these around the exception that explains a failure. */
    private static final Set<String> WRAPPERS = Set.of(
            "ArcUndeclaredThrowableException",
            "CompletionException",
            "EJBException",
            "EJBTransactionRolledbackException",
            "ExecutionException",
            "InvocationTargetException",
            "JmsFailure",
            "PersistenceException",
            "RedactedException",
            "RollbackException",
            "RuntimeException",
            "TransactionRolledbackLocalException",
            "TransactionalException",
            "UndeclaredThrowableException");

    /**
     * Summarizes an exception.
     *
     * @param failure as it was thrown
     * @return also if one of the exception's methods throws
     */
    public static FailureSummary of(Throwable failure) {
        List<String> classes = new ArrayList<>();
        String state = null;
        try {
            for (Throwable each : Causes.of(failure).toList()) {
                classes.add(each.getClass().getSimpleName());
                if (each instanceof SQLException sql
                        && SQL_STATE.matcher(String.valueOf(sql.getSQLState())).matches()) {
                    state = sql.getSQLState();
                }
            }
        } catch (RuntimeException | Error e) {
            classes.add(failure.getClass().getSimpleName());
        }
        return of(classes, state);
    }

    /**
     * Summarizes a chain of exceptions.
     *
     * @param classes their simple names, from the outermost; at least one
     * @param sqlState that of the database's error, if there is one
     * @return with the innermost class if all are wrappers
     */
    public static FailureSummary of(List<String> classes, @Nullable String sqlState) {
        String exception = classes.stream()
                .filter(name -> !WRAPPERS.contains(name))
                .findFirst()
                .orElse(classes.get(classes.size() - 1));
        return new FailureSummary(exception, sqlState);
    }

    /**
     * Words the failure for a status.
     *
     * @return such as {@code NullPointerException}, or {@code SQL error 22001 (value too long for its column)}
     */
    public String text() {
        if (sqlState == null) {
            return exception;
        }
        return "SQL error " + sqlState
                + switch (sqlState) {
                    case "22001" -> " (value too long for its column)";
                    case "22003" -> " (number out of range)";
                    case "23502" -> " (null in a required column)";
                    case "23503" -> " (foreign key violated)";
                    case "23505" -> " (duplicate key)";
                    case "42501" -> " (missing privilege)";
                    case "42703", "42S22" -> " (unknown column)";
                    case "42P01", "42S02" -> " (unknown table)";
                    default -> meaningOfClass(sqlState);
                };
    }

    /** The SQL standard defines the first two characters. */
    private static String meaningOfClass(String state) {
        return switch (state.substring(0, 2)) {
            case "08" -> " (connection failed)";
            case "22" -> " (invalid value)";
            case "23" -> " (constraint violated)";
            case "40" -> " (deadlock or conflict)";
            case "42" -> " (invalid or forbidden statement)";
            default -> "";
        };
    }
}
