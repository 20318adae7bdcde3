package org.eeoutbox.relay.delivery.isolation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.eeoutbox.relay.delivery.isolation.PoolReserve.Room;

/**
 * Decides whether a call on one channel may begin. {@link #decide} applies "The rules" of {@code docs/isolation.md}, and each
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
        CallSubject subject = turn.subject;
        ConsumerState state = turn.consumer.state(subject.tenant());
        CallHistory history = turn.consumer.find(subject.tenant());
        if (subject.kind() == CallSubject.Kind.EVENT && state.parksEvents() && !turn.probesDirectly) {
            return Answer.PARK;
        }
        if (turn.lastAttempt && turn.consumer.isUndecided(subject.tenant())) {
            return Answer.HOLD_BACK;
        }
        if (subject.isRetry() && history != null) {
            if (state == ConsumerState.OPEN && !history.breaker.mayProbe(subject.row(), now)) {
                return Answer.CIRCUIT_OPEN;
            }
            if (now - history.retriesPausedUntil < 0) {
                return Answer.HOLD_BACK;
            }
        }
        return running.size() < limits.concurrency() ? Answer.BEGIN : besideOtherCalls(turn, now);
    }

    private Answer besideOtherCalls(ConsumerTurn turn, long now) {
        List<ConsumerTurn> own = select(running, call -> call.consumer.equals(turn.consumer));
        List<ConsumerTurn> alike = select(own, turn::isLike);
        List<ConsumerTurn> young = select(own, call -> turn.sharesHistoryWith(call) && !call.isSlow(now));
        boolean expectedSlow = alike.stream().anyMatch(call -> call.onDedicatedThread || call.isSlow(now));
        if (own.size() >= limits.mostCalls() - (expectedSlow ? limits.concurrency() : 0)
                || backsOff(turn, alike, now)) {
            return refuse(turn, /* briefly= */ false);
        }
        if (young.size() >= limits.concurrency()) {
            boolean behindRetries = young.stream().anyMatch(call -> call.onDedicatedThread && call.subject.isRetry());
            return refuse(turn, turn.subject.isCopy() || !behindRetries);
        }
        boolean probablySound = alike.isEmpty()
                || (!turn.subject.isRetry()
                        && own.stream().anyMatch(call -> call.besideQuickSuccess && turn.sharesHistoryWith(call)));
        Room room = needsPool(turn.consumer, now) && turn.subject.usesDefaultPool()
                ? pool.room(!probablySound)
                : Room.ENOUGH;
        if (room == Room.NONE && pool.isShort(!probablySound) && own.stream().anyMatch(call -> call.isSlow(now))) {
            turn.consumer.log.poolReserved(own.size());
        }
        return switch (room) {
            case ENOUGH -> Answer.BEGIN;
            case UNKNOWN -> Answer.UNKNOWN;
            case NONE -> refuse(turn, !alike.isEmpty() && !expectedSlow);
        };
    }

    /**
     * Calls may never return, so the last threads are spent ever more slowly while nothing succeeds. First calls get half of the spare
     * threads at the usual pace, since a few hanging events in a row are no outage.
     */
    private boolean backsOff(ConsumerTurn turn, List<ConsumerTurn> alike, long now) {
        List<ConsumerTurn> unanswered = select(alike, call -> !call.precedesSuccess);
        int beyond =
                unanswered.size() - limits.concurrency() - (turn.subject.isRetry() ? 0 : limits.spareThreads() / 2);
        double wait = limits.slowAfter().toNanos() * Math.pow(BACK_OFF_FACTOR, beyond);
        return limits.parks() && beyond > 0 && unanswered.stream().anyMatch(call -> now - call.startedAt < wait);
    }

    /** Other consumers' slow calls count as its own until it has succeeded beside them, since it may hang for the same reason. */
    private boolean needsPool(ConsumerIsolation consumer, long now) {
        long slowAfter = limits.slowAfter().toNanos();
        Predicate<ConsumerTurn> own = call -> call.consumer.equals(consumer);
        Predicate<ConsumerTurn> doubtful =
                call -> call.isSlow(now) && !consumer.hasSucceededSince(call.startedAt + slowAfter);
        return running.stream().anyMatch(own)
                && select(running, own.or(doubtful)).size() >= limits.concurrency();
    }

    /** Where an event waits. A brief wait is for a call that is not slow. */
    private Answer refuse(ConsumerTurn turn, boolean briefly) {
        CallSubject subject = turn.subject;
        ConsumerState state = turn.consumer.state(subject.tenant());
        CallHistory history = turn.consumer.find(subject.tenant());
        if (subject.kind() == CallSubject.Kind.EVENT && limits.diverts() && state != ConsumerState.HEALTHY) {
            boolean merelySlow = history != null && history.toleratedNanos > 0;
            if (state.parksEvents() || !(briefly || merelySlow)) {
                return Answer.PARK;
            }
        }
        if (briefly && !(subject.hasTenant() && state.parksEvents())) {
            return Answer.DEFER;
        }
        if (subject.isRetry()) {
            return Answer.HOLD_BACK;
        }
        return subject.hasTenant() ? Answer.POSTPONE : Answer.DEFER;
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
            turn.startedAt = clock.getAsLong();
            if (running.size() >= limits.concurrency()) {
                reserve(turn);
            }
            running.add(turn);
            ConsumerState state = turn.consumer.state(subject.tenant());
            if (subject.isRetry() && state == ConsumerState.OPEN) {
                turn.consumer.touch(subject.tenant()).breaker.probe(subject.row(), turn.startedAt);
            }
        }
        return answer;
    }

    /** Counts a call that is slow, or beyond the channel's concurrency, in the pool's reserve. */
    synchronized void reserve(ConsumerTurn turn) {
        if (!turn.inReserve && turn.subject.usesDefaultPool()) {
            turn.inReserve = true;
            pool.add();
        }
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
        if (running.remove(turn) && turn.inReserve) {
            pool.remove();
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
        boolean probablySound = own.stream().anyMatch(call -> call.besideQuickSuccess)
                || own.stream().allMatch(call -> call.subject.isRetry());
        boolean noConnection = pool.isShort(!probablySound) && needsPool(consumer, now);
        return noThread || (ownLost == own.size() && noConnection) ? ownLost : 0;
    }

    private static List<ConsumerTurn> select(List<ConsumerTurn> calls, Predicate<ConsumerTurn> which) {
        List<ConsumerTurn> selected = new ArrayList<>(calls);
        selected.removeIf(which.negate());
        return selected;
    }
}
