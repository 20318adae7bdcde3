package org.eeoutbox.jpa.dialect;

import java.io.IOException;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientConnectionException;
import java.util.List;
import org.eeoutbox.internal.consumer.DatabaseError;
import org.eeoutbox.internal.log.Causes;
import org.eeoutbox.internal.reflect.EventClasses;
import org.eeoutbox.jpa.jdbc.SqlErrors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Classifies the errors of any database. A consumer may use others than the outbox's, so each dialect is asked whether it knows an
 * error. The rest is classified by what the SQL standard and JDBC define.
 */
@NullMarked
public final class DatabaseErrors {

    private static final String SERIALIZATION_FAILURE = "40001";
    private static final String READ_ONLY_TRANSACTION = "25006";
    private static final String CONNECTION_CLASS = "08";
    private static final List<Dialect> DIALECTS = Dialect.all();

    private DatabaseErrors() {}

    /** Looks at one exception, and not at its causes. */
    public static DatabaseError classify(SQLException error) {
        return DIALECTS.stream()
                .flatMap(dialect -> dialect.classify(error).stream())
                .findFirst()
                .orElseGet(() -> byStandard(error));
    }

    /** Whether a transaction has failed over another one's locks or changes, so that its owner should run it again. */
    public static boolean advisesRetry(Throwable failure) {
        return SqlErrors.cause(failure)
                .filter(error ->
                        SERIALIZATION_FAILURE.equals(error.getSQLState()) || classify(error) == DatabaseError.CONFLICT)
                .isPresent();
    }

    /**
     * Whether a statement in the caller's transaction may have failed because of what the caller did before, or passed to it. Drivers
     * and pools report an ended transaction in many ways, so this excludes what is known to have another cause: other
     * transactions' locks, and missing tables or privileges.
     */
    public static boolean mayBeCausedByCaller(Throwable failure) {
        SQLException error = SqlErrors.cause(failure).orElse(null);
        return error != null
                && !advisesRetry(error)
                && !SqlErrors.isDenied(error)
                && !SqlErrors.isCancelled(error)
                && DIALECTS.stream().noneMatch(dialect -> dialect.isLockTimeout(error));
    }

    /** Whether a reachable database has ended a statement because of a lock or its duration. A network's timeout does not count. */
    public static boolean isBusy(SQLException error) {
        return (SqlErrors.isCancelled(error) || DIALECTS.stream().anyMatch(dialect -> dialect.isLockTimeout(error)))
                && classify(error) != DatabaseError.UNAVAILABLE
                && Causes.of(error).noneMatch(IOException.class::isInstance);
    }

    private static DatabaseError byStandard(SQLException error) {
        String state = String.valueOf(error.getSQLState());
        if (state.equals(SERIALIZATION_FAILURE)) {
            return DatabaseError.CONFLICT;
        }
        boolean unavailable = state.startsWith(CONNECTION_CLASS)
                || state.equals(READ_ONLY_TRANSACTION)
                || error instanceof SQLTransientConnectionException
                || error instanceof SQLNonTransientConnectionException
                || error instanceof SQLRecoverableException
                || isOfPool(error.getCause());
        return unavailable ? DatabaseError.UNAVAILABLE : DatabaseError.OTHER;
    }

    /** The pools of Payara and WildFly wrap a {@code ResourceException}, a class that other servers may lack. */
    private static boolean isOfPool(@Nullable Throwable cause) {
        return cause != null
                && EventClasses.hierarchy(cause.getClass()).stream()
                        .anyMatch(type -> type.getName().equals("jakarta.resource.ResourceException"));
    }
}
