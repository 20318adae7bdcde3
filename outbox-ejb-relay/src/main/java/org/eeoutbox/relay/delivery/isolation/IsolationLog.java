package org.eeoutbox.relay.delivery.isolation;

import java.time.Duration;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.internal.log.LogText;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.TenantException;
import org.jspecify.annotations.Nullable;

/** Logs the changes of one consumer's {@link ConsumerIsolation}. Thread-safe. */
public record IsolationLog(String channel, String consumer, LogLimiter limiter) {

    /** Returns whether it was logged, which happens once a minute at most. */
    boolean diverted(@Nullable String tenant, String what, Duration time) {
        return ConsumerLog.DIVERTED.limited(
                limiter, consumer, null, consumer, channel, of(tenant), what + " " + LogText.of(time));
    }

    void recovered(@Nullable String tenant) {
        ConsumerLog.NO_LONGER_DIVERTED.log(null, consumer, channel, of(tenant));
    }

    /** Returns whether it was logged, which happens once a minute at most. */
    boolean opened(@Nullable String tenant) {
        return ConsumerLog.CIRCUIT_OPEN.limited(limiter, consumer, null, consumer, channel, of(tenant));
    }

    void closed(@Nullable String tenant) {
        ConsumerLog.CIRCUIT_CLOSED.log(null, consumer, channel, of(tenant));
    }

    private static String of(@Nullable String tenant) {
        return tenant == null ? "" : " for the tenant " + TenantException.quote(tenant);
    }
}
