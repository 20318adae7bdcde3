package org.eeoutbox;

import jakarta.ejb.ApplicationException;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Thrown by a typed consumer to be called again after a given time, without using up an attempt. The wait holds no thread, and
 * the later events of the aggregate wait too.
 *
 * <pre>{@code
 * if (response.statusCode() == 429) {
 *     throw new RetryAfterException("The mail provider limits our rate.", Duration.ofSeconds(30));
 * }
 * }</pre>
 *
 * <p>Every duration is valid, since it often comes from a remote service. The outbox waits for at most a day, and for at
 * least a second, or for the consumer's {@code attempts.min-delay} if that is shorter.
 *
 * <p>It is also recognised as the cause of another exception, and as the reason of a nack. It rolls the consumer's transaction
 * back. An EJB container passes it on without logging it or discarding the bean. It may be subclassed.
 */
@NullMarked
@ApplicationException(rollback = true)
public class RetryAfterException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** Never negative. */
    private final Duration delay;

    /**
     * Creates the exception without a cause.
     *
     * @param message why the event has to wait; it is logged and shown to operators
     * @param delay how long; a negative one counts as zero
     */
    public RetryAfterException(String message, Duration delay) {
        super(message);
        this.delay = notNegative(delay);
    }

    /**
     * Creates the exception with a cause.
     *
     * @param message why the event has to wait; it is logged and shown to operators
     * @param delay how long; a negative one counts as zero
     * @param cause what led to it; may be {@code null}
     */
    public RetryAfterException(String message, Duration delay, @Nullable Throwable cause) {
        super(message, cause);
        this.delay = notNegative(delay);
    }

    private static Duration notNegative(Duration delay) {
        return Objects.requireNonNull(delay, "delay").isNegative() ? Duration.ZERO : delay;
    }

    /**
     * Returns the wait that the consumer has asked for.
     *
     * @return zero or more
     */
    public final Duration delay() {
        return delay;
    }
}
