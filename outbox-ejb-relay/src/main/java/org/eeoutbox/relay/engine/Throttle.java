package org.eeoutbox.relay.engine;

/**
 * Paces claims to a rate in events per second: each claim uses up its events' share of time. {@link RateLimit} passes a
 * configured rate, {@link AdaptiveThrottle} one that changes. Times are in nanoseconds. Not thread-safe.
 */
final class Throttle {

    private final long maxCredit;
    private boolean begun;
    private long spentUntil;

    /** Unused time counts as credit for later claims, up to a maximum. */
    Throttle(long maxCredit) {
        this.maxCredit = maxCredit;
    }

    /** Charges a claim, and returns the earliest time for the next one. */
    long spend(int events, double rate, long now) {
        long from = begun ? now + Math.max(spentUntil - now, -maxCredit) : now;
        begun = true;
        spentUntil = from + (long) (events * 1e9 / rate);
        return now + Math.max(0, spentUntil - now);
    }

    long credit(long now) {
        return begun ? Math.max(0, Math.min(now - spentUntil, maxCredit)) : 0;
    }

    void dropCredit(long now) {
        if (spentUntil - now < 0) {
            spentUntil = now;
        }
    }
}
