package org.eeoutbox.relay.delivery.schedule;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.eeoutbox.relay.engine.WorkerThreads;

/** The threads of a {@link Scheduler}: its concurrency, and a spare one for each slow call. Guarded by its lock. */
public final class CallThreads {

    private final int concurrency;
    private final int spare;
    private final WorkerThreads factory;
    private final Set<Thread> threads = new HashSet<>();

    /** A container context for each thread that may exist. They are created in advance, since that takes a thread of the application. */
    private final Deque<Executor> contexts = new ArrayDeque<>();

    private int slow;
    private volatile int usable;

    /** Call it on a thread of the application, whose context the calls get. */
    public CallThreads(int concurrency, int spare, WorkerThreads factory) {
        this.concurrency = concurrency;
        this.spare = spare;
        this.factory = factory;
        for (int i = 0; i < concurrency + spare; i++) {
            contexts.add(factory.parts());
        }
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

    boolean areAllSlow() {
        return slow >= concurrency + spare;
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
        return concurrency + Math.min(slow, spare);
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
