package org.eeoutbox.relay.delivery.crash;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A read-write lock for a node's calls. So that calls that hang cannot stop the node, each holds it for at most a minute, and after a slow
 * exclusive call the others get as much time again, up to a minute. Thread-safe.
 */
final class ExclusiveCalls {

    static final Duration LONGEST_HOLD = Duration.ofMinutes(1);

    private static final Duration SLOW_HOLD = Duration.ofSeconds(1);
    private static final long POLL_MILLIS = 50;

    /** One call's request for the lock. */
    static final class Ticket {
        private final boolean alone;
        private final Runnable acquired;
        private final Runnable expired;

        /**
         * The actions are only for a call that runs alone.
         *
         * @param acquired runs when the other calls begin to wait
         * @param expired runs before another call begins beside it, and may block
         */
        Ticket(boolean alone, Runnable acquired, Runnable expired) {
            this.alone = alone;
            this.acquired = acquired;
            this.expired = expired;
        }
    }

    private final LongSupplier clock;
    private final Map<Ticket, Long> runningSince = new HashMap<>();

    /** The call that runs alone, or waits for the running ones in order to. */
    private volatile @Nullable Ticket exclusive;

    /** When its wait, or else its call, will be overdue. */
    private volatile long heldUntil;

    private long exclusiveSince;
    private long sharedUntil;

    ExclusiveCalls(LongSupplier nanoClock) {
        this.clock = nanoClock;
        this.sharedUntil = nanoClock.getAsLong();
    }

    /**
     * Waits until the call may begin. Returns false if it was cancelled first, or should run alone while it is the turn of the others, which
     * need its thread. {@link #leave} must follow in every case.
     */
    synchronized boolean enter(Ticket ticket, BooleanSupplier cancelled) {
        if (!await(this::isShared, cancelled)) {
            return false;
        }
        if (ticket.alone) {
            long now = clock.getAsLong();
            if (now - sharedUntil < 0) {
                return false;
            }
            heldUntil = now + LONGEST_HOLD.toNanos();
            exclusive = ticket;
            exclusiveSince = now;
            ticket.acquired.run();
            if (!await(() -> runningSince.keySet().stream().allMatch(this::hasExpired), cancelled)) {
                return false;
            }
            heldUntil = clock.getAsLong() + LONGEST_HOLD.toNanos();
        }
        runningSince.put(ticket, clock.getAsLong());
        return true;
    }

    /** Whether {@link #enter} would wait for an exclusive call. Does not block. */
    boolean isHeld() {
        return exclusive != null && clock.getAsLong() - heldUntil < 0;
    }

    private boolean await(BooleanSupplier condition, BooleanSupplier cancelled) {
        try {
            while (!condition.getAsBoolean()) {
                if (cancelled.getAsBoolean()) {
                    return false;
                }
                wait(POLL_MILLIS);
            }
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** First takes the lock from an exclusive call that is overdue. */
    private boolean isShared() {
        Ticket holder = exclusive;
        if (holder != null && hasExpired(holder)) {
            holder.expired.run();
            leave(holder);
        }
        return exclusive == null;
    }

    private boolean hasExpired(Ticket ticket) {
        Long since = runningSince.get(ticket);
        return since != null && clock.getAsLong() - since >= LONGEST_HOLD.toNanos();
    }

    synchronized void leave(Ticket ticket) {
        runningSince.remove(ticket);
        if (ticket.equals(exclusive)) {
            exclusive = null;
            long now = clock.getAsLong();
            long held = now - exclusiveSince;
            if (held >= SLOW_HOLD.toNanos()) {
                sharedUntil = now + Math.min(held, LONGEST_HOLD.toNanos());
            }
        }
        notifyAll();
    }
}
