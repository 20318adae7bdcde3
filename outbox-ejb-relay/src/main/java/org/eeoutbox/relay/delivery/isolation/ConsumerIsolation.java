package org.eeoutbox.relay.delivery.isolation;

import static java.util.Objects.requireNonNullElse;
import static java.util.Objects.requireNonNullElseGet;

import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.eeoutbox.relay.consumer.IsolationSettings;
import org.eeoutbox.relay.delivery.isolation.ConsumerState.Signal;
import org.jspecify.annotations.Nullable;

/**
 * Tracks one consumer's failures and slow calls on this node, and derives its {@link ConsumerState}. Each tenant has its own
 * history. If several tenants fail and none succeeds, the outage is assumed to concern all. Guarded by the {@link CallAdmission},
 * whose lock the public methods take.
 *
 * <p>This state is held in memory, so a restart can cost a few events one attempt each. A duplicate that the inbox
 * ignores does not count as a success. A consumer that is diverted repeatedly stays diverted for longer each time.
 * During a diversion and for some time after it, calls of different consumers or tenants can overlap even with
 * {@code concurrency=1}.
 *
 * <p>Many retries that wait for the circuit breaker also delay the consumer's scheduled and republished events, until a
 * call succeeds. A tenant's backlog is postponed so that it does not delay other tenants, and resumes at about 100
 * events a second.
 *
 * <p>While the breaker is open, {@code isLastAttempt()} is false. If it was true when a call began, that call's failure
 * quarantines the event in any case.
 */
public final class ConsumerIsolation {

    private static final int MAX_TENANTS = 10_000;

    /**
     * After this time without a parked copy to deliver, a diverted consumer is called with a new event. Otherwise this node would
     * never notice a recovery while other nodes deliver all copies.
     */
    private static final long DIRECT_PROBE_NANOS = Duration.ofSeconds(30).toNanos();

    /** A call that takes less time than this is not worth a dedicated thread. */
    private static final long QUICK_NANOS = Duration.ofMillis(20).toNanos();

    /** The gap between the due times of postponed rows, which limits the rate of writes that a backlog causes. */
    private static final long SPACING_NANOS = Duration.ofMillis(10).toNanos();

    final CallAdmission admission;
    final IsolationLog log;
    private final CallLimits limits;
    private final IsolationSettings settings;

    /** The histories of the tenants with a recent failure or slow call, least recently used first. */
    private final Map<String, CallHistory> histories = new LinkedHashMap<>();

    // The first few tenants with a slowdown or a failure since the consumer's last success.
    private final Set<String> slowedTenants = new HashSet<>();
    private final Set<String> failedTenants = new HashSet<>();

    private @Nullable Long succeededAt;
    private long lastSuccessNanos;
    private @Nullable Long firstLastAttemptAt;
    private long postponedUntil;

    public ConsumerIsolation(CallAdmission admission, IsolationSettings settings, IsolationLog log) {
        this.admission = admission;
        this.limits = admission.limits;
        this.settings = limits.parks() ? settings : IsolationSettings.NONE;
        this.log = log;
        this.postponedUntil = now();
    }

    /** The current time in nanoseconds, on the clock that times calls. */
    public long now() {
        return admission.clock.getAsLong();
    }

    /** Whether a tenant's new events are parked without a call. */
    public boolean parksEvents(@Nullable String tenant) {
        synchronized (admission) {
            return state(requireNonNullElse(tenant, CallSubject.NO_TENANT)).parksEvents();
        }
    }

    /** Whether the consumer is diverted for any tenant. */
    public boolean isDiverted() {
        return hasHistory(history -> history.slowedDown || history.state(now()) == ConsumerState.DIVERTED);
    }

    /** Whether the consumer's circuit breaker is open for any tenant. */
    public boolean isCircuitOpen() {
        return hasHistory(history -> history.state(now()) == ConsumerState.OPEN);
    }

    /** The number of hanging calls that occupy all of the consumer's threads or connections; 0 if it can still be called. */
    public int stoppingCalls() {
        return admission.stoppingCalls(this);
    }

    private boolean hasHistory(Predicate<CallHistory> which) {
        synchronized (admission) {
            return histories.values().stream().anyMatch(history -> !history.isForgotten(now()) && which.test(history));
        }
    }

