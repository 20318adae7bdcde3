package org.eeoutbox.relay.delivery.schedule;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.ConsumerSettings;
import org.eeoutbox.relay.delivery.schedule.PoolReserve.Room;

/**
 * Decides whether a consumer that has slow calls may begin another. Guarded by the scheduler's lock.
 *
 * <p>A consumer may always have {@code concurrency} calls. Each further one needs room in the {@link PoolReserve}. Calls that run
 * apart are not limited by the channel's threads, so the same limits are applied to them here: {@code concurrency} calls that have not
 * reached {@code slow-after}, and {@code spare-threads} more in all.
 *
 * <p>A call that has nothing in common with the slow ones gets more room than they do, so that they cannot crowd it out. That is
 * another tenant's call, or a new event's while only parked copies are slow.
 */
final class CallLimit {

    private final ConsumerSettings settings;
    private final CallThreads threads;
    private final PoolReserve pool;
    private final LogLimiter limiter;

    CallLimit(ConsumerSettings settings, CallThreads threads, PoolReserve pool, LogLimiter limiter) {
        this.settings = settings;
        this.threads = threads;
        this.pool = pool;
        this.limiter = limiter;
    }

    Room room(String consumer, CallTerms terms, Collection<Run> runs, long now) {
        if (!isApplied(consumer, runs)) {
            return Room.ENOUGH;
        }
        List<Run> own = runs.stream().filter(run -> run.isCalling(consumer)).toList();
        List<Run> alike = own.stream()
                .filter(run -> Objects.equals(run.terms().tenant(), terms.tenant()))
                .filter(run -> terms.isSuspect() ? run.apart || run.terms().isSuspect() : !run.apart)
                .toList();
        boolean expectedSlow = alike.stream().anyMatch(run -> run.callIsSlow);
        if (own.size() >= threads.mostCalls(expectedSlow) || (terms.isSuspect() && areEnough(alike, terms, now))) {
            return Room.NONE;
        }
        if (own.size() < threads.concurrency() || !terms.usesDefaultPool()) {
            return Room.ENOUGH;
        }
        Room room = pool.room(expectedSlow);
        if (room == Room.NONE) {
            ConsumerLog.POOL_RESERVED.limited(limiter, consumer, null, consumer, settings.channel(), own.size());
        }
        return room;
    }

    /** Whether the consumer has a slow call. */
    private boolean isApplied(String consumer, Collection<Run> runs) {
        return threads.slow() > 0 && runs.stream().anyMatch(run -> run.callIsSlow && run.isCalling(consumer));
    }

    /** Calls that have timed out do not count, or nothing would ever find out that the consumer has recovered. */
    private boolean areEnough(List<Run> suspects, CallTerms terms, long now) {
        List<Run> live = suspects.stream().filter(run -> !run.isGivenUp()).toList();
        long young = live.stream()
                .filter(run -> !run.exceeds(settings.slowAfter(), now))
                .count();
        return young >= threads.concurrency() || (terms.followsSlowFailure() && live.size() > threads.concurrency());
    }

    /** A call has begun, or has become slow. */
    void count(Run run, Collection<Run> runs) {
        if (!run.inReserve
                && run.terms().usesDefaultPool()
                && run.call().filter(call -> isApplied(call.consumer(), runs)).isPresent()) {
            run.inReserve = true;
            pool.add();
        }
    }

    /** A call has ended. */
    void release(Run run) {
        if (run.inReserve) {
            run.inReserve = false;
            pool.remove();
        }
    }

    /** Call it without the lock. */
    void countConnections() {
        pool.count();
    }
}
