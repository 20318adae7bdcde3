package org.eeoutbox.testing.junit;

import static java.util.Objects.requireNonNull;

import java.lang.reflect.Modifier;
import java.util.stream.Stream;
import org.eeoutbox.internal.log.Causes;
import org.eeoutbox.testing.internal.Container;

/** A consumer has thrown. The cause is its exception; further failures of the same call are suppressed exceptions. */
public final class ConsumerFailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ConsumerFailedException(String channel, String type, Throwable cause) {
        super("A consumer of channel '" + channel + "' failed on an event of type '" + type + "': " + cause, cause);
    }

    ConsumerFailedException(String consumer, String channel, String type, Throwable cause) {
        super(
                (consumer.isEmpty() ? "A consumer" : "The consumer '" + consumer + "'") + " of channel '" + channel
                        + "' failed on an event of type '" + type + "': " + cause
                        + advice(cause) + RootCause.describe(cause),
                cause);
    }

    private static String advice(Throwable cause) {
        if (Causes.of(cause).anyMatch(ConsumerFailedException::isLimitOfTheKit)) {
            return "";
        }
        return "\nIf the test expects that, call outbox.expectFailure(" + nameableClass(cause) + ".class) first.";
    }

    /** The kit's stand-ins throw the JDK's own class, which tests may assert, so only the origin identifies them. */
    private static boolean isLimitOfTheKit(Throwable failure) {
        return failure instanceof UnsupportedOperationException
                && Stream.of(failure.getStackTrace())
                        .limit(1)
                        .anyMatch(origin -> origin.getClassName().startsWith(Container.class.getPackageName()));
    }

    private static String nameableClass(Throwable cause) {
        Class<?> type = cause.getClass();
        while (!Modifier.isPublic(type.getModifiers())) {
            type = requireNonNull(type.getSuperclass());
        }
        return type.getSimpleName();
    }
}
