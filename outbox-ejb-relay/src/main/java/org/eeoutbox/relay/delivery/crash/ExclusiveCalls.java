package org.eeoutbox.relay.delivery.crash;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A read-write lock with which a call that is suspected of a crash runs alone on its node. Thread-safe.
 *
 * <p>Hanging calls must not stop the node, so each call holds the lock for at most a minute. After a slow exclusive call, no
 * other exclusive call begins for the same time, up to a minute.
 *
 * <p>Once other calls have begun beside an exclusive call, a crash is not counted against it.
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
         * Creates a request. The callbacks are used only if the call runs {@code alone}.
         *
         * @param acquired runs when the other calls begin to wait
         * @param expired runs when the call has held the lock for too long, before another call begins; may block
         */
        Ticket(boolean alone, Runnable acquired, Runnable expired) {
            this.alone = alone;
            this.acquired = acquired;
            this.expired = expired;
        }
    }

    private final LongSupplier clock;
    private final Map<Ticket, Long> runningSince = new HashMap<>();

    /** The call that runs alone, or that will once the running calls have ended. */
    private volatile @Nullable Ticket exclusive;

    /** When the exclusive call's time runs out, first for its wait and then for the call itself. */
    private volatile long heldUntil;

    private long exclusiveSince;
    private long sharedUntil;

    ExclusiveCalls(LongSupplier nanoClock) {
        this.clock = nanoClock;
        this.sharedUntil = nanoClock.getAsLong();
    }

    /**
     * Waits until the call may begin. Returns false if the wait is cancelled, or if an exclusive call comes too soon after a slow
     * one, since waiting would occupy a thread that other calls need. {@link #leave} must follow in every case.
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

    /** Whether no call holds the lock exclusively. First takes the lock from a call whose time has run out. */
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
