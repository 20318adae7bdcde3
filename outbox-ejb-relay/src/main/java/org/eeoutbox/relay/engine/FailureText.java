package org.eeoutbox.relay.engine;

import java.util.Objects;
import org.eeoutbox.internal.log.Causes;
import org.jspecify.annotations.NullMarked;

/** Describes a failure for operators. The outermost exception often says only that a commit or a handshake failed. */
@NullMarked
public final class FailureText {

    /** Half of what the store keeps of an error, which leaves room for the root cause. */
    private static final int MAX_OUTER_TEXT = 1_000;

    private FailureText() {}

    /** The failure and its root cause, with their messages. */
    public static String withRootCause(Throwable failure) {
        String outer = text(failure);
        String root = text(root(failure));
        return outer.contains(root)
                ? outer
                : outer.substring(0, Math.min(outer.length(), MAX_OUTER_TEXT)) + "; root cause: " + root;
    }

    /** Only the classes of the two: a connector's message may quote its URL, with credentials. */
    public static String classes(Throwable failure) {
        String outer = failure.getClass().getSimpleName();
        String root = root(failure).getClass().getSimpleName();
        return outer.equals(root) ? outer : outer + ", caused by " + root;
    }

    private static Throwable root(Throwable failure) {
        try {
            return Causes.of(failure).reduce(failure, (wrapper, cause) -> cause);
        } catch (RuntimeException | Error e) {
            return failure;
        }
    }

    /** An application's exception may throw from any method. */
    static String text(Throwable cause) {
        try {
            return Objects.requireNonNullElse(cause.toString(), cause.getClass().getName());
        } catch (RuntimeException | Error e) {
            return cause.getClass().getName();
        }
    }
}
