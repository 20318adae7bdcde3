package org.eeoutbox.relay.delivery.schedule;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Submits jobs to a {@link Scheduler}, and tracks how many more could start. Each source may keep all threads busy, and sources
 * take turns.
 */
public final class JobSource {

    private final ChannelJobs jobs;
    private final Batcher batching;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    /** The number of this source's jobs that are ready, deferred, or running and not slow. */
    final AtomicInteger load = new AtomicInteger();

    final RetryShare retries = new RetryShare();

    final LookAhead lookAhead;

    private final AtomicInteger deferred = new AtomicInteger();

    JobSource(ChannelJobs jobs, Batcher batching) {
        this.jobs = jobs;
        this.batching = batching;
        this.lookAhead = new LookAhead(jobs.now());
    }

    /** Adds a job behind the others of its lane. */
    public DeliveryJob submit(Object lane, DeliveryJob.Task task) {
        DeliveryJob job = new DeliveryJob(this, lane, task);
        jobs.locked(() -> jobs.lanes.add(job));
        return job;
    }

    /**
     * Adds a job that has a lane to itself, and may use the {@link #extraCapacity}. If it then does not start soon, it is removed
     * and {@code onWithdrawal} runs. That happens under the scheduler's lock, so it must not block.
     */
    public DeliveryJob submit(Object lane, DeliveryJob.Task task, Runnable onWithdrawal) {
        return jobs.read(() -> {
            boolean beyondCapacity = capacity() <= 0;
            DeliveryJob job = submit(lane, task);
            if (beyondCapacity) {
                lookAhead.add(new LookAhead.Queued(job, onWithdrawal, jobs.now()));
            }
            return job;
        });
    }

    void withdrawOverdueJobs(long now) {
        lookAhead.expire(now, overdue -> {
            if (jobs.lanes.withdraw(overdue.job())) {
                load.decrementAndGet();
                overdue.onWithdrawal().run();
            }
        });
    }

    /**
     * Makes this source's postponed and held-back jobs ready if they match {@code which}. The predicate runs under the
     * scheduler's lock.
     */
    public void retryNow(Predicate<DeliveryJob.Task> which) {
        Predicate<DeliveryJob> own = job -> job.source.equals(this) && which.test(job.task);
        jobs.locked(() -> {
            jobs.lanes.advance(own);
            jobs.lanes.releaseHeldBack(own);
        });
    }

    /** Offers the held-back jobs that match {@code which} to the {@link JobGate} again, including the jobs of other sources. */
    public void askGateAgain(Predicate<DeliveryJob.Task> which) {
        jobs.locked(() -> jobs.lanes.releaseHeldBack(job -> which.test(job.task)));
    }

    /** Whether a lane has jobs. */
    public boolean isBusy(Object lane) {
        return jobs.read(() -> jobs.lanes.has(lane));
    }

    /** Whether any of this source's jobs wait until their consumer can accept a call. */
    public boolean hasDeferredJobs() {
        return deferred.get() > 0;
    }

    /** How many more jobs of this source could start now. */
    public int capacity() {
        // The load is read first, because a call that becomes slow gives up its thread before it leaves the load.
        int busy = load.get();
        return jobs.threads.usable() * batching.size() - busy;
    }

    /** How many jobs may wait beyond the {@link #capacity}, because calls are quick. A batch gathers its jobs itself. */
    public int extraCapacity() {
        return batching.size() == 1 ? lookAhead.extraJobs(jobs.now()) : 0;
    }

    /** Whether a retry should be submitted next, if there is also a first attempt. */
    public boolean wantsRetry() {
        return jobs.read(() -> retries.isRetryNext() && !jobs.lanes.hasReadyRetry(this));
    }

    /** The listener is run without the lock whenever the capacity may have grown. */
    public void onCapacity(Runnable listener) {
        listeners.add(listener);
    }

    public void remove(Runnable listener) {
        listeners.remove(listener);
    }

    void announceCapacity() {
        listeners.forEach(Runnable::run);
    }

    void defer(DeliveryJob job, BooleanSupplier until) {
        job.deferredUntil = until;
        load.incrementAndGet();
        deferred.incrementAndGet();
    }

    void ready(DeliveryJob job) {
        if (job.deferredUntil == null) {
            load.incrementAndGet();
        } else {
            job.deferredUntil = null;
            deferred.decrementAndGet();
        }
    }
}
