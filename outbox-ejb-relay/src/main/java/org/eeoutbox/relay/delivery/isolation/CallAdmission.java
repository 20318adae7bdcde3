package org.eeoutbox.relay.delivery.isolation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.eeoutbox.relay.delivery.isolation.PoolReserve.Room;

/**
 * Decides whether a call on one channel may begin. {@link #decide} applies "The rules of admission" of {@code contributing/internals.md}, and each
 * check is a method that names its rule's number. Thread-safe; this object's lock also guards the channel's
 * {@link ConsumerIsolation}s.
 *
 * <p>A first call that is refused is admitted after some time, unless slow calls hold all threads or all connections that the
 * consumer may use. Calls are <em>alike</em> if they have the same consumer and tenant, and are both retries or both first calls.
 * Slow calls leave threads and connections for calls that are not like them, so that poison events and failing tenants cannot
 * stop other events.
 */
public final class CallAdmission {

    enum Answer {
        BEGIN,
        /** The event is parked without a call. */
        PARK,
        /** The event waits in memory and stays in flight, so that no backlog is read. */
        DEFER,
        /** The retry waits, and first calls go ahead of it. */
        HOLD_BACK,
        /** The event waits in the database, where it does not delay other tenants. */
        POSTPONE,
        /** The retry waits for the circuit breaker. */
        CIRCUIT_OPEN,
        /** The pool's free connections have to be counted before there is an answer. */
        UNKNOWN
    }

    private static final int BACK_OFF_FACTOR = 3;

    final CallLimits limits;
    final LongSupplier clock;
    private final PoolReserve pool;
    private final List<ConsumerTurn> running = new ArrayList<>();

    public CallAdmission(CallLimits limits, PoolReserve pool, LongSupplier nanoClock) {
        this.limits = limits;
        this.pool = pool;
        this.clock = nanoClock;
    }

    /** Lets every call begin, for a test kit that makes them one at a time. */
    public static CallAdmission unlimited(LongSupplier nanoClock) {
        var none = new CallLimits(Integer.MAX_VALUE, 0, Duration.ZERO, false, false);
        return new CallAdmission(none, new PoolReserve(wanted -> wanted, nanoClock), nanoClock);
    }

    synchronized Answer decide(ConsumerTurn turn) {
        long now = clock.getAsLong();
        ConsumerState state = turn.state();
        if (isParkedBeforeFirstCall(turn, state)) {
            return Answer.PARK;
        }
        if (lastAttemptWaits(turn)) {
            return Answer.HOLD_BACK;
        }
        if (waitsForBreaker(turn, state, now)) {
            return Answer.CIRCUIT_OPEN;
        }
        if (retriesArePaused(turn, now)) {
            return Answer.HOLD_BACK;
        }
        if (retriesHaveTheirShare(turn, now)) {
            // A retry that waits in memory keeps its claim, and with it the first calls of parked events.
            return state.parksEvents() ? Answer.HOLD_BACK : Answer.DEFER;
        }
        if (running.size() < limits.concurrency() && !needsPool(turn.consumer, now)) {
            return Answer.BEGIN; // Rules 1 and 2 refuse nothing below this number.
        }
        return decideBesideOtherCalls(turn, now);
    }

    private Answer decideBesideOtherCalls(ConsumerTurn turn, long now) {
        List<ConsumerTurn> ofConsumer = select(running, call -> call.consumer.equals(turn.consumer));
        List<ConsumerTurn> ofTenant = select(ofConsumer, turn::sharesHistoryWith);
        List<ConsumerTurn> alike = select(ofTenant, turn::isLike);
        List<ConsumerTurn> young = select(ofTenant, call -> !call.isSlow(now));
        boolean expectedSlow = alike.stream().anyMatch(call -> call.onDedicatedThread || call.isSlow(now));

        if (isOutOfThreads(ofConsumer, expectedSlow) || backsOff(turn, alike, now)) {
            return longWait(turn);
        }
        if (isAtConcurrency(young)) {
            return isBehindRetries(turn, young) ? longWait(turn) : shortWait(turn);
        }
        boolean behindQuickCalls =
                !expectedSlow && (!alike.isEmpty() || running.stream().noneMatch(call -> call.isSlow(now)));
        return switch (roomInPool(turn, ofConsumer, ofTenant, behindQuickCalls, now)) {
            case ENOUGH -> Answer.BEGIN;
            case UNKNOWN -> Answer.UNKNOWN;
            case NONE -> behindQuickCalls ? shortWait(turn) : longWait(turn);
        };
    }

