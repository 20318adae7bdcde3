package org.eeoutbox.internal.host;

import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Creates unmanaged threads, and waits without throwing at an interrupt. */
public final class Threads {

    /** Blocks until something has happened. */
    public interface Wait {
        /**
         * Waits.
         *
         * @throws InterruptedException if the thread is interrupted
         */
        void run() throws InterruptedException;
    }

    private Threads() {}

    /**
     * Creates a thread that does not keep the JVM alive.
     *
     * @param name the thread's name
     * @param work what it runs
     * @return the thread, not started
     */
    public static Thread daemon(String name, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        return thread;
    }

    /**
     * Waits. An interrupt ends the wait, and stays set.
     *
     * @param wait what blocks
     */
    public static void await(Wait wait) {
        try {
            wait.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Waits for a thread to end, as {@link #await} does.
     *
     * @param thread any thread
     * @param nanos the longest wait; there is none unless it is positive
     */
    public static void join(Thread thread, long nanos) {
        await(() -> TimeUnit.NANOSECONDS.timedJoin(thread, nanos));
    }

    /**
     * Runs work on this thread with another context class loader.
     *
     * @param <T> the work's result
     * @param loader the context class loader meanwhile
     * @param work what to run
     * @return its result
     */
    public static <T> T withLoader(@Nullable ClassLoader loader, Supplier<T> work) {
        Thread thread = Thread.currentThread();
        ClassLoader previous = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            return work.get();
        } finally {
            thread.setContextClassLoader(previous);
        }
    }
}