    ConsumerState state(String tenant) {
        CallHistory history = find(tenant);
        ConsumerState own = history == null ? ConsumerState.HEALTHY : history.state(now());
        return slowedTenants.size() > 1 ? own.after(Signal.SLOWDOWN) : own;
    }

    boolean hasSucceededSince(long time) {
        return succeededAt != null && succeededAt - time >= 0;
    }

    /** Records that a first call is due. Returns true if a diverted consumer is to be called with this event, to test for recovery. */
    boolean offer(CallSubject subject) {
        ConsumerState state = state(subject.tenant());
        if (subject.isCopy() ? state == ConsumerState.HEALTHY : !state.parksEvents()) {
            return false;
        }
        CallHistory history = touch(subject.tenant());
        long since = requireNonNullElse(history.awaitsCopySince, now());
        boolean probe = now() - since >= DIRECT_PROBE_NANOS;
        history.awaitsCopySince = probe || subject.isCopy() ? null : since;
        return probe;
    }

    /** Whether a last attempt has to wait, because the breaker may be about to open. A node may have started during the outage. */
    boolean isUndecided(String tenant) {
        if (settings.circuitBreaker() && succeededAt == null) {
            firstLastAttemptAt = requireNonNullElse(firstLastAttemptAt, now());
            if (now() - firstLastAttemptAt < OutageBreaker.EVIDENCE_NANOS) {
                return true;
            }
        }
        CallHistory history = find(tenant);
        return history != null && history.breaker.isUndecided(now());
    }

    /** How long a row waits in the database. Only a tenant's rows are postponed again and again, to make way for other tenants. */
    Duration postponement(CallSubject subject) {
        long now = now();
        long delay = touch(subject.tenant()).breaker.interval();
        if (subject.hasTenant()) {
            postponedUntil = now + Math.max(0, postponedUntil - now) + SPACING_NANOS;
            delay = Math.max(delay, postponedUntil - now);
        }
        return Duration.ofNanos(delay);
    }

    /** Whether a call that has run for {@code nanos} has outlasted the limit that diverts its consumer. */
    boolean isHanging(String tenant, long nanos) {
        CallHistory history = find(tenant);
        long usual = Math.max(limits.slowAfter().toNanos(), history == null ? 0 : history.toleratedNanos);
        return limits.diverts()
                && nanos >= settings.parkSlowerThan().map(Duration::toNanos).orElse(usual);
    }

    /**
     * Whether a call of a channel's only consumer is slow, although its last successful one was quick. Only that call's event is then
     * parked. Diverting the consumer would move the backlog of one that is merely slow from the broker into the database.
     */
    boolean isHangingAlone(long nanos) {
        long slowAfter = limits.slowAfter().toNanos();
        return !limits.diverts()
                && limits.spareThreads() > 0
                && nanos >= slowAfter
                && succeededAt != null
                && lastSuccessNanos < slowAfter;
    }

    /** Whether a call that has run for {@code nanos} would probably delay the other consumers. */
    boolean expectsSlowCall(CallSubject subject, long nanos) {
        ConsumerState state = state(subject.tenant());
        if (state == ConsumerState.HEALTHY || !limits.diverts()) {
            return false;
        }
        CallHistory history = find(subject.tenant());
        if (state == ConsumerState.WATCHED && subject.isRetry() && history != null && history.retryFailedSoon) {
            // On a dedicated thread it would have new events parked, which delays them more than the call does.
            return nanos >= 2 * CallHistory.SLOW_FAILURE_NANOS;
        }
        boolean quick = Math.max(nanos, lastSuccessNanos) < QUICK_NANOS;
        return (history != null && history.slowedDown) || (!quick && (subject.isCopy() || state.parksEvents()));
    }

    void noteSlowdown(CallSubject subject, String what, long nanos) {
        CallHistory history = touch(subject.tenant());
        if (subject.isRetry()) {
            history.signal(Signal.RETRY_SLOWDOWN);
        } else if (limits.diverts()) {
            history.noteSlowdown(now());
            add(slowedTenants, subject.tenant());
            history.loggedAsDiverted = history.loggedAsDiverted || log.diverted(subject.tenant(), what, nanos);
        }
    }

