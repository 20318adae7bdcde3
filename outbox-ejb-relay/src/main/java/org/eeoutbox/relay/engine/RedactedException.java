package org.eeoutbox.relay.engine;

import java.sql.SQLException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a failure whose messages may quote a decrypted payload. It shows the classes, SQL states and stack traces of
 * the failure, its causes and its suppressed exceptions, up to 100 in all.
 */
@NullMarked
public final class RedactedException extends Exception {

    private static final long serialVersionUID = 1L;
    private static final int MAX_EXCEPTIONS = 100;

    private final transient @Nullable Throwable original;

    private RedactedException(Throwable original) {
        super(original.getClass().getName()
                + (original instanceof SQLException sql
                        ? (sql.getSQLState() == null ? "" : ", SQL state " + sql.getSQLState()) + ", error code "
                                + sql.getErrorCode()
                        : "")
                + " (message withheld: the event is encrypted)");
        this.original = original;
    }

    /** Copies a failure without its messages. */
    public static RedactedException of(Throwable failure) {
        return copy(failure, Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    private static RedactedException copy(Throwable failure, Set<Throwable> seen) {
        RedactedException copy = new RedactedException(failure);
        copy.setStackTrace(failure.getStackTrace());
        if (seen.add(failure)) {
            Throwable cause = failure.getCause();
            if (cause != null && seen.size() < MAX_EXCEPTIONS) {
                copy.initCause(copy(cause, seen));
            }
            for (Throwable suppressed : failure.getSuppressed()) {
                if (seen.size() < MAX_EXCEPTIONS) {
                    copy.addSuppressed(suppressed instanceof FailureText.Thrower ? suppressed : copy(suppressed, seen));
                }
            }
        }
        return copy;
    }

    /** The failure as it was thrown, for classifying it. Never log, store or send the result. */
    public static Throwable original(Throwable failure) {
        return failure instanceof RedactedException redacted && redacted.original != null ? redacted.original : failure;
    }
}
