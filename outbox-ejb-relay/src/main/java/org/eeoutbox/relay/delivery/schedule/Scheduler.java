package org.eeoutbox.relay.delivery.schedule;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Condition;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.eeoutbox.internal.relay.SlowCall;
import org.eeoutbox.relay.consumer.ConsumerSettings;
import org.jspecify.annotations.Nullable;

/**
 * Runs the jobs of one channel on managed threads: in order within a lane, such as an aggregate, and concurrently across lanes.
 * One more thread, the supervisor, ends the delays, starts spare threads and runs the {@link Watchdog}. Thread-safe.
 */
public final class Scheduler {

    private static final long TICK_NANOS = 100_000_000;

    /** A deferred job runs again after this time at the latest, and so notices what else has happened to its event. */
    private static final long MAX_DEFERRAL_NANOS = Duration.ofSeconds(10).toNanos();

    private final ConsumerSettings settings;
    private final Batcher batcher;
    private final JobGate gate;
    private final ChannelJobs jobs;
    private final Watchdog watchdog;
    private final Thread supervisor;

    private boolean supervisorIsIdle;

    public Scheduler(
            ConsumerSettings settings, CallThreads threads, LongSupplier nanoClock, Batcher batcher, JobGate gate) {
        this.settings = settings;
        this.batcher = batcher;
        this.gate = gate;
        this.jobs = new ChannelJobs(threads, nanoClock);
        this.watchdog = new Watchdog(jobs, settings, batcher, gate);
        this.supervisor = threads.newHelperThread(this::supervise);
    }

    /** A source whose capacity is one job for each thread. */
    public JobSource newSource() {
        return add(new JobSource(jobs, Batcher.NONE));
    }

    /** A source whose capacity is one batch for each thread. */
    public JobSource newBatchSource() {
        return add(new JobSource(jobs, batcher));
    }

    private JobSource add(JobSource source) {
        jobs.sources.add(source);
        return source;
    }

    /** Starts the threads. Until then, submitted jobs wait and the sources have no capacity. */
    public void start() {
        supervisor.start();
    }

    /** Interrupts the job's call, and lets it begin no other. */
    public void cancel(DeliveryJob job) {
        jobs.locked(() -> {
            job.cancelled = true;
            jobs.runs.stream().filter(run -> run.has(job)).forEach(run -> run.cancel(jobs.now()));
        });
    }

    public ConsumerSettings settings() {
        return settings;
    }

    /** The nanosecond clock by which jobs are delayed and timed. */
    public LongSupplier clock() {
        return jobs.clock;
    }

    /** Ends the delays that have passed, without waiting for the supervisor to wake up. */
    public void releaseDueJobs() {
        jobs.locked(() -> jobs.lanes.advance(jobs.now()));
    }

    /** The job's current call, if it is in one. */
    public Optional<SlowCall> progress(DeliveryJob job) {
        return describe(run -> run.has(job)).stream().findFirst();
    }

    /** The consumer that has taken the most time lately; empty while no thread is at work. */
    public Optional<String> busiestConsumer() {
        return jobs.read(() -> jobs.runs.isEmpty() ? Optional.empty() : jobs.times.busiest());
    }

    public int callsOnDedicatedThreads() {
        return jobs.threads.dedicated();
    }

    /** Whether the job waits until its consumer can take a call. */
    public boolean isDeferred(DeliveryJob job) {
        return jobs.read(() -> job.deferredUntil != null);
    }

    /** The calls that have outlasted {@code slow-after}. */
    public List<SlowCall> slowCalls() {
        return callsLongerThan(settings.slowAfter());
    }

    public List<SlowCall> callsLongerThan(Duration time) {
        return describe(run -> run.exceeds(time, jobs.now()));
    }

    private List<SlowCall> describe(Predicate<JobRun> which) {
        return jobs.read(() -> jobs.runs.stream()
                .filter(which)
                .flatMap(run -> run.describe(jobs.now()).stream())
                .toList());
    }

