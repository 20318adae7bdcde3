package org.eeoutbox.relay.delivery.isolation;

import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.eeoutbox.relay.consumer.IsolationSettings;
import org.jspecify.annotations.Nullable;

/**
 * How one consumer's calls have been going on this node, for each tenant. Thread-safe, and no method blocks.
 *
 * <p>A consumer that hangs or fails slowly is <em>diverted</em>: its new events are parked without a call, so that the channel's other
 * consumers do not wait for it. Its parked copies are the probes. It is also a <em>suspect</em> for a while, whose copies leave the
 * channel's threads unless they return quickly. Retries that fail make it only a suspect, since its new events may be fine.
 *
 * <p>Each tenant has a history of its own. Only if several tenants are in trouble and none succeeds is that taken to apply to all.
 */
public final class ConsumerIsolation {

    /**
     * What applies to a consumer.
     *
     * @param diverts whether its channel parks, and has another consumer and spare threads
     */
    public record Config(boolean diverts, Duration slowAfter, IsolationSettings settings) {

        /** For a consumer whose calls are not judged. */
        public static final Config OFF = new Config(false, Duration.ZERO, IsolationSettings.NONE);
    }

    private static final String NO_TENANT = "";
    private static final int MAX_TENANTS = 10_000;
    private static final long MEMORY_NANOS = Duration.ofMinutes(10).toNanos();

    /** If other nodes deliver all parked copies, this one has only a new event to find out whether the consumer has recovered. */
    private static final long DIRECT_PROBE_NANOS = Duration.ofSeconds(30).toNanos();

    /** A node may start during an outage. Within this time, the events that a circuit breaker has postponed come due and show that. */
    private static final long AFTER_START_NANOS = Duration.ofSeconds(35).toNanos();

    /** Quicker calls are not worth a thread of their own. */
    private static final long QUICK_NANOS = Duration.ofMillis(20).toNanos();

    private final Config config;
    private final IsolationLog log;
    private final LongSupplier clock;

    /** Only of the tenants that have had a failure or a slow call lately. */
    private final Map<String, CallHistory> histories = new LinkedHashMap<>();

    /** Since the consumer's last success: the tenants that were diverted, and those that have failed. */
    private final Set<String> slowTenants = new HashSet<>();

    private final Set<String> failedTenants = new HashSet<>();

    /** Lets healthy traffic pass without the lock. */
    private volatile boolean blank = true;

    private volatile long suspectUntil;
    private volatile long lastSuccessNanos;
    private volatile boolean hasSucceeded;

    /** When a last attempt was first due on this node; null before that. */
    private @Nullable Long firstLastAttemptAt;

    public ConsumerIsolation(Config config, IsolationLog log, LongSupplier nanoClock) {
        this.config = config;
        this.log = log;
        this.clock = nanoClock;
        this.suspectUntil = nanoClock.getAsLong();
    }

    /** The clock by which calls are timed. */
    public long now() {
        return clock.getAsLong();
    }

    /** Whether it has been in trouble within the last ten minutes, or has been catching up since. */
    public boolean isSuspect() {
        return !blank && now() - suspectUntil < 0;
    }

    /** Whether a suspect's call that has run for so long leaves the channel's threads. It probably takes as long as the last one. */
    boolean isNotQuick(long elapsedNanos) {
        return Math.max(elapsedNanos, lastSuccessNanos) >= QUICK_NANOS;
    }

    /** Whether it is a suspect, other than one whose calls are slow and succeed. */
    synchronized boolean isInTrouble(@Nullable String tenant) {
        CallHistory history = find(tenant);
        return isSuspect() && (history == null || history.toleratedNanos == 0);
    }

    /** Whether a tenant's new events are parked without a call. */
    public boolean parksEvents(@Nullable String tenant) {
        if (blank) {
            return false;
        }
        synchronized (this) {
            CallHistory history = find(tenant);
            return (slowTenants.size() > 1 && isSuspect())
                    || (history != null && (history.diversion.isOn(now()) || history.breaker.isOpen()));
        }
    }

    /** Whether it is diverted for any tenant. */
    public synchronized boolean isDiverted() {
        return histories.values().stream().anyMatch(history -> !isOld(history) && history.diversion.isOn(now()));
    }

    /** Whether its circuit breaker is open for any tenant. */
    public synchronized boolean isCircuitOpen() {
        return histories.values().stream().anyMatch(history -> history.breaker.isOpen());
    }

