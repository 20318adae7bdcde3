package org.eeoutbox.relay.delivery.schedule;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.internal.relay.SlowCall;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.ConsumerSettings;
import org.eeoutbox.relay.delivery.schedule.PoolReserve.Room;
import org.jspecify.annotations.Nullable;

/**
 * Runs the jobs of one channel on managed threads: in order within a lane, and concurrently across lanes. One more thread ends
 * the delays, starts spare threads and runs the {@link Watchdog}. Thread-safe.
 */
public final class Scheduler {

    private static final long TICK_NANOS = 100_000_000;

    /** A deferred job runs again after so long at the latest, and so notices what else has happened to its event. */
    private static final long MAX_DEFERRAL_NANOS = Duration.ofSeconds(10).toNanos();

    /** A submitter of jobs. Each may keep all threads busy, and they take turns. */
    public final class Source {

        private final Batcher batching;
        private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

        /** The number of its jobs that are ready, deferred, or running and not slow. */
        private final AtomicInteger load = new AtomicInteger();

        private final AtomicInteger deferred = new AtomicInteger();

        private Source(Batcher batching) {
            this.batching = batching;
        }

        /** Adds a job behind the others of its lane. */
        public Job submit(Object lane, Job.Task task) {
            Job job = new Job(this, lane, task);
            locked(() -> lanes.add(job));
            return job;
        }

        /** Ends the wait of some of its jobs, for their delay or for the gate. The predicate runs under the lock. */
        public void retryNow(Predicate<Job.Task> which) {
            Predicate<Job> own = job -> job.source.equals(this) && which.test(job.task);
            locked(() -> {
                lanes.advance(own);
                lanes.releaseHeld(own);
            });
        }

        /** Has the gate asked again about some jobs that it has refused, also those of other sources. */
        public void askGateAgain(Predicate<Job.Task> which) {
            locked(() -> lanes.releaseHeld(job -> which.test(job.task)));
        }

        /** Whether a lane has jobs. */
        public boolean isBusy(Object lane) {
            return read(() -> lanes.has(lane));
        }

        /** Whether some of its jobs wait until their consumer can take a call. */
        public boolean hasDeferredJobs() {
            return deferred.get() > 0;
        }

        /** How many more of its jobs could start now. */
        public int capacity() {
            // The load is read first, because a call that becomes slow gives up its thread before it leaves the load.
            int busy = load.get();
            return threads.usable() * batching.size() - busy;
        }

        /** The listener is run without the lock whenever the capacity may have grown. */
        public void onCapacity(Runnable listener) {
            listeners.add(listener);
        }

        public void remove(Runnable listener) {
            listeners.remove(listener);
        }
    }

    private final ConsumerSettings settings;
    private final Batcher batcher;
    private final Gate gate;
    private final LongSupplier clock;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition work = lock.newCondition();
    private final Condition watch = lock.newCondition();
    private final Lanes lanes = new Lanes(this::onReady);
    private final List<Source> sources = new CopyOnWriteArrayList<>();
    private final Source checks = new Source(Batcher.NONE);
    private final Set<Run> runs = new HashSet<>();
    private final CallThreads threads;
    private final Watchdog watchdog;
    private final CallLimit limit;
    private final Thread supervisor;
    private final LogLimiter limiter;

    private boolean supervisorIsIdle;
    private boolean capacityGrew;
    private boolean stopped;
    private volatile boolean closed;

    public Scheduler(
            ConsumerSettings settings,
            CallThreads threads,
            PoolReserve pool,
            LongSupplier nanoClock,
            Batcher batcher,
            Gate gate) {
        this.settings = settings;
        this.threads = threads;
        this.clock = nanoClock;
        this.batcher = batcher;
        this.gate = gate;
        this.limiter = new LogLimiter(nanoClock);
        this.watchdog = new Watchdog(this, settings, threads, limiter);
        this.limit = new CallLimit(settings, threads, pool, limiter);
        this.supervisor = threads.aside(this::supervise);
    }

