package org.eeoutbox.testing.server.internal;

import java.util.List;
import java.util.function.Function;
import org.eeoutbox.internal.testing.ExpectedFailures;

/** A consumer's failure on an event of a type. The cause is the consumer's own exception, also for an encrypted event. */
public record ConsumerFailure(String channel, String consumer, String type, Throwable cause) {

    /** Throws the first failure, with the others as suppressed exceptions. The advice is appended to each message. */
    public static void throwIfAny(List<ConsumerFailure> failures, Function<ConsumerFailure, String> advice) {
        AssertionError first = null;
        for (ConsumerFailure failure : failures) {
            AssertionError error = new AssertionError(failure.describe() + advice.apply(failure), failure.cause);
            if (first == null) {
                first = error;
            } else {
                first.addSuppressed(error);
            }
        }
        if (first != null) {
            throw first;
        }
    }

    /** Includes the root cause, since a server wraps exceptions in classes that the test's client may be unable to load. */
    private String describe() {
        String root = ExpectedFailures.chain(cause)
                .reduce(cause, (outer, inner) -> inner)
                .toString();
        return (consumer.isEmpty() ? "A consumer" : "The consumer '" + consumer + "'") + " of channel '" + channel
                + "' failed on an event of type '" + type + "': " + cause
                + (cause.toString().contains(root) ? "" : "\nRoot cause: " + root);
    }
}
