package org.eeoutbox.relay.ejb;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.eeoutbox.relay.RelayLog;
import org.jspecify.annotations.NullMarked;

/**
 * Notices managed threads that end without running their work. GlassFish drops them while it regards their application as disabled,
 * which includes the whole start after {@code asadmin enable}. Thread-safe.
 */
@NullMarked
final class DroppedThreads {
    private static final Duration REPORT_AFTER = Duration.ofSeconds(30);

    private final ThreadFactory threads;
    private final LongSupplier nanoClock;
    private final Map<WatchedWork, Thread> notBegun = new ConcurrentHashMap<>();
    private final AtomicBoolean anyBegunSinceCheck = new AtomicBoolean();
    private boolean dropping;
    private long droppingSince;
    private volatile boolean withheld;

    DroppedThreads(ThreadFactory threads, LongSupplier nanoClock) {
        this.threads = threads;
        this.nanoClock = nanoClock;
    }

    /** With {@code retry}, {@link #check} gives the work another thread if this one is dropped. */
    Thread newThread(Runnable work, boolean retry) {
        WatchedWork watched = new WatchedWork(work, retry);
        Thread thread = threads.newThread(watched);
        notBegun.put(watched, thread);
        return thread;
    }

    /** Whether the server has dropped all new threads for half a minute, and has run none since. */
    boolean areWithheld() {
        return withheld;
    }

    /** Replaces dropped threads, and logs when the server begins or ceases to withhold them. */
    synchronized void check() {
        // The second condition excludes work that has both begun and ended since its entry was read.
        List<WatchedWork> dropped = notBegun.entrySet().stream()
                .filter(each ->
                        each.getValue().getState() == Thread.State.TERMINATED && notBegun.containsKey(each.getKey()))
                .map(Map.Entry::getKey)
                .toList();
        if (anyBegunSinceCheck.getAndSet(false)) {
            recordRun();
        } else if (!dropped.isEmpty()) {
            recordDrop();
        }
        for (WatchedWork each : dropped) {
            if (each.retry) {
                newThread(each.work, true).start();
            }
            notBegun.remove(each);
        }
    }

    private void recordRun() {
        if (withheld) {
            RelayLog.THREADS_RUN_AGAIN.log();
        }
        dropping = false;
        withheld = false;
    }

    private void recordDrop() {
        long now = nanoClock.getAsLong();
        if (!dropping) {
            dropping = true;
            droppingSince = now;
        } else if (!withheld && now - droppingSince >= REPORT_AFTER.toNanos()) {
            withheld = true;
            RelayLog.THREADS_WITHHELD.log(REPORT_AFTER);
        }
    }

    private final class WatchedWork implements Runnable {
        private final Runnable work;
        private final boolean retry;

        WatchedWork(Runnable work, boolean retry) {
            this.work = work;
            this.retry = retry;
        }

        @Override
        public void run() {
            notBegun.remove(this);
            anyBegunSinceCheck.set(true);
            work.run();
        }
    }
}
