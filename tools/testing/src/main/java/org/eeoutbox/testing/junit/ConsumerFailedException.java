package org.eeoutbox.testing.junit;

import static java.util.Objects.requireNonNull;

import java.lang.reflect.Modifier;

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
                        + "\nIf the test expects that, call outbox.expectFailure(" + nameableClass(cause)
                        + ".class) first.",
                cause);
    }

    private static String nameableClass(Throwable cause) {
        Class<?> type = cause.getClass();
        while (!Modifier.isPublic(type.getModifiers())) {
            type = requireNonNull(type.getSuperclass());
        }
        return type.getSimpleName();
    }
}