    private void serve(Executor context) {
        try {
            for (JobRun run = take(); run != null; run = take()) {
                execute(run, context);
            }
        } finally {
            jobs.locked(() -> {
                jobs.threads.end(context);
                jobs.supervisor.signal();
            });
        }
    }

    /** Waits for the next job or batch. Null if the current thread is to end. */
    private @Nullable JobRun take() {
        jobs.lock.lock();
        try {
            while (!jobs.stopped && jobs.threads.keepAliveNanos() > 0) {
                int idle = jobs.threads.wanted() - jobs.runs.size() - 1;
                DeliveryJob job = idle < 0 ? jobToPrepare() : nextJob();
                if (job != null) {
                    JobRun run = new JobRun(
                            job, JobGroup.gather(job, jobs.lanes, batcher, idle), Thread.currentThread(), jobs.now());
                    run.ahead = idle < 0;
                    job.tried = true;
                    if (job.task.isRetry()) {
                        job.source.retries.retryBegan();
                    }
                    jobs.runs.add(run);
                    if (job.task.needsSpareThread()) {
                        watchdog.replace(run);
                    }
                    if (supervisorIsIdle) {
                        jobs.supervisor.signal();
                    }
                    return run;
                }
                await(jobs.work, jobs.threads.keepAliveNanos());
            }
            jobs.threads.leave();
            jobs.work.signal();
            return null;
        } finally {
            jobs.lock.unlock();
        }
    }

    /** The next ready job that the gate admits. Refused jobs are held back, and the supervisor announces the capacity that they free. */
    private @Nullable DeliveryJob nextJob() {
        DeliveryJob job = jobs.lanes.poll();
        while (job != null && !gate.mayStart(job.task, job.source)) {
            jobs.lanes.holdBack(job);
            job.source.load.decrementAndGet();
            jobs.capacityGrew = true;
            jobs.supervisor.signal();
            job = jobs.lanes.poll();
        }
        return job;
    }

    /** The next job, if it may start ahead, beside the channel's only run. */
    private @Nullable DeliveryJob jobToPrepare() {
        JobRun only = jobs.runs.size() == 1 ? jobs.runs.iterator().next() : null;
        if (only == null || !only.allowsNext || only.replaced) {
            return null;
        }
        return jobs.lanes.pollIf(job -> !job.tried
                && job.source.lookAhead.prepares(jobs.now())
                && job.task.mayStartAheadBeside(only.job.task)
                && gate.mayStart(job.task, job.source));
    }

    /** Each run has a container context of its own, because Open Liberty keeps connections until that ends. */
    private void execute(JobRun run, Executor context) {
        JobRunner runner = new JobRunner(jobs, watchdog, run);
        try {
            Thread.interrupted();
            context.execute(runner);
        } catch (Throwable e) { // Also a checked exception that a container throws undeclared.
            watchdog.unexpected(e);
        }
        if (jobs.closed) {
            return;
        }
        jobs.locked(() -> release(run, runner.next()));
        Runnable finish = runner.next().finish();
        if (finish != null && !run.abandoned) {
            finish.run();
        }
        if (!run.replaced && run.job.source.extraCapacity() > 0) {
            // A quick run frees only its own source's capacity, and waking the others' workers would cost as much as
            // its call.
            run.job.source.announceCapacity();
        } else {
            jobs.sources.forEach(JobSource::announceCapacity);
        }
    }

