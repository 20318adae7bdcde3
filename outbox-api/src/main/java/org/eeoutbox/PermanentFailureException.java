package org.eeoutbox;

import jakarta.ejb.ApplicationException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Thrown by a typed consumer to say that no retry can succeed. The event's remaining attempts are left out, and the channel's
 * {@code on-failure} applies at once.
 *
 * <pre>{@code
 * if (!address.contains("@")) {
 *     throw new PermanentFailureException("The customer has no valid mail address.");
 * }
 * }</pre>
 *
 * <p>It is also recognised as the cause of another exception, and as the reason of a nack. It rolls the consumer's transaction
 * back. An EJB container passes it on without logging it or discarding the bean. It may be subclassed.
 */
@NullMarked
@ApplicationException(rollback = true)
public class PermanentFailureException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception without a cause.
     *
     * @param message what is wrong with the event; it is logged and shown to operators
     */
    public PermanentFailureException(String message) {
        super(message);
    }

    /**
     * Creates the exception with a cause.
     *
     * @param message what is wrong with the event; it is logged and shown to operators
     * @param cause what led to it; may be {@code null}
     */
    public PermanentFailureException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
