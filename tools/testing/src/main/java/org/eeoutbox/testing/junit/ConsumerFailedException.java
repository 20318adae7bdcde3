package org.eeoutbox.testing.junit;

/** A consumer has thrown. The cause is its exception; further failures of the same call are suppressed exceptions. */
public final class ConsumerFailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ConsumerFailedException(String channel, String type, Throwable cause) {
        super("A consumer of channel '" + channel + "' failed on an event of type '" + type + "': " + cause, cause);
    }
}
