package org.eeoutbox.relay.delivery.route;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.TenantException;

/**
 * The tenants that are unavailable to this node, and since when. While a tenant cannot connect, one delivery at a time probes
 * it, and the others do not try. Thread-safe.
 */
final class TenantOutages {

    /**
     * The maximum number of outages to track. While the application's {@code Tenants} bean fails, any name that a
     * producer sends gets an entry.
     */
    private static final int MAX_TENANTS = 10_000;

    /**
     * One tenant's outage. It ends when the {@code Tenants} bean works again and, with {@code needsProbe}, the tenant
     * also gets a connection.
     */
    private record Outage(long since, TenantException reason, boolean needsProbe, AtomicLong probedAt) {}

    private final Map<String, Outage> outages = new ConcurrentHashMap<>();
    private final long probePause;
    private final LongSupplier clock;
    private final LogLimiter limiter;

    TenantOutages(Duration probePause, LongSupplier nanoClock) {
        this.probePause = probePause.toNanos();
        this.clock = nanoClock;
        this.limiter = new LogLimiter(nanoClock);
    }

    /** Notes that a tenant is unavailable, and returns the reason with the delay for its events. */
    TenantException failed(String tenant, TenantException reason, boolean needsProbe) {
        if (outages.size() >= MAX_TENANTS) {
            outages.clear();
        }
        long now = clock.getAsLong();
        Outage outage = outages.merge(
                tenant,
                new Outage(now, reason, needsProbe, new AtomicLong(now)),
                (known, next) -> new Outage(known.since(), reason, needsProbe, next.probedAt()));
        return report(tenant, outage);
    }

    private TenantException report(String tenant, Outage outage) {
        String message = String.valueOf(outage.reason().getMessage());
        ConsumerLog.TENANT_UNAVAILABLE.limited(limiter, outage.needsProbe() ? tenant : "", null, tenant, message);
        return TenantException.unavailable(
                message, outage.reason().getCause(), Duration.ofNanos(clock.getAsLong() - outage.since()));
    }

    /**
     * Ends a tenant's outage, or throws if the tenant is still unavailable. To be called after the {@code Tenants} bean
     * has accepted the tenant. May block in the probe.
     */
    void requireOver(String tenant, BooleanSupplier probe) {
        Outage outage = outages.get(tenant);
        if (outage == null) {
            return;
        }
        if (outage.needsProbe() && !(takeTurn(outage) && probe.getAsBoolean())) {
            throw report(tenant, outage);
        }
        if (outages.remove(tenant, outage)) {
            ConsumerLog.TENANT_AVAILABLE.limited(limiter, outage.needsProbe() ? tenant : "", null, tenant);
        }
    }

    private boolean takeTurn(Outage outage) {
        long last = outage.probedAt().get();
        long now = clock.getAsLong();
        return now - last >= probePause && outage.probedAt().compareAndSet(last, now);
    }

    /** Discards the outage of a tenant that has turned out to be unknown or retired. */
    void forget(String tenant) {
        outages.remove(tenant);
    }
}
