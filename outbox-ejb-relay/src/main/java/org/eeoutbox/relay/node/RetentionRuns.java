package org.eeoutbox.relay.node;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.eeoutbox.OutboxException;
import org.eeoutbox.internal.relay.Housekeeping;
import org.jspecify.annotations.NullMarked;

/** Lets a stopping node wait for the retention of all its stores, which calls the application's archives. Thread-safe. */
@NullMarked
final class RetentionRuns {
    /** Each run holds the read lock. */
    private final ReadWriteLock running = new ReentrantReadWriteLock();

    private final BooleanSupplier stopping;

    RetentionRuns(BooleanSupplier stopping) {
        this.stopping = stopping;
    }

    /** Does nothing once the node is stopping. A run that the stop cuts short is not reported as a failure. */
    void run(Housekeeping retention, Consumer<Housekeeping> work) {
        running.readLock().lock();
        try {
            if (!stopping.getAsBoolean()) {
                retention.stopWhen(stopping);
                work.accept(retention);
            }
        } catch (OutboxException e) {
            if (!stopping.getAsBoolean()) {
                throw e;
            }
        } finally {
            running.readLock().unlock();
        }
    }

    /** Waits until no run is left, or until a deadline of {@link System#nanoTime}. */
    void awaitEnd(long deadline) {
        try {
            if (running.writeLock().tryLock(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                running.writeLock().unlock();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
