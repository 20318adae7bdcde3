package org.eeoutbox.jpa.jdbc;

import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.Optional;
import org.eeoutbox.internal.log.Causes;

/** Interprets database errors by their SQLState. */
public final class SqlErrors {

    private static final String UNTRANSLATABLE = "22P05";

    private SqlErrors() {}

    /** The end of a sentence: the database's message and, where it is known, the fix. */
    public static String describe(SQLException e) {
        String message = String.valueOf(e.getMessage()).strip();
        // The exceptions of a server's pool have no SQLState.
        String state = e.getSQLState() == null ? "" : " (SQLState " + e.getSQLState() + ")";
        return state + ": " + message + (message.endsWith(".") ? "" : ".") + advice(String.valueOf(e.getSQLState()));
    }

    private static String advice(String state) {
        return switch (state) {
            case "42501", "42000" ->
                " If a privilege is missing: roles.sql, under META-INF/outbox/ddl in outbox-jpa's jar,"
                        + " grants what each part of the outbox needs.";
            case "42P05", "26000" -> " Behind PgBouncer, add prepareThreshold=0 to the JDBC URL.";
            case "57014", "70100" -> " It waited too long for a lock, or ran longer than the read timeout allows.";
            case UNTRANSLATABLE -> " The database's encoding lacks that character; one created with UTF8 has all.";
            default -> "";
        };
    }

    /** The first SQLException in a chain of causes. */
    public static Optional<SQLException> cause(Throwable failure) {
        return Causes.of(failure)
                .filter(SQLException.class::isInstance)
                .map(SQLException.class::cast)
                .findFirst();
    }

    /** Whether a value has a character that the database's encoding lacks. */
    public static boolean isUntranslatable(SQLException failure) {
        return UNTRANSLATABLE.equals(failure.getSQLState());
    }

    /** Whether the database has rejected a value, which the SQL standard calls a data exception. */
    public static boolean isInvalidValue(SQLException failure) {
        return String.valueOf(failure.getSQLState()).startsWith("22");
    }

    /** Whether a statement was cancelled, usually by its timeout. */
    public static boolean isCancelled(SQLException failure) {
        String state = String.valueOf(failure.getSQLState());
        return failure instanceof SQLTimeoutException || state.equals("57014") || state.equals("70100");
    }

    /** Whether the user may not read a table, or cannot see it. H2 has a state of its own for that. */
    public static boolean isDenied(SQLException failure) {
        String state = String.valueOf(failure.getSQLState());
        return state.startsWith("42") || state.equals("90096");
    }
}
