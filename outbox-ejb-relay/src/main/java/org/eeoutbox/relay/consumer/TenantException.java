package org.eeoutbox.relay.consumer;

import java.time.Duration;
import java.util.Optional;
import org.eeoutbox.OutboxException;
import org.jspecify.annotations.Nullable;

/**
 * An event's tenant is missing, unknown or unavailable, or cannot be entered. Such an event is kept, whatever {@code on-failure}
 * says.
 */
public final class TenantException extends OutboxException {

    private static final long serialVersionUID = 1L;

    private static final Duration MIN_DELAY = Duration.ofSeconds(1);
    private static final Duration MAX_DELAY = Duration.ofSeconds(30);

    private final @Nullable Duration retryAfter;

    /** The message has the cause and the fix. */
    public TenantException(String message, @Nullable Throwable cause) {
        this(message, cause, null);
    }

    private TenantException(String message, @Nullable Throwable cause, @Nullable Duration retryAfter) {
        super(message, cause);
        this.retryAfter = retryAfter;
    }

    /** For a tenant that has been unavailable for some time. A row counts no free retries, so its delay grows with that time. */
    public static TenantException unavailable(String message, @Nullable Throwable cause, Duration elapsed) {
        long delay = Math.max(MIN_DELAY.toMillis(), Math.min(MAX_DELAY.toMillis(), elapsed.toMillis() / 4));
        return new TenantException(message, cause, Duration.ofMillis(delay));
    }

    /** Present if the tenant is unavailable, which is no fault of the event. */
    public Optional<Duration> retryAfter() {
        return Optional.ofNullable(retryAfter);
    }

    /** A tenant's name for a message. It may come from any producer. */
    public static String quote(String tenant) {
        return "'" + ConsumerLog.printable(tenant) + "'";
    }
}
