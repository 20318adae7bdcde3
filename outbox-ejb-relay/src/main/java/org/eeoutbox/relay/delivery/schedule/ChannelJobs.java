package org.eeoutbox.relay.delivery.schedule;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The jobs and threads of one {@link Scheduler}, and the lock that guards them. */
final class ChannelJobs {

    final ReentrantLock lock = new ReentrantLock();

    /** Wakes a thread that runs jobs. */
    final Condition work = lock.newCondition();

    /** Wakes the supervisor. */
    final Condition supervisor = lock.newCondition();

    /** Wakes the run that is ahead. */
    final Condition turn = lock.newCondition();

    final Lanes lanes = new Lanes(job -> {
        job.source.ready(job);
        work.signal();
    });
    final List<JobSource> sources = new CopyOnWriteArrayList<>();
    final Set<JobRun> runs = new HashSet<>();
    final CallTimes times = new CallTimes();
    final CallThreads threads;
    final LongSupplier clock;

    /** Whether the supervisor has to notify the job sources of free capacity. Initially true, to announce the first threads. */
    boolean capacityGrew = true;

    boolean stopped;
    volatile boolean closed;

    ChannelJobs(CallThreads threads, LongSupplier nanoClock) {
        this.threads = threads;
        this.clock = nanoClock;
    }

    long now() {
        return clock.getAsLong();
    }

    /** Gives the channel's turn to the run that is ahead, if there is one. */
    void passTurn() {
        for (JobRun run : runs) {
            if (run.ahead) {
                run.takeTurn(now());
                turn.signal();
            }
        }
    }

    <T> T read(Supplier<T> query) {
        lock.lock();
        try {
            return query.get();
        } finally {
            lock.unlock();
        }
    }

    void locked(Runnable action) {
        read(() -> {
            action.run();
            return true;
        });
    }
}
