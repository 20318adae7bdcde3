package org.eeoutbox.jpa.jdbc;

import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;
import org.eeoutbox.internal.Causes;

/** Interprets database errors by their SQLState. */
public final class SqlErrors {

    private SqlErrors() {}

    /** The end of a sentence: the database's message and, if a privilege is missing, the fix. */
    public static String describe(SQLException e) {
        String message = String.valueOf(e.getMessage()).strip();
        return " (SQLState " + e.getSQLState() + "): " + message + (message.endsWith(".") ? "" : ".")
                + ("42501".equals(e.getSQLState()) || "42000".equals(e.getSQLState())
                        ? " If a privilege is missing: roles.sql, under META-INF/outbox/ddl in outbox-jpa's jar,"
                                + " grants what each part of the outbox needs."
                        : "");
    }

    /** The first SQLException in a chain of causes. */
    public static Optional<SQLException> cause(Throwable failure) {
        return Causes.of(failure)
                .filter(SQLException.class::isInstance)
                .map(SQLException.class::cast)
                .findFirst();
    }

    /** Whether the transaction lost a deadlock or another lock conflict, and can be rolled back and run again. */
    public static boolean isConflict(Throwable failure) {
        return cause(failure)
                .map(SQLException::getSQLState)
                .filter(Set.of("40001", "40P01")::contains)
                .isPresent();
    }
}