    /** A source whose capacity is one job for each thread. */
    public Source newSource() {
        return add(new Source(Batcher.NONE));
    }

    /** A source whose capacity is one batch for each thread. */
    public Source newBatchSource() {
        return add(new Source(batcher));
    }

    private Source add(Source source) {
        sources.add(source);
        return source;
    }

    /** Before this, jobs wait and there is no capacity. */
    public void start() {
        supervisor.start();
    }

    private void onReady(Job job) {
        if (job.deferredUntil == null) {
            job.source.load.incrementAndGet();
        } else {
            job.deferredUntil = null;
            job.source.deferred.decrementAndGet();
        }
        work.signal();
    }

    private void unload(Run run) {
        run.heads().forEach(job -> job.source.load.decrementAndGet());
    }

    /** Interrupts the job's call, and lets it begin no other. */
    public void cancel(Job job) {
        locked(() -> {
            job.cancelled = true;
            runs.stream().filter(run -> run.has(job)).forEach(run -> run.cancel(clock.getAsLong()));
        });
    }

    void watchCopy(Job job, String consumer, BooleanSupplier copyIsUnchanged) {
        locked(() -> {
            for (Run run : runs) {
                if (run.has(job) && run.isLeftBehind() && run.isCalling(consumer)) {
                    run.hasCopy = true;
                    checks.submit(
                            run,
                            new CopyCheck(
                                    () -> read(run::isLeftBehind),
                                    copyIsUnchanged,
                                    () -> locked(() -> run.cancel(clock.getAsLong()))));
                }
            }
        });
    }

    public ConsumerSettings settings() {
        return settings;
    }

    /** The clock by which it delays and times jobs. */
    public LongSupplier clock() {
        return clock;
    }

    /** Ends the delays that have passed, without waiting for the supervisor to wake up. */
    public void releaseDueJobs() {
        locked(() -> lanes.advance(clock.getAsLong()));
    }

    /** The job's current call, if it is in one. */
    public Optional<SlowCall> progress(Job job) {
        return describe(run -> run.has(job)).stream().findFirst();
    }

    /** How many calls have left the channel's threads because of their consumer's trouble. */
    public int callsApart() {
        return threads.apart();
    }

    /** Whether the job waits until its consumer can take a call. */
    public boolean isDeferred(Job job) {
        return read(() -> job.deferredUntil != null);
    }

    /** The calls that have outlasted {@code slow-after}. */
    public List<SlowCall> slowCalls() {
        return describe(run -> run.exceeds(settings.slowAfter(), clock.getAsLong()));
    }

    private List<SlowCall> describe(Predicate<Run> which) {
        return read(() -> runs.stream()
                .filter(which)
                .flatMap(run -> run.describe(clock.getAsLong()).stream())
                .toList());
    }

    private void serve(Executor context) {
        try {
            for (Run run = take(); run != null; run = take()) {
                execute(run, context);
            }
        } finally {
            locked(() -> {
                threads.end(context);
                watch.signal();
            });
        }
    }

    /** Null if this thread is to end. */
    private @Nullable Run take() {
        lock.lock();
        try {
            while (!stopped && !threads.areTooMany()) {
                Job job = nextJob();
                if (job != null) {
                    int idle = Math.max(0, threads.count() - runs.size() - 1);
                    Group group = Group.gather(job, lanes, batcher, idle);
                    job.tried = true;
                    Run run = new Run(job, group, Thread.currentThread(), clock.getAsLong());
                    runs.add(run);
                    if (job.task.needsSpareThread()) {
                        replace(run);
                    }
                    if (supervisorIsIdle || run.slow) {
                        watch.signal();
                    }
                    return run;
                }
                work.awaitUninterruptibly();
            }
            threads.leave();
            work.signal();
            return null;
        } finally {
            lock.unlock();
        }
    }

