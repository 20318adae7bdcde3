package org.eeoutbox.relay.stores;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import org.eeoutbox.internal.host.Threads;
import org.eeoutbox.internal.trace.ParentSpan;
import org.eeoutbox.relay.RelayLog;

/** One run of something that may hang, on a thread that ends with it. Thread-safe. */
final class BackgroundTask {

    /** Has never run. */
    static final BackgroundTask NONE = new BackgroundTask(0);

    private static final Duration STOP_TIME = Duration.ofSeconds(1);

    private final long startedAt;
    private volatile List<Thread> running = List.of();

    private BackgroundTask(long startedAt) {
        this.startedAt = startedAt;
    }

    /** {@code ended} runs once the chore no longer {@linkplain #isRunning is running}. */
    static BackgroundTask start(StoreRuntime runtime, Runnable work, Runnable ended) {
        return start(runtime.threads(), runtime.now(), work, ended);
    }

    /** For work that nobody starts again if the server drops its thread. */
    static BackgroundTask startRetrying(StoreRuntime runtime, Runnable work) {
        return start(runtime.threads().retrying(), runtime.now(), work, () -> {});
    }

    private static BackgroundTask start(ThreadFactory threads, long now, Runnable work, Runnable ended) {
        BackgroundTask chore = new BackgroundTask(now);
        Thread thread = threads.newThread(() -> {
            chore.running = List.of(Thread.currentThread());
            try {
                ParentSpan.unsampled().run(work::run);
            } catch (RuntimeException | Error e) {
                RelayLog.HEARTBEAT_FAILED.log(e);
            } finally {
                chore.running = List.of();
                ended.run();
            }
        });
        chore.running = List.of(thread);
        thread.start();
        return chore;
    }

    /** A container may end a thread without running its work. */
    boolean isRunning() {
        List<Thread> thread = running;
        return !thread.isEmpty() && thread.get(0).isAlive();
    }

    boolean isYoungerThan(Duration age, long now) {
        return isRunning() && now - startedAt < age.toNanos();
    }

    boolean isOlderThan(Duration age, long now) {
        return isRunning() && now - startedAt >= age.toNanos();
    }

    /** Gives them a moment to end, and interrupts the rest. None has work that could be lost. */
    static void stop(List<BackgroundTask> chores) {
        long until = System.nanoTime() + STOP_TIME.toNanos();
        for (BackgroundTask chore : chores) {
            for (Thread thread : chore.running) {
                Threads.join(thread, until - System.nanoTime());
            }
            chore.interrupt();
        }
    }

    void interrupt() {
        running.forEach(Thread::interrupt);
    }
}