    void succeeded(CallSubject subject, long nanos) {
        String tenant = subject.tenant();
        boolean tooSlow = settings.parkSlowerThan().isPresent() && isHanging(tenant, nanos);
        boolean tolerated =
                limits.diverts() && !tooSlow && nanos >= limits.slowAfter().toNanos();
        succeededAt = now();
        lastSuccessNanos = nanos;
        slowedTenants.clear();
        failedTenants.clear();
        CallHistory history = tooSlow || tolerated ? touch(tenant) : find(tenant);
        if (history == null) {
            return;
        }
        if (history.loggedAsOpen) {
            history.loggedAsOpen = false;
            log.closed(tenant);
        }
        history.success(subject.isRetry(), now());
        if (tooSlow) {
            noteSlowdown(subject.as(CallSubject.Kind.EVENT), "a call has taken", nanos);
        }
        // Calls that have hung also succeed when their service comes back, but quick ones follow them.
        history.toleratedNanos = tolerated ? Math.max(history.toleratedNanos, 2 * nanos) : 0;
        if (history.loggedAsDiverted && !history.state(now()).parksEvents()) {
            history.loggedAsDiverted = false;
            log.recovered(tenant);
        }
    }

    /** Records a call that failed after {@code nanos}, for another reason than an outage of the outbox's database. */
    void failed(CallSubject subject, long nanos) {
        CallHistory known = find(subject.tenant());
        if (known != null && subject.isRetry()) {
            known.retryFailedSoon = nanos < CallHistory.SLOW_FAILURE_NANOS;
        }
        if (!limits.parks() || nanos < CallHistory.SLOW_FAILURE_NANOS) {
            return;
        }
        CallHistory history = touch(subject.tenant());
        history.failsSlowly = true;
        long sum = subject.isRetry() ? (history.retriedNanos += nanos) : (history.failedNanos += nanos);
        if (sum >= CallHistory.SLOWDOWN_NANOS || isHanging(subject.tenant(), nanos)) {
            noteSlowdown(subject, "a call has failed after", nanos);
            if (subject.isRetry()) {
                history.retriedNanos = 0;
                history.retriesPausedUntil =
                        now() + Math.min(sum, limits.slowAfter().toNanos());
            }
        }
    }

    /** Counts an ordinary failure for the circuit breaker, and returns whether that is open. */
    boolean countFailure(CallSubject subject, boolean usedAttempts, long nanos) {
        if (!settings.circuitBreaker()) {
            return false;
        }
        CallHistory history = touch(subject.tenant());
        add(failedTenants, subject.tenant());
        if (history.state(now()) != ConsumerState.OPEN) {
            boolean outage = history.breaker.failure(subject.aggregate().get(), usedAttempts, nanos, now());
            if (!outage && failedTenants.size() <= OutageBreaker.FEW) {
                return false;
            }
            history.signal(Signal.OUTAGE);
            history.breaker.makeProbeDue(now() + history.breaker.interval());
        }
        history.loggedAsOpen = history.loggedAsOpen || log.opened(subject.tenant());
        return true;
    }

    /** Adds a tenant to a bounded set, since the rules only ask whether more than a few tenants are affected. */
    private static void add(Set<String> tenants, String tenant) {
        if (tenants.size() <= OutageBreaker.FEW) {
            tenants.add(tenant);
        }
    }

    /** Returns how this consumer's recent calls for a tenant went, or null if there were none. Also evicts old histories, since producers can name any number of tenants. */
    @Nullable
    CallHistory find(String tenant) {
        var oldestFirst = histories.values().iterator();
        while (oldestFirst.hasNext() && (oldestFirst.next().isForgotten(now()) || histories.size() > MAX_TENANTS)) {
            oldestFirst.remove();
        }
        if (histories.isEmpty()) {
            slowedTenants.clear();
            failedTenants.clear();
        }
        CallHistory history = histories.get(tenant);
        return history == null || history.isForgotten(now()) ? null : history;
    }

    CallHistory touch(String tenant) {
        CallHistory history = requireNonNullElseGet(find(tenant), () -> new CallHistory(now()));
        history.touchedAt = now();
        histories.remove(tenant);
        histories.put(tenant, history);
        return history;
    }
}