    /** Sets aside the jobs that the gate refuses. The supervisor announces the capacity that they free. */
    private @Nullable Job nextJob() {
        Job job = lanes.poll();
        while (job != null && !gate.mayStart(job.task, job.source)) {
            lanes.hold(job);
            job.source.load.decrementAndGet();
            capacityGrew = true;
            watch.signal();
            job = lanes.poll();
        }
        return job;
    }

    /** Each run has a container context of its own, because Open Liberty keeps connections until that ends. */
    private void execute(Run run, Executor context) {
        Execution execution = new Execution(this, limit, run);
        try {
            Thread.interrupted();
            context.execute(execution);
        } catch (Throwable e) { // Also a checked exception that a container throws undeclared.
            unexpected(e);
        }
        if (closed) {
            return;
        }
        locked(() -> release(run, execution.next()));
        Runnable finish = execution.next().finish();
        if (finish != null && !run.abandoned) {
            finish.run();
        }
        announceCapacity();
    }

    /** Begins a call if it may. The limit applies only to a consumer's first call in a run, so that its turn is not cut in two. */
    Watch.Admission admit(Run run, Call call, CallTerms terms) {
        return read(() -> {
            long now = clock.getAsLong();
            Watch.Admission admission = stopped ? Watch.Admission.WITHDRAWN : watchdog.admit(run, call, runs, now);
            if (admission != Watch.Admission.WITHDRAWN
                    && !run.hasCalled(call.consumer())
                    && limit.room(call.consumer(), terms, runs, now) != Room.ENOUGH) {
                return Watch.Admission.NO_ROOM;
            }
            if (admission == Watch.Admission.GRANTED) {
                run.begin(call, terms, now);
                limit.count(run, runs);
                if (run.mustMoveApart(now)) {
                    moveApart(run);
                }
            }
            return admission;
        });
    }

    Room room(Call call, CallTerms terms) {
        return read(() -> limit.room(call.consumer(), terms, runs, clock.getAsLong()));
    }

    /** Returns whether the job is still this run's. */
    boolean endCall(Run run) {
        return read(() -> {
            run.end(clock.getAsLong());
            limit.release(run);
            return !run.abandoned && !run.cancelled && !closed;
        });
    }

    private void unexpected(Throwable cause) {
        if (!closed) {
            ConsumerLog.UNEXPECTED.limited(limiter, "", cause, settings.channel());
        }
    }

    private void release(Run run, Job.Next next) {
        runs.remove(run);
        run.reportTo(batcher, clock.getAsLong());
        limit.release(run);
        gate.ended(run.job.task, run.slow);
        if (run.apart) {
            threads.addApart(-1);
        }
        if (run.slow) {
            threads.addSlow(-1);
        } else {
            unload(run);
        }
        if (run.abandoned) {
            return;
        }
        if (next.finish() != null && threads.apart() > 0) {
            runs.stream()
                    .filter(other -> other.has(run.job) && other.isLeftBehind() && !other.hasCopy)
                    .forEach(other -> other.cancel(clock.getAsLong()));
        }
        CompletionStage<?> laneFree = next.laneFree();
        if (run.group != null) {
            run.group.release(lanes);
        } else if (laneFree != null) {
            laneFree.thenRun(() -> locked(() -> lanes.finish(run.job)));
        } else if (next.finish() != null) {
            lanes.finish(run.job);
        } else if (run.deferredUntil != null) {
            run.job.deferredUntil = run.deferredUntil;
            run.job.source.load.incrementAndGet();
            run.job.source.deferred.incrementAndGet();
            lanes.delay(run.job, clock.getAsLong() + MAX_DEFERRAL_NANOS);
            watch.signal();
        } else {
            lanes.delay(run.job, clock.getAsLong() + next.retryNanos());
            watch.signal();
        }
    }

    private void announceCapacity() {
        sources.forEach(source -> source.listeners.forEach(Runnable::run));
    }

