package org.eeoutbox.relay.engine;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.internal.log.Causes;
import org.jspecify.annotations.NullMarked;

/** Describes a failure for operators. The outermost exception often says only that a commit or a handshake failed. */
@NullMarked
public final class FailureText {

    /** Half of what the store keeps of an error, which leaves room for the root cause. */
    private static final int MAX_OUTER_TEXT = 1_000;

    private FailureText() {}

    /** Explains the failure that has suppressed it. A wrapper would change the class by which applications classify that failure. */
    public static final class Hint extends Exception {
        private static final long serialVersionUID = 1L;

        public Hint(String message) {
            super(message, null, false, false);
        }
    }

    /** Names the application's code that has thrown the failure which has suppressed it. It never quotes a payload. */
    static final class Thrower extends Exception {
        private static final long serialVersionUID = 1L;

        private Thrower(String code) {
            super("thrown by " + code, null, false, false);
        }
    }

    /** Records that a failure comes from other code than the consumer, with whose name its error begins. */
    public static void blame(Throwable failure, String code) {
        // An application may throw one instance again and again.
        if (suppressedMessage(failure, Thrower.class).isEmpty()) {
            failure.addSuppressed(new Thrower(code));
        }
    }

    /** The {@link Hint} of a failure, if it has one. */
    public static Optional<String> hintOf(Throwable failure) {
        return suppressedMessage(failure, Hint.class);
    }

    private static Optional<String> suppressedMessage(Throwable failure, Class<? extends Exception> type) {
        return Stream.of(failure.getSuppressed())
                .filter(type::isInstance)
                .findFirst()
                .map(Throwable::getMessage);
    }

    /** The failure and its root cause, with their messages, and then its thrower and its hint. */
    public static String withRootCause(Throwable failure) {
        return outerAndRoot(failure)
                + Stream.concat(suppressedMessage(failure, Thrower.class).stream(), hintOf(failure).stream())
                        .map(note -> " [" + note + "]")
                        .collect(Collectors.joining());
    }

    private static String outerAndRoot(Throwable failure) {
        String outer = text(failure);
        String root = text(root(failure));
        return outer.contains(root)
                ? outer
                : outer.substring(0, Math.min(outer.length(), MAX_OUTER_TEXT)) + "; root cause: " + root;
    }

    /** Only the classes of the two: a connector's message may quote its URL, with credentials. */
    public static String classes(Throwable failure) {
        Throwable thrown = RedactedException.original(failure);
        String outer = className(thrown);
        String root = className(root(thrown));
        return outer.equals(root) ? outer : outer + ", caused by " + root;
    }

    /** The simple name of the class that was thrown, also where a parked copy's first delivery only reports that failure. */
    static String className(Throwable failure) {
        return FailureRecord.attachedTo(failure)
                .map(FailureRecord::className)
                .orElseGet(failure.getClass()::getSimpleName);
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
            String text =
                    FailureRecord.attachedTo(cause).map(FailureRecord::text).orElseGet(cause::toString);
            return Objects.requireNonNullElse(text, cause.getClass().getName());
        } catch (RuntimeException | Error e) {
            return cause.getClass().getName();
        }
    }
}
