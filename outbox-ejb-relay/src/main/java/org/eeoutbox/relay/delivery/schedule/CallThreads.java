package org.eeoutbox.relay.delivery.schedule;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.eeoutbox.internal.host.Threads;
import org.eeoutbox.internal.trace.ParentSpan;
import org.eeoutbox.relay.engine.WorkerThreads;

/**
 * The threads of a {@link Scheduler}: {@code concurrency} of them, a spare one for each slow call, and a dedicated one for each
 * call of a consumer that is expected to be slow. One more may prepare the next call. Guarded by the scheduler's lock.
 */
public final class CallThreads {

    /**
     * How long a surplus thread waits for a job before it ends. A consumer that catches up would otherwise start a thread for
     * each call.
     */
    private static final long KEEP_ALIVE_NANOS = Duration.ofSeconds(2).toNanos();

    private final int concurrency;
    private final int spare;
    private final ThreadFactory factory;

    /** Each reference changes if the server drops its thread and another takes over. */
    private final Set<AtomicReference<Thread>> threads = new HashSet<>();

    /** A container context for each thread that may exist. They are created in advance, since that takes a thread of the application. */
    private final Deque<Executor> contexts = new ArrayDeque<>();

    /** The number of runs that no longer count towards the concurrency, because they are slow or are expected to be. */
    private int replaced;

    private long replacedChangedAt;

    /** The number of runs on dedicated threads. They count as {@link #replaced}, but use no spare thread. */
    private volatile int dedicated;

    private volatile int usable;

    /** 1 once the channel has begun to prepare calls. */
    private int preparing;

    /**
     * Must be called on a thread of the application, whose context the consumers' calls get.
     *
     * @param mostDedicated how many calls may run on dedicated threads
     */
    public CallThreads(int concurrency, int spare, int mostDedicated, WorkerThreads factory) {
        this.concurrency = concurrency;
        this.spare = spare;
        this.factory = factory.retrying();
        for (int i = 0; i < shared() + mostDedicated + 1; i++) {
            Executor context = factory.parts();
            // A call has a span of its own. This covers the statements around it, such as those that park its event.
            contexts.add(work -> context.execute(() -> ParentSpan.unsampled().run(work::run)));
        }
    }

    /** The threads that the channel's consumers have in common. */
    int shared() {
        return concurrency + spare;
    }

    /** The threads that are not occupied by slow calls; none before the first {@link #fill}. Needs no lock. */
    int usable() {
        return usable;
    }

    int replaced() {
        return replaced;
    }

    void addReplaced(int change) {
        replaced += change;
        replacedChangedAt = System.nanoTime();
        usable = wanted() - replaced;
    }

    /** The number of runs on dedicated threads. Needs no lock. */
    int dedicated() {
        return dedicated;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // Only under the lock.
    void addDedicated(int change) {
        dedicated += change;
        usable = wanted() - replaced;
    }

    /** Returns whether {@link #fill} has yet to start it. */
    boolean addThreadForPreparing() {
        preparing = 1;
        return threads.size() <= wanted();
    }

    boolean areAllSlow() {
        return replaced - dedicated >= shared();
    }

    /** For how long an idle thread still waits for a job. */
    long keepAliveNanos() {
        return threads.size() > wanted() + preparing
                ? replacedChangedAt + KEEP_ALIVE_NANOS - System.nanoTime()
                : Long.MAX_VALUE;
    }

    List<Thread> all() {
        return threads.stream().map(thread -> requireNonNull(thread.get())).toList();
    }

    /** How many jobs may run at once. */
    int wanted() {
        return concurrency + dedicated + Math.min(replaced - dedicated, spare);
    }

    /** Starts the missing threads, and returns whether all that are wanted exist. */
    boolean fill(Consumer<Executor> work, Consumer<Throwable> onFailure) {
        usable = wanted() - replaced;
        while (threads.size() < wanted() + preparing && !contexts.isEmpty()) {
            Executor context = contexts.remove();
            try {
                threads.add(start(() -> work.accept(context)));
            } catch (RuntimeException | OutOfMemoryError e) {
                contexts.add(context);
                onFailure.accept(e);
                return false;
            }
        }
        return true;
    }

    private AtomicReference<Thread> start(Runnable work) {
        AtomicReference<Thread> current = new AtomicReference<>();
        Thread first = factory.newThread(() -> {
            current.set(Thread.currentThread());
            work.run();
        });
        current.set(first);
        first.start();
        return current;
    }

    /** Waits for threads to end, at most until a {@link System#nanoTime()}. Call it without the lock. */
    static void join(List<Thread> threads, long deadline) {
        threads.forEach(thread -> Threads.join(thread, deadline - System.nanoTime()));
    }

    /** Creates a thread that runs no jobs and counts towards no limit. */
    Thread newHelperThread(Runnable work) {
        return factory.newThread(work);
    }

    /** Removes the current thread from the threads that run jobs. */
    void leave() {
        threads.removeIf(thread -> Thread.currentThread().equals(thread.get()));
    }

    /** The current thread ends, and another may use its context. */
    void end(Executor context) {
        leave();
        contexts.add(context);
    }
}