    private void supervise() {
        boolean changed = true;
        while (true) {
            lock.lock();
            try {
                if (stopped) {
                    return;
                }
                long now = clock.getAsLong();
                changed |= capacityGrew;
                capacityGrew = false;
                for (Run run : runs) {
                    changed |= watchdog.inspect(run, now);
                }
                boolean complete = threads.fill(this::serve, this::unexpected);
                boolean deferring = sources.stream().anyMatch(Source::hasDeferredJobs);
                if (deferring) {
                    lanes.advance(Job::isDeferralOver);
                }
                long wait = lanes.advance(now);
                if (!changed) {
                    supervisorIsIdle = runs.isEmpty() && complete && !deferring;
                    watch.awaitNanos(supervisorIsIdle ? wait : Math.min(wait, TICK_NANOS));
                }
            } catch (InterruptedException e) {
                // Only stop() ends this thread.
            } finally {
                supervisorIsIdle = false;
                lock.unlock();
            }
            if (changed) {
                announceCapacity();
                changed = false;
            }
        }
    }

    /** Gives a run's place to a spare thread. */
    void replace(Run run) {
        markSlow(run);
        gate.becameSlow(run.job.task);
    }

    /** Gives a run's place to a thread of its consumer's own, which leaves the spare threads to the other consumers. */
    void moveApart(Run run) {
        boolean wasSlow = run.slow;
        if (!wasSlow) {
            markSlow(run);
        }
        run.apart = true;
        callIsSlow(run);
        threads.addApart(1);
        gate.movedApart(run.job.task, wasSlow);
        capacityGrew = true;
        watch.signal();
    }

    private void markSlow(Run run) {
        run.slow = true;
        threads.addSlow(1);
        unload(run);
    }

    /** The run's current call is slow. The run may have been slow before. */
    void callIsSlow(Run run) {
        run.callIsSlow = true;
        limit.count(run, runs);
    }

    /** Hands the job of a call that hangs to another thread. */
    void runElsewhere(Run run) {
        run.abandoned = true;
        lanes.makeReady(run.job);
    }

    /**
     * The same for the jobs of a batch. They would only wait for its locks, so a new thread releases those first. While that
     * is not done, the jobs stay with the batch, and it is tried again every second.
     */
    void abort(Run run, Group group) {
        if (run.aborting) {
            return;
        }
        batcher.pause();
        BooleanSupplier releaseLocks = group.batch().abort();
        Runnable releaseJobs = () -> {
            if (runs.contains(run)) {
                run.abandoned = true;
                group.release(lanes);
            }
        };
        try {
            threads.aside(() -> {
                        boolean released = releaseLocks.getAsBoolean();
                        locked(released ? releaseJobs : () -> run.abortLater(clock.getAsLong()));
                    })
                    .start();
            run.aborting = true;
        } catch (RuntimeException | OutOfMemoryError e) {
            unexpected(e);
        }
    }

    /** No further call begins. */
    public void stop() {
        locked(() -> {
            stopped = true;
            work.signalAll();
            watch.signal();
        });
    }

    /** Lets running calls finish until a {@link System#nanoTime()}, and then interrupts them. */
    public void join(long deadline) {
        CallThreads.join(read(threads::all), deadline);
        locked(() -> runs.forEach(run -> run.interrupt("the application is stopping", clock.getAsLong())));
    }

    /**
     * Lets the interrupted calls roll back until a {@link System#nanoTime()}, while the application's beans and classes still exist.
     * A thread that returns later only ends.
     */
    public void close(long deadline) {
        CallThreads.join(read(threads::all), deadline);
        closed = true;
    }

    private <T> T read(Supplier<T> query) {
        lock.lock();
        try {
            return query.get();
        } finally {
            lock.unlock();
        }
    }

    private void locked(Runnable action) {
        lock.lock();
        try {
            action.run();
        } finally {
            lock.unlock();
        }
    }
}