    boolean isOpen(@Nullable String tenant) {
        if (blank) {
            return false;
        }
        synchronized (this) {
            CallHistory history = find(tenant);
            return history != null && history.breaker.isOpen();
        }
    }

    /** Call it for a new event while {@link #parksEvents}. Returns true for the rare one that is called all the same. */
    synchronized boolean isDirectProbe(@Nullable String tenant) {
        CallHistory history = touch(tenant);
        boolean overdue = history.awaitsCopy && now() - history.awaitsCopySince >= DIRECT_PROBE_NANOS;
        if (overdue || !history.awaitsCopy) {
            history.awaitsCopy = !overdue;
            history.awaitsCopySince = now();
        }
        return overdue;
    }

    /** A parked copy is about to be called. Returns null unless the circuit breaker is open. */
    OutageBreaker.@Nullable Answer offerCopy(@Nullable String tenant, Object aggregate, boolean retry) {
        // It stays a suspect while its backlog drains.
        if (!parksEvents(tenant) && (retry || !isSuspect())) {
            return null;
        }
        synchronized (this) {
            CallHistory history = touch(tenant);
            history.awaitsCopy = false;
            if (config.diverts()) {
                suspectUntil = now() + MEMORY_NANOS;
            }
            return history.breaker.isOpen() ? history.breaker.ask(aggregate, now()) : null;
        }
    }

    /** A copy was a duplicate. If it was a probe, the next one need not wait. */
    void repeatProbe(@Nullable String tenant) {
        if (isOpen(tenant)) {
            synchronized (this) {
                touch(tenant).breaker.makeProbeDue(now());
            }
        }
    }

    /** Whether a last attempt has to wait, because the circuit breaker may be about to open. */
    synchronized boolean isUndecided(@Nullable String tenant) {
        if (config.settings().circuitBreaker() && !hasSucceeded) {
            firstLastAttemptAt = firstLastAttemptAt == null ? now() : firstLastAttemptAt;
            if (now() - firstLastAttemptAt < AFTER_START_NANOS) {
                return true;
            }
        }
        CallHistory history = find(tenant);
        return history != null && history.breaker.isUndecided(now());
    }

    /** A tenant's call has no room. Returns for how long that has been happening. */
    synchronized Duration timeWithoutRoom(String tenant) {
        CallHistory history = touch(tenant);
        long since = history.withoutRoomSince == null ? now() : history.withoutRoomSince;
        history.withoutRoomSince = since;
        return Duration.ofNanos(now() - since);
    }

    synchronized boolean mayProbe(@Nullable String tenant) {
        CallHistory history = find(tenant);
        return history == null || !history.breaker.isOpen() || history.breaker.isProbeDue(now());
    }

    synchronized Duration postponement(@Nullable String tenant) {
        return touch(tenant).breaker.postponement(now());
    }

    /** Whether a call that begins or runs now will most likely be slow too. */
    boolean awaitsSuccess(@Nullable String tenant) {
        if (blank) {
            return false;
        }
        synchronized (this) {
            CallHistory history = find(tenant);
            return history != null && history.diversion.awaitsSuccess();
        }
    }

    synchronized boolean hasFailedSlowly(@Nullable String tenant) {
        CallHistory history = find(tenant);
        return history != null && history.diversion.awaitsSuccess() && history.diversion.hasFailedSlowly();
    }

    /** Whether a call that has run for so long counts as hanging. */
    boolean isOverdue(@Nullable String tenant, long nanos) {
        if (!config.diverts()) {
            return false;
        }
        if (config.settings().parkSlowerThan().isPresent()) {
            return nanos >= config.settings().parkSlowerThan().get().toNanos();
        }
        if (nanos < config.slowAfter().toNanos()) {
            return false;
        }
        synchronized (this) {
            CallHistory history = find(tenant);
            return history == null || nanos >= history.toleratedNanos;
        }
    }

    /** A call is still running, although it {@link #isOverdue}. */
    synchronized void hangs(@Nullable String tenant, boolean retry, long nanos) {
        trouble(tenant, retry, "a call has been running for", nanos);
    }