    /** Rule 1: a consumer has at most {@code concurrency} calls that are younger than {@code slow-after}. */
    private boolean isAtConcurrency(List<ConsumerTurn> young) {
        return young.size() >= limits.concurrency();
    }

    /** Rule 2: slow calls may use the spare threads. A call that is not expected to be slow may use {@code concurrency} more. */
    private boolean isOutOfThreads(List<ConsumerTurn> ofConsumer, boolean expectedSlow) {
        int limit = expectedSlow ? limits.concurrency() + limits.spareThreads() : limits.mostCalls();
        return ofConsumer.size() >= limit;
    }

    /** Rule 2: while no call succeeds, further calls begin at growing intervals, since they may never return. */
    private boolean backsOff(ConsumerTurn turn, List<ConsumerTurn> alike, long now) {
        List<ConsumerTurn> sinceLastSuccess = select(alike, call -> !call.precedesSuccess);
        int withoutBackOff = limits.concurrency();
        if (!turn.subject.isRetry()) {
            withoutBackOff += limits.spareThreads() / 2; // A few hanging events in a row are no outage.
        }
        int excess = sinceLastSuccess.size() - withoutBackOff;
        if (!limits.parks() || excess <= 0) {
            return false;
        }
        double interval = limits.slowAfter().toNanos() * Math.pow(BACK_OFF_FACTOR, excess);
        return sinceLastSuccess.stream().anyMatch(call -> now - call.startedAt < interval);
    }

    /** Rule 3: while a consumer is diverted or its breaker is open, a new event is parked, and its copy gets the first call. */
    private static boolean isParkedBeforeFirstCall(ConsumerTurn turn, ConsumerState state) {
        return turn.subject.kind() == CallSubject.Kind.EVENT && state.parksEvents() && !turn.probesDirectly;
    }

    /** Rule 4: a last attempt waits while the circuit breaker may be about to open. */
    private static boolean lastAttemptWaits(ConsumerTurn turn) {
        return turn.lastAttempt && turn.consumer.isUndecided(turn.subject.tenant());
    }

    /** Rule 4: while the circuit breaker is open, only an occasional retry is tried. */
    private static boolean waitsForBreaker(ConsumerTurn turn, ConsumerState state, long now) {
        if (!turn.subject.isRetry() || state != ConsumerState.OPEN) {
            return false;
        }
        CallHistory history = turn.history();
        return history != null && !history.breaker.mayProbe(turn.subject.row(), now);
    }

    /** Rule 4: retries pause after slow failures. */
    private static boolean retriesArePaused(ConsumerTurn turn, long now) {
        CallHistory history = turn.history();
        return turn.subject.isRetry() && history != null && now - history.retriesPausedUntil < 0;
    }

    /** Rule 4: while retries fail slowly, they leave half of the calls to new events. */
    private boolean retriesHaveTheirShare(ConsumerTurn turn, long now) {
        CallHistory history = turn.subject.isRetry() ? turn.history() : null;
        if (history == null || !history.failsSlowly || limits.concurrency() == 1) {
            return false;
        }
        int retries =
                select(running, call -> call.isLike(turn) && !call.isSlow(now)).size();
        return 2 * retries >= limits.concurrency();
    }

