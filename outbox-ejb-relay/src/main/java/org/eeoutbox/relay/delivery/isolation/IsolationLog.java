package org.eeoutbox.relay.delivery.isolation;

import java.time.Duration;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.internal.log.LogText;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.TenantException;

/** Logs the changes of one consumer's {@link ConsumerIsolation}. Thread-safe. */
public record IsolationLog(String channel, String consumer, LogLimiter limiter) {

    /** Logs a diversion, and returns false if the rate limit suppressed it. Only tenants' messages are limited, since there may be many. */
    boolean diverted(String tenant, String what, long nanos) {
        String cause = what + " " + LogText.of(Duration.ofNanos(nanos));
        if (!tenant.isEmpty()) {
            return ConsumerLog.DIVERTED.limited(limiter, consumer, null, consumer, channel, of(tenant), cause);
        }
        ConsumerLog.DIVERTED.log(null, consumer, channel, "", cause);
        return true;
    }

    void recovered(String tenant) {
        ConsumerLog.NO_LONGER_DIVERTED.log(null, consumer, channel, of(tenant));
    }

    /** Logs that the breaker has opened, at most once a minute, and returns whether the message was written. */
    boolean opened(String tenant) {
        return ConsumerLog.CIRCUIT_OPEN.limited(limiter, consumer, null, consumer, channel, of(tenant));
    }

    void closed(String tenant) {
        ConsumerLog.CIRCUIT_CLOSED.log(null, consumer, channel, of(tenant));
    }

    void poolReserved(int calls) {
        ConsumerLog.POOL_RESERVED.limited(limiter, consumer, null, consumer, channel, calls);
    }

    private static String of(String tenant) {
        return tenant.isEmpty() ? "" : " for the tenant " + TenantException.quote(tenant);
    }
}
