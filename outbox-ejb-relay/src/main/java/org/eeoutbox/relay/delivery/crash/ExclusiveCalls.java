package org.eeoutbox.relay.delivery.crash;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** A fair read-write lock for a node's calls, which a call holds for at most a minute, so that one that hangs cannot stop the node. Thread-safe. */
final class ExclusiveCalls {

    static final Duration LONGEST_HOLD = Duration.ofMinutes(1);

    private static final long POLL_MILLIS = 50;

    /** One call's place in the queue. */
    static final class Ticket {
        private final boolean alone;
        private final Runnable overtaken;
        private boolean running;
        private long since;

        /** {@code overtaken} runs before another call begins beside one that should be alone, and may block. */
        Ticket(boolean alone, Runnable overtaken) {
            this.alone = alone;
            this.overtaken = overtaken;
        }
    }

    private final LongSupplier clock;
    private final List<Ticket> queue = new ArrayList<>();

    ExclusiveCalls(LongSupplier nanoClock) {
        this.clock = nanoClock;
    }

    /** Waits until the call may begin, and returns false if it was cancelled first. {@link #leave} must follow in both cases. */
    synchronized boolean enter(Ticket ticket, BooleanSupplier cancelled) {
        queue.add(ticket);
        try {
            while (isBlocked(ticket)) {
                if (cancelled.getAsBoolean()) {
                    return false;
                }
                wait(POLL_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
        ticket.running = true;
        ticket.since = clock.getAsLong();
        return true;
    }

    private boolean isBlocked(Ticket ticket) {
        for (Ticket earlier : List.copyOf(queue.subList(0, queue.indexOf(ticket)))) {
            if (earlier.running && clock.getAsLong() - earlier.since >= LONGEST_HOLD.toNanos()) {
                queue.remove(earlier);
                if (earlier.alone) {
                    earlier.overtaken.run();
                }
            } else if (earlier.alone || ticket.alone) {
                return true;
            }
        }
        return false;
    }

    synchronized void leave(Ticket ticket) {
        queue.remove(ticket);
        notifyAll();
    }
}