    /** Rule 4: a new event, and with it the channel's other consumers, must not wait for slow retries that have most of the calls. */
    private boolean isBehindRetries(ConsumerTurn turn, List<ConsumerTurn> young) {
        int retries = select(young, call -> call.onDedicatedThread && call.subject.isRetry())
                .size();
        return !turn.subject.isCopy() && 2 * retries > limits.concurrency();
    }

    /** Rule 5: a further call must leave free connections for the application. Logs a lasting shortage. */
    private Room roomInPool(
            ConsumerTurn turn,
            List<ConsumerTurn> ofConsumer,
            List<ConsumerTurn> ofTenant,
            boolean behindQuickCalls,
            long now) {
        if (!turn.subject.usesDefaultPool() || !needsPool(turn.consumer, now)) {
            return Room.ENOUGH;
        }
        boolean keepWholeReserve = !isUnlikelyToHang(turn.subject.isRetry(), ofTenant);
        Room room = behindQuickCalls ? pool.roomBehindQuickCalls(keepWholeReserve) : pool.room(keepWholeReserve);
        boolean hasSlowCalls = ofConsumer.stream().anyMatch(call -> call.isSlow(now));
        if (room == Room.NONE && hasSlowCalls && pool.isShort(keepWholeReserve)) {
            turn.consumer.log.poolReserved(ofConsumer.size());
        }
        return room;
    }

    /**
     * Rule 5: a call may use half of the pool's reserve if no call like it is running. So may a first call, once a quick success
     * has shown that the running calls hang because of their own events.
     */
    private static boolean isUnlikelyToHang(boolean retry, List<ConsumerTurn> others) {
        boolean noneAlike = others.stream().noneMatch(call -> call.subject.isRetry() == retry);
        boolean serviceWorks = others.stream().anyMatch(call -> call.besideQuickSuccess);
        return noneAlike || (!retry && serviceWorks);
    }

    /**
     * Rule 5: whether a consumer's next call is beyond {@code concurrency}. Other consumers' slow calls count too, until this
     * consumer has succeeded beside them, since it may hang for the same reason. All channels share that allowance, apart from
     * each channel's first call.
     */
    private boolean needsPool(ConsumerIsolation consumer, long now) {
        long slowAfter = limits.slowAfter().toNanos();
        Predicate<ConsumerTurn> own = call -> call.consumer.equals(consumer);
        if (running.size() < limits.concurrency()) {
            return pool.calls() >= limits.concurrency() && running.stream().anyMatch(own.or(call -> !call.isSlow(now)));
        }
        Predicate<ConsumerTurn> doubtful =
                call -> call.isSlow(now) && !consumer.hasSucceededSince(call.startedAt + slowAfter);
        return running.stream().anyMatch(own)
                && select(running, own.or(doubtful)).size() >= limits.concurrency();
    }

    /** Chooses where an event waits for calls that are expected to end soon: in memory, unless its consumer's events are being parked. */
    private Answer shortWait(ConsumerTurn turn) {
        if (turn.state().parksEvents() && (mayDivert(turn) || turn.subject.hasTenant())) {
            return longWait(turn);
        }
        return Answer.DEFER;
    }

    /** Chooses whether an event behind calls that may never return is parked, waits in the database, or waits in memory. */
    private Answer longWait(ConsumerTurn turn) {
        CallSubject subject = turn.subject;
        ConsumerState state = turn.state();
        CallHistory history = turn.history();
        boolean merelySlow = history != null && history.toleratedNanos > 0;
        boolean unhealthy = state.parksEvents() || (state == ConsumerState.WATCHED && !merelySlow);
        if (unhealthy && mayDivert(turn)) {
            return Answer.PARK;
        }
        if (subject.isRetry()) {
            return Answer.HOLD_BACK;
        }
        return subject.hasTenant() ? Answer.POSTPONE : Answer.DEFER;
    }

    private boolean mayDivert(ConsumerTurn turn) {
        return limits.diverts() && turn.subject.kind() == CallSubject.Kind.EVENT;
    }

