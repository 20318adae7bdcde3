package org.eeoutbox.internal.connector;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * This node's ownership of one partition, until it is revoked. A connector creates and revokes it; the outbox begins no call
 * for its messages afterwards. A partition that is assigned again gets a new instance. Thread-safe.
 */
public final class Assignment {

    /** A message that belongs to a partition. */
    public interface Member {

        /**
         * Names the ownership under which the message was read.
         *
         * @return always the same
         */
        Assignment assignment();
    }

    private final BooleanSupplier lease;
    private final List<Runnable> listeners = new ArrayList<>();
    private volatile boolean revoked;
    private int running;

    /** Creates one that lasts until {@link #revoke}. */
    public Assignment() {
        this(() -> true);
    }

    /**
     * Creates one that also ends when its node may have been expelled without being told.
     *
     * @param lease asked before each call; {@code false} revokes the assignment
     */
    public Assignment(BooleanSupplier lease) {
        this.lease = lease;
    }

    /** Lets no further work begin. Running work may still ack. */
    public void revoke() {
        List<Runnable> waiting;
        synchronized (this) {
            revoked = true;
            waiting = List.copyOf(listeners);
            listeners.clear();
        }
        waiting.forEach(Runnable::run);
    }

    /**
     * Reads the state.
     *
     * @return whether it has been revoked
     */
    public boolean isRevoked() {
        return revoked;
    }

    /**
     * Adds a listener.
     *
     * @param listener runs once, without a lock; at once if the assignment is already revoked
     */
    public void onRevoked(Runnable listener) {
        synchronized (this) {
            if (!revoked) {
                listeners.add(listener);
                return;
            }
        }
        listener.run();
    }

    /**
     * Asks to work on a message.
     *
     * @return whether that is allowed; if so, {@link #end} must follow
     */
    public boolean begin() {
        if (!lease.getAsBoolean()) {
            revoke();
        }
        synchronized (this) {
            running += revoked ? 0 : 1;
            return !revoked;
        }
    }

    /** Ends the work that {@link #begin} has allowed, after passing on its ack. */
    public synchronized void end() {
        running--;
        notifyAll();
    }

    /**
     * Waits until no work is running. An interrupt ends the wait, and stays set.
     *
     * @param deadline a {@link System#nanoTime()}
     * @return whether none is running
     */
    public synchronized boolean awaitCalls(long deadline) {
        try {
            while (running > 0 && deadline - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return running == 0;
    }
}