    private void release(JobRun run, DeliveryJob.Next next) {
        jobs.runs.remove(run);
        jobs.passTurn();
        if (!run.putBack) {
            run.reportTo(batcher, jobs.now());
            run.reportToShares(jobs.sources, jobs.now());
            run.reportToLookAhead(next, jobs.now());
        }
        endDeferrals();
        gate.ended(run.job.task, run.replaced);
        if (run.onDedicatedThread) {
            jobs.threads.addDedicated(-1);
        }
        if (run.replaced) {
            jobs.threads.addReplaced(-1);
        } else {
            run.unload();
        }
        if (run.abandoned) {
            return;
        }
        if (next.finish() != null && jobs.threads.dedicated() > 0) {
            jobs.runs.stream()
                    .filter(other -> other.has(run.job) && other.isLeftBehind() && !other.hasCopy)
                    .forEach(other -> other.cancel(jobs.now()));
        }
        CompletionStage<?> laneFree = next.laneFree();
        if (run.group != null) {
            run.group.release(jobs.lanes);
        } else if (laneFree != null) {
            laneFree.thenRun(() -> jobs.locked(() -> jobs.lanes.finish(run.job)));
        } else if (next.finish() != null) {
            jobs.lanes.finish(run.job);
        } else if (run.putBack) {
            run.job.tried = false;
            run.job.source.lookAhead.putBack(run.job);
            jobs.lanes.putBack(run.job);
        } else if (run.deferredUntil != null) {
            run.job.source.defer(run.job, run.deferredUntil);
            jobs.lanes.delay(run.job, jobs.now() + MAX_DEFERRAL_NANOS);
            jobs.supervisor.signal();
        } else {
            jobs.lanes.delay(run.job, jobs.now() + next.retryNanos());
            jobs.supervisor.signal();
        }
    }

    /** Makes the deferred jobs ready whose wait is over, and returns whether there were any deferred ones. */
    private boolean endDeferrals() {
        for (JobSource source : jobs.sources) {
            if (source.hasDeferredJobs()) {
                jobs.lanes.advance(DeliveryJob::isDeferralOver);
                return true;
            }
        }
        return false;
    }

    private void supervise() {
        while (jobs.read(this::superviseUntilCapacityGrows)) {
            jobs.sources.forEach(JobSource::announceCapacity);
        }
    }

    /** Returns false when the scheduler has stopped. */
    private boolean superviseUntilCapacityGrows() {
        while (!jobs.stopped) {
            long now = jobs.now();
            jobs.runs.forEach(run -> watchdog.inspect(run, now));
            jobs.sources.forEach(source -> source.withdrawOverdueJobs(now));
            boolean complete = jobs.threads.fill(this::serve, watchdog::unexpected);
            boolean deferring = endDeferrals();
            long wait = jobs.lanes.advance(now);
            if (jobs.capacityGrew) {
                jobs.capacityGrew = false;
                return true;
            }
            supervisorIsIdle = jobs.runs.isEmpty() && complete && !deferring;
            await(jobs.supervisor, supervisorIsIdle ? wait : Math.min(wait, TICK_NANOS));
            supervisorIsIdle = false;
        }
        return false;
    }

    @SuppressWarnings("WaitNotInLoop") // The callers loop.
    private static void await(Condition condition, long nanos) {
        try {
            condition.awaitNanos(nanos);
        } catch (InterruptedException e) {
            // Only stop() ends these threads.
        }
    }

    /** Lets no further call begin. Running calls continue. */
    public void stop() {
        jobs.locked(() -> {
            jobs.stopped = true;
            jobs.work.signalAll();
            jobs.supervisor.signal();
        });
    }

    /** Lets running calls finish until a {@link System#nanoTime()}, and then interrupts them. */
    public void join(long deadline) {
        CallThreads.join(jobs.read(jobs.threads::all), deadline);
        jobs.locked(() -> jobs.runs.forEach(run -> run.interrupt("the application is stopping", jobs.now())));
    }

    /**
     * Lets the interrupted calls roll back until a {@link System#nanoTime()}, while the application's beans and classes still exist.
     * A thread that returns later only ends.
     */
    public void close(long deadline) {
        CallThreads.join(jobs.read(jobs.threads::all), deadline);
        jobs.closed = true;
    }
}
