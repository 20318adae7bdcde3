package org.eeoutbox.relay.engine;

import java.util.concurrent.ThreadFactory;
import org.eeoutbox.internal.host.Threads;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A worker and the thread that runs it now. Thread-safe. */
@NullMarked
final class WorkerThread {

    final Worker worker;
    private volatile @Nullable Thread thread;

    /** Whether the worker has returned, although its thread may still be alive. */
    private volatile boolean returned;

    WorkerThread(Worker worker) {
        this.worker = worker;
    }

    /** Starts a thread unless one runs the worker. A thread may have died, or been ended by the server before it began. */
    synchronized void startUnlessRunning(ThreadFactory threads) {
        if (returned || !isAlive()) {
            Thread next = threads.newThread(this::run);
            thread = next;
            returned = false;
            next.start();
        }
    }

    private void run() {
        worker.run();
        returned = true;
        worker.demandThreadIfRung();
    }

    private boolean isAlive() {
        Thread now = thread;
        return now != null && now.isAlive();
    }

    void interrupt() {
        Thread now = thread;
        if (now != null) {
            now.interrupt();
        }
    }

    /** Waits for the thread to end, and returns whether it has. */
    boolean join(long millis) {
        Thread now = thread;
        if (now != null) {
            Threads.await(() -> now.join(millis));
        }
        return !isAlive();
    }
}
