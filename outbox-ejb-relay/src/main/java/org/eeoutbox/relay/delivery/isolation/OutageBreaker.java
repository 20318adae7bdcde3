package org.eeoutbox.relay.delivery.isolation;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * The circuit breaker of one consumer, for one tenant. It opens when more than five aggregates have failed without a success, and the
 * next success closes it. Not thread-safe.
 *
 * <p>While it is open, one probe at a time is due. A poison event fails whether or not the outage is over, so each aggregate is probed
 * only once in a round. The round ends when no other aggregate has turned up for longer than a postponed event waits.
 */
final class OutageBreaker {

    /** What becomes of an event while the breaker is open. */
    enum Answer {
        PROBE,
        /** It may be the next probe, once that is due. */
        NOT_DUE,
        /** Another aggregate has to be tried first. */
        PROBED_ALREADY
    }

    /** So many failing aggregates may still be poison events. */
    static final int FEW = 5;

    private static final int MAX_AGGREGATES = 10_000;
    private static final long MIN_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long MAX_INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();
    private static final long MAX_POSTPONEMENT_NANOS = Duration.ofSeconds(30).toNanos();

    /** For so long it waits for the next aggregate to fail, or for two calls' time if that is longer. */
    private static final long UNDECIDED_NANOS = Duration.ofSeconds(10).toNanos();

    /** For so long after a success, a retry that fails again shows only that its event is at fault. */
    private static final long WORKING_NANOS = Duration.ofSeconds(15).toNanos();

    /** The aggregates that have failed since the last success or, while it is open, in this round. */
    private final Set<Object> failed = new HashSet<>();

    private boolean open;
    private boolean hasSucceeded;
    private long succeededAt;
    private long undecidedUntil;
    private long openedAt;
    private long interval;
    private long probeAt;
    private long unprobedAt;

    boolean isOpen() {
        return open;
    }

    /** Whether it may be about to open, since further aggregates keep failing and nothing succeeds. */
    boolean isUndecided(long now) {
        return !open && !failed.isEmpty() && now - undecidedUntil < 0;
    }

    /** Notes an ordinary failure that has taken so long, which may open it. */
    void failure(Object aggregate, boolean retry, long nanos, long now) {
        boolean counts = open || !(retry && hasSucceeded && now - succeededAt < WORKING_NANOS);
        if (counts && !failed.contains(aggregate)) {
            remember(aggregate);
            undecidedUntil = now + Math.max(UNDECIDED_NANOS, 2 * nanos);
        }
        if (failed.size() > FEW) {
            open(now);
        }
    }

    void open(long now) {
        if (!open) {
            open = true;
            openedAt = now;
            unprobedAt = now;
            interval = MIN_INTERVAL_NANOS;
            probeAt = now + interval;
        }
    }

    void success(long now) {
        open = false;
        failed.clear();
        hasSucceeded = true;
        succeededAt = now;
    }

    void makeProbeDue(long now) {
        probeAt = now;
    }

    boolean isProbeDue(long now) {
        return now - probeAt >= 0;
    }

    /** Call it only while it is open. */
    Answer ask(Object aggregate, long now) {
        if (failed.contains(aggregate)) {
            if (now - unprobedAt < postponement(now).toNanos() * 3 / 2) {
                return Answer.PROBED_ALREADY;
            }
            failed.clear();
        }
        unprobedAt = now;
        if (!isProbeDue(now)) {
            return Answer.NOT_DUE;
        }
        remember(aggregate);
        interval = Math.min(MAX_INTERVAL_NANOS, 2 * interval);
        probeAt = now + interval;
        return Answer.PROBE;
    }

    /** How long an event waits in the database. It grows with the outage, so that a large backlog is not rewritten all the time. */
    Duration postponement(long now) {
        return Duration.ofNanos(Math.max(interval, Math.min(MAX_POSTPONEMENT_NANOS, (now - openedAt) / 4)));
    }

    private void remember(Object aggregate) {
        if (failed.size() == MAX_AGGREGATES) {
            failed.clear();
        }
        failed.add(aggregate);
    }
}