    private void trouble(@Nullable String tenant, boolean retry, String what, long nanos) {
        CallHistory history = touch(tenant);
        suspectUntil = now() + MEMORY_NANOS;
        if (retry) {
            return;
        }
        history.diversion.trouble(now());
        add(slowTenants, tenant);
        if (!history.loggedAsDiverted) {
            history.loggedAsDiverted = log.diverted(tenant, what, Duration.ofNanos(nanos));
        }
    }

    void succeeded(@Nullable String tenant, long nanos) {
        boolean tooSlow = config.settings().parkSlowerThan().isPresent() && isOverdue(tenant, nanos);
        boolean tolerated =
                config.diverts() && !tooSlow && nanos >= config.slowAfter().toNanos();
        if (!hasSucceeded) {
            hasSucceeded = true;
        }
        if (blank && !tooSlow && !tolerated) {
            return;
        }
        synchronized (this) {
            lastSuccessNanos = nanos;
            slowTenants.clear();
            failedTenants.clear();
            CallHistory history = tooSlow || tolerated ? touch(tenant) : find(tenant);
            if (history == null) {
                forgetOld();
                return;
            }
            if (history.loggedAsOpen) {
                history.loggedAsOpen = false;
                log.closed(tenant);
            }
            history.breaker.success(now());
            history.diversion.success();
            if (tooSlow) {
                trouble(tenant, /* retry= */ false, "a call has taken", nanos);
            } else if (!tolerated) {
                history.withoutRoomSince = null;
            }
            // Calls that have hung also succeed when their service comes back, but quick ones follow them.
            history.toleratedNanos = tolerated ? Math.max(history.toleratedNanos, 2 * nanos) : 0;
            if (history.loggedAsDiverted && !history.diversion.isOn(now())) {
                history.loggedAsDiverted = false;
                log.recovered(tenant);
            }
        }
    }

    /** A call has failed after so long, and not because of the outbox's own database. */
    void failed(@Nullable String tenant, boolean retry, long nanos) {
        if (!config.diverts() || nanos < Diversion.SLOW_FAILURE_NANOS) {
            return;
        }
        synchronized (this) {
            if (touch(tenant).diversion.addFailure(nanos) || isOverdue(tenant, nanos)) {
                trouble(tenant, retry, "a call has failed after", nanos);
            }
        }
    }

    /** Counts an ordinary failure for the circuit breaker, and returns whether that is open. A retry has used an attempt before. */
    boolean countFailure(@Nullable String tenant, Object aggregate, boolean retry, long nanos) {
        if (!config.settings().circuitBreaker()) {
            return false;
        }
        synchronized (this) {
            CallHistory history = touch(tenant);
            OutageBreaker breaker = history.breaker;
            breaker.failure(aggregate, retry, nanos, now());
            add(failedTenants, tenant);
            if (failedTenants.size() > OutageBreaker.FEW) {
                breaker.open(now());
            }
            if (breaker.isOpen() && !history.loggedAsOpen) {
                history.loggedAsOpen = log.opened(tenant);
            }
            return breaker.isOpen();
        }
    }

    /** Only whether there are more than a few matters. */
    private static void add(Set<String> tenants, @Nullable String tenant) {
        if (tenants.size() <= OutageBreaker.FEW) {
            tenants.add(key(tenant));
        }
    }

    private @Nullable CallHistory find(@Nullable String tenant) {
        CallHistory history = histories.get(key(tenant));
        return history == null || isOld(history) ? null : history;
    }

    /** Keeps the histories in the order of their use. Any producer can name a tenant, so their number is limited. */
    private CallHistory touch(@Nullable String tenant) {
        forgetOld();
        CallHistory known = histories.remove(key(tenant));
        CallHistory history = known == null || isOld(known) ? new CallHistory(now()) : known;
        history.touchedAt = now();
        histories.put(key(tenant), history);
        blank = false;
        return history;
    }

    private void forgetOld() {
        var oldestFirst = histories.values().iterator();
        while (oldestFirst.hasNext() && (isOld(oldestFirst.next()) || histories.size() > MAX_TENANTS)) {
            oldestFirst.remove();
        }
        if (histories.isEmpty()) {
            slowTenants.clear();
            failedTenants.clear();
            blank = true;
        }
    }

    /** An open circuit breaker stays, also through a long pause. */
    private boolean isOld(CallHistory history) {
        return !history.breaker.isOpen() && now() - history.touchedAt >= MEMORY_NANOS;
    }

    private static String key(@Nullable String tenant) {
        return tenant == null ? NO_TENANT : tenant;
    }
}
