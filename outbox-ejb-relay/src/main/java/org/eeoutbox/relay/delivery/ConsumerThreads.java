package org.eeoutbox.relay.delivery;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.eeoutbox.relay.engine.WorkerThreads;

/** A fixed pool of managed threads. Each task has a container context of its own, and must not throw. Thread-safe. */
final class ConsumerThreads implements Executor {

    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    private final List<Thread> threads = new ArrayList<>();
    private final CountDownLatch stopped = new CountDownLatch(1);

    /** Call it on a thread of the application, whose context the tasks get. */
    ConsumerThreads(WorkerThreads factory, int size) {
        for (int i = 0; i < size; i++) {
            Executor context = factory.parts();
            threads.add(factory.newThread(() -> work(context)));
        }
    }

    /** Tasks are queued until then. */
    void start() {
        threads.forEach(Thread::start);
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
    }

    /** Waits, and returns whether the pool is still running. */
    boolean pause(long nanos) {
        try {
            return !stopped.await(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            return !isStopped();
        }
    }

    boolean isStopped() {
        return stopped.getCount() == 0;
    }

    private void work(Executor context) {
        while (!isStopped()) {
            try {
                context.execute(tasks.take());
            } catch (InterruptedException e) {
                // A consumer may have left the flag set. Only stop() ends a thread.
            }
        }
    }

    /** Drops the queued tasks and wakes the idle threads. */
    void stop() {
        stopped.countDown();
        tasks.clear();
        threads.forEach(thread -> tasks.add(() -> {}));
    }

    /** Lets running tasks finish until a {@link System#nanoTime()}, and then interrupts them. */
    void join(long deadline) {
        try {
            for (Thread thread : threads) {
                TimeUnit.NANOSECONDS.timedJoin(thread, deadline - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        threads.forEach(Thread::interrupt);
    }
}
