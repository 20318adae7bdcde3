package org.eeoutbox.relay.consumer;

import java.time.Duration;
import java.util.Optional;
import org.eeoutbox.OutboxException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when an event's tenant is missing, unknown or unavailable, or cannot be entered. Such an event is never
 * skipped or nacked, whatever {@code on-failure} says.
 */
public final class TenantException extends OutboxException {

    private static final long serialVersionUID = 1L;

    private static final Duration MIN_DELAY = Duration.ofSeconds(1);
    private static final Duration MAX_DELAY = Duration.ofSeconds(30);

    private final @Nullable Duration retryAfter;

    /** Creates a failure without a retry delay, whose message must state the cause and the fix. */
    public TenantException(String message, @Nullable Throwable cause) {
        this(message, cause, null);
    }

    private TenantException(String message, @Nullable Throwable cause, @Nullable Duration retryAfter) {
        super(message, cause);
        this.retryAfter = retryAfter;
    }

    /**
     * Creates the failure for an unavailable tenant. The retry delay grows with the outage's duration, since retries
     * that use no attempt are not counted.
     */
    public static TenantException unavailable(String message, @Nullable Throwable cause, Duration elapsed) {
        long delay = Math.max(MIN_DELAY.toMillis(), Math.min(MAX_DELAY.toMillis(), elapsed.toMillis() / 4));
        return new TenantException(message, cause, Duration.ofMillis(delay));
    }

    /**
     * Returns the delay before the next retry. Present only if the tenant is unavailable, which is no fault of the
     * event.
     */
    public Optional<Duration> retryAfter() {
        return Optional.ofNullable(retryAfter);
    }

    /** Quotes and sanitises a tenant's name for a log or error message, since the name may come from any producer. */
    public static String quote(String tenant) {
        return "'" + ConsumerLog.printable(tenant) + "'";
    }
}
