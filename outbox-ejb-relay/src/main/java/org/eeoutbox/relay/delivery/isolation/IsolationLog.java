package org.eeoutbox.relay.delivery.isolation;

import java.time.Duration;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.internal.log.LogText;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.TenantException;
import org.jspecify.annotations.Nullable;

/** Logs the changes of one consumer's {@link ConsumerIsolation}. Thread-safe. */
public record IsolationLog(String channel, String consumer, LogLimiter limiter) {

    /** Returns whether it was logged. Relapses are rare by themselves, but there may be any number of tenants. */
    boolean diverted(@Nullable String tenant, String what, Duration time) {
        String cause = what + " " + LogText.of(time);
        if (tenant != null) {
            return ConsumerLog.DIVERTED.limited(limiter, consumer, null, consumer, channel, of(tenant), cause);
        }
        ConsumerLog.DIVERTED.log(null, consumer, channel, "", cause);
        return true;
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
