package org.eeoutbox.relay.delivery.schedule;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.eeoutbox.relay.engine.WorkerThreads;

/**
 * The threads of a {@link Scheduler}: its concurrency, a spare one for each slow call, and one for each call that runs apart. Guarded
 * by its lock.
 */
public final class CallThreads {

    private final int concurrency;
    private final int spare;
    private final WorkerThreads factory;
    private final Set<Thread> threads = new HashSet<>();

    /** A container context for each thread that may exist. They are created in advance, since that takes a thread of the application. */
    private final Deque<Executor> contexts = new ArrayDeque<>();

    private int slow;

    /** Those of the slow calls that take no spare thread. The {@link CallLimit} bounds them. */
    private volatile int apart;

    private volatile int usable;

    /**
     * Call it on a thread of the application, whose context the calls get.
     *
     * @param consumersApart how many consumers may have calls that run apart
     */
    public CallThreads(int concurrency, int spare, int consumersApart, WorkerThreads factory) {
        this.concurrency = concurrency;
        this.spare = spare;
        this.factory = factory;
        int most = concurrency + spare + consumersApart * mostCalls(/* expectedSlow= */ false);
        for (int i = 0; i < most; i++) {
            contexts.add(factory.parts());
        }
    }

    int concurrency() {
        return concurrency;
    }

    /** A consumer that has so many calls begins no other. */
    int mostCalls(boolean expectedSlow) {
        return concurrency + spare + (expectedSlow ? 0 : concurrency);
    }

    /** The threads that are not occupied by slow calls; none before the first {@link #fill}. Needs no lock. */
    int usable() {
        return usable;
    }

    int slow() {
        return slow;
    }

    void addSlow(int change) {
        slow += change;
        usable = wanted() - slow;
    }

    /** Needs no lock. */
    int apart() {
        return apart;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // Only under the lock.
    void addApart(int change) {
        apart += change;
        usable = wanted() - slow;
    }

    boolean areAllSlow() {
        return slow - apart >= concurrency + spare;
    }

    boolean areTooMany() {
        return threads.size() > wanted();
    }

    int count() {
        return threads.size();
    }

    List<Thread> all() {
        return List.copyOf(threads);
    }

    private int wanted() {
        return concurrency + apart + Math.min(slow - apart, spare);
    }

    /** Starts the missing threads, and returns whether all that are wanted exist. */
    boolean fill(Consumer<Executor> work, Consumer<Throwable> onFailure) {
        usable = wanted() - slow;
        while (threads.size() < wanted() && !contexts.isEmpty()) {
            Executor context = contexts.remove();
            try {
                Thread thread = factory.newThread(() -> work.accept(context));
                thread.start();
                threads.add(thread);
            } catch (RuntimeException | OutOfMemoryError e) {
                contexts.add(context);
                onFailure.accept(e);
                return false;
            }
        }
        return true;
    }

    /** Waits for threads to end, at most until a {@link System#nanoTime()}. Call it without the lock. */
    static void join(List<Thread> threads, long deadline) {
        try {
            for (Thread thread : threads) {
                TimeUnit.NANOSECONDS.timedJoin(thread, deadline - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Creates a thread besides those that take jobs. */
    Thread aside(Runnable work) {
        return factory.newThread(work);
    }

    /** The current thread takes no further job. */
    void leave() {
        threads.remove(Thread.currentThread());
    }

    /** The current thread ends, and another may use its context. */
    void end(Executor context) {
        leave();
        contexts.add(context);
    }
}