    /** Decides on a turn, and records it as running if it may begin. {@link #leave} must then follow. Blocks while the pool is counted. */
    Answer enter(ConsumerTurn turn) {
        Answer answer = tryToEnter(turn);
        if (answer != Answer.UNKNOWN) {
            return answer;
        }
        pool.count();
        return tryToEnter(turn);
    }

    private synchronized Answer tryToEnter(ConsumerTurn turn) {
        CallSubject subject = turn.subject;
        turn.probesDirectly |= !subject.isRetry() && turn.consumer.offer(subject);
        Answer answer = decide(turn);
        if (answer == Answer.BEGIN) {
            add(turn);
            ConsumerState state = turn.state();
            if (subject.isRetry() && state == ConsumerState.OPEN) {
                turn.consumer.touch(subject.tenant()).breaker.probe(subject.row(), turn.startedAt);
            }
        }
        return answer;
    }

    private void add(ConsumerTurn turn) {
        turn.startedAt = clock.getAsLong();
        if (turn.subject.usesDefaultPool()) {
            pool.add(turn);
        }
        running.add(turn);
    }

    /** Rule 5 alone decides on a call that is only prepared. The others decide {@linkplain #enterAfterWait after its wait}. */
    boolean enterAhead(ConsumerTurn turn) {
        if (pool.roomBehindQuickCalls(/* keepWholeReserve= */ true) == Room.UNKNOWN) {
            pool.count();
        }
        synchronized (this) {
            boolean admitted = !turn.state().parksEvents()
                    && pool.roomBehindQuickCalls(/* keepWholeReserve= */ true) == Room.ENOUGH;
            if (admitted) {
                add(turn);
            }
            return admitted;
        }
    }

    synchronized boolean enterAfterWait(ConsumerTurn turn) {
        running.remove(turn);
        boolean admitted = decide(turn) == Answer.BEGIN;
        turn.startedAt = clock.getAsLong();
        running.add(turn);
        return admitted;
    }

    /** Records a successful call, which ends the back-off (rule 2). A quick one also shows that the consumer's service works (rule 5). */
    synchronized void succeeded(ConsumerTurn success) {
        long now = clock.getAsLong();
        for (ConsumerTurn call : running) {
            call.precedesSuccess |= success.isLike(call);
            call.besideQuickSuccess |= success.sharesHistoryWith(call) && call.isSlow(now) && !success.isSlow(now);
        }
    }

    synchronized void leave(ConsumerTurn turn) {
        if (running.remove(turn) && turn.subject.usesDefaultPool()) {
            pool.remove(turn);
        }
    }

    /**
     * The number of a consumer's calls that will probably never return, if they leave it no thread or no connection; otherwise 0.
     * Such a call has ignored its interrupt, or has run for ten minutes.
     */
    synchronized int stoppingCalls(ConsumerIsolation consumer) {
        long now = clock.getAsLong();
        int threads = limits.concurrency() + limits.spareThreads();
        List<ConsumerTurn> lost =
                select(running, call -> call.stuck || now - call.startedAt >= CallHistory.MEMORY_NANOS);
        List<ConsumerTurn> own = select(running, call -> call.consumer.equals(consumer));
        int ownLost = select(own, lost::contains).size();
        boolean noThread = ownLost >= threads
                || select(lost, call -> !call.onDedicatedThread).size() >= threads;
        boolean keepWholeReserve = !isUnlikelyToHang(/* retry= */ false, own);
        boolean noConnection = pool.isShort(keepWholeReserve) && needsPool(consumer, now);
        return noThread || (ownLost == own.size() && noConnection) ? ownLost : 0;
    }

    private static List<ConsumerTurn> select(List<ConsumerTurn> calls, Predicate<ConsumerTurn> which) {
        List<ConsumerTurn> selected = new ArrayList<>(calls);
        selected.removeIf(which.negate());
        return selected;
    }
}
