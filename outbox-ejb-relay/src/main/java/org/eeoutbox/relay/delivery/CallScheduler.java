package org.eeoutbox.relay.delivery;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.eeoutbox.internal.consumer.SharedTransaction;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.internal.relay.SlowCall;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.CallObserver;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.ConsumerSettings;
import org.eeoutbox.relay.consumer.Dispatcher.Failure;
import org.eeoutbox.relay.engine.WorkerThreads;
import org.jspecify.annotations.Nullable;

/**
 * Runs the calls of one channel's consumers on managed threads: in order within a lane, and concurrently across lanes. A
 * watchdog gives slow calls' places to spare threads, and enforces the timeout. Thread-safe.
 */
final class CallScheduler {

    private static final long TICK_NANOS = 100_000_000;
    private static final Job.Next AGAIN_SOON =
            Job.Next.retryAfter(Duration.ofSeconds(1).toNanos());

    /** A submitter of jobs. Each may keep all threads busy, and they take turns. */
    final class Source {

        private final Batches batching;
        private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

        /** Its jobs that are ready, or running and not slow. */
        private final AtomicInteger load = new AtomicInteger();

        private Source(Batches batching) {
            this.batching = batching;
        }

        Job submit(Object lane, Job.Task task) {
            Job job = new Job(this, lane, task);
            locked(() -> lanes.add(job));
            return job;
        }

        /** Ends the delay of some of its jobs. The predicate runs under the lock. */
        void retryNow(Predicate<Job.Task> which) {
            Predicate<Job> own = job -> job.source.equals(this) && which.test(job.task);
            locked(() -> {
                lanes.advance(own);
                troubled.release(own);
            });
        }

        /** Whether a lane has jobs. */
        boolean isBusy(Object lane) {
            boolean[] busy = {false};
            locked(() -> busy[0] = lanes.has(lane));
            return busy[0];
        }

        /** How many more of its jobs could start now. */
        int capacity() {
            // In this order: a call that becomes slow takes its thread away before it leaves the load.
            int busy = load.get();
            return threads.usable() * batching.size() - busy;
        }

        /** The listener is run without the lock whenever the capacity may have grown. */
        void onCapacity(Runnable listener) {
            listeners.add(listener);
        }

        void remove(Runnable listener) {
            listeners.remove(listener);
        }
    }

    private final ConsumerSettings settings;
    private final Batches batches;
    private final LongSupplier clock;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition work = lock.newCondition();
    private final Condition watch = lock.newCondition();
    private final Lanes lanes = new Lanes(this::onReady);
    private final List<Source> sources = new CopyOnWriteArrayList<>();
    private final Set<Run> runs = new HashSet<>();
    private final CallThreads threads;
    private final WorkerThreads factory;
    private final Thread watchdog;
    private final LogLimiter limiter;
    private final TroubledStores troubled;

    private boolean watchdogIsIdle;
    private boolean capacityGrew;
    private boolean stopped;

    CallScheduler(ConsumerSettings settings, int concurrency, WorkerThreads factory, LongSupplier nanoClock) {
        this(settings, concurrency, factory, nanoClock, Batches.NONE);
    }

    /** Call it on a thread of the application, whose context the calls get. */
    CallScheduler(
            ConsumerSettings settings,
            int concurrency,
            WorkerThreads factory,
            LongSupplier nanoClock,
            Batches batches) {
        this.settings = settings;
        this.batches = batches;
        this.clock = nanoClock;
        this.limiter = new LogLimiter(nanoClock);
        this.troubled = new TroubledStores(settings, lanes, runs, limiter);
        this.threads = new CallThreads(concurrency, settings.spareThreads(), factory);
        this.factory = factory;
        this.watchdog = factory.newThread(this::supervise);
    }

    Source newSource() {
        return add(new Source(Batches.NONE));
    }

    /** Has the capacity of a batch for each thread. */
    Source newBatchSource() {
        return add(new Source(batches));
    }

    private Source add(Source source) {
        sources.add(source);
        return source;
    }

    /** Until then jobs wait, and there is no capacity. */
    void start() {
        watchdog.start();
    }

    private void onReady(Job job) {
        job.source.load.incrementAndGet();
        work.signal();
    }

    /** Whether jobs wait for a store, so that its relay should submit no more. Does not block. */
    boolean holdsJobsOf(String store) {
        return troubled.holdsJobsOf(store);
    }

    private void unload(Run run) {
        run.firsts().forEach(job -> job.source.load.decrementAndGet());
    }

    /** Interrupts the job's call, and drops the job. */
    void cancel(Job job) {
        locked(() -> {
            job.cancelled = true;
            runs.stream().filter(run -> run.has(job)).forEach(run -> {
                run.cancelled = true;
                run.interrupt("its event was discarded, repaired or taken by another node", clock.getAsLong());
            });
        });
    }

    /** The job's current call, if it is in one. */
    Optional<SlowCall> progress(Job job) {
        return describe(run -> run.has(job)).stream().findFirst();
    }

    List<SlowCall> slowCalls() {
        return describe(run -> run.exceeds(settings.slowAfter(), clock.getAsLong()));
    }

    private List<SlowCall> describe(Predicate<Run> which) {
        List<SlowCall> calls = new ArrayList<>();
        locked(() -> runs.stream()
                .filter(which)
                .forEach(run -> run.describe(clock.getAsLong()).ifPresent(calls::add)));
        return calls;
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
                    JobBatch batch = JobBatch.gather(job, lanes, batches, idle);
                    job.tried = true;
                    Run run = new Run(job, batch, Thread.currentThread(), clock.getAsLong());
                    runs.add(run);
                    if (TroubledStores.isProbe(job)) {
                        replace(run);
                    }
                    if (watchdogIsIdle || run.slow) {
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

    /** Passes over the jobs that have to wait for their store. The watchdog announces the capacity that they free. */
    private @Nullable Job nextJob() {
        Job job = lanes.poll();
        while (job != null && troubled.holds(job)) {
            job.source.load.decrementAndGet();
            capacityGrew = true;
            watch.signal();
            job = lanes.poll();
        }
        return job;
    }

    /** Each run has a container context of its own, because Open Liberty keeps connections until that ends. */
    private void execute(Run run, Executor context) {
        Job.Next[] next = {AGAIN_SOON};
        try {
            Thread.interrupted();
            context.execute(() -> next[0] = runTask(run));
        } catch (Throwable e) { // Also a checked exception that a container throws undeclared.
            unexpected(e);
        }
        locked(() -> release(run, next[0]));
        Runnable finish = next[0].finish();
        if (finish != null && !run.abandoned) {
            finish.run();
        }
        announceCapacity();
    }

    /** Catches within the container's context, since WildFly wraps whatever leaves that. */
    private Job.Next runTask(Run run) {
        try {
            return run.task().run(call -> begin(run, call));
        } catch (Run.Abandoned e) {
            return Job.Next.finish(() -> {});
        } catch (Run.Postponed e) {
            return AGAIN_SOON;
        }
    }

    private CallObserver.Ending begin(Run run, Call call) {
        locked(() -> {
            long now = clock.getAsLong();
            if (run.cancelled || run.job.cancelled || stopped || run.isOverdue(settings.slowAfter(), now)) {
                throw new Run.Abandoned();
            }
            if (threads.slow() > 0) {
                runs.stream().filter(other -> other.isStuckIn(call)).forEach(other -> {
                    if (other.batch != null && !hasTimedOut(other, now)) {
                        throw new Run.Postponed();
                    }
                    throw stuck(call);
                });
            }
            run.begin(call, now);
        });
        return failure -> {
            locked(() -> run.end(clock.getAsLong()));
            Thread.interrupted();
            if (run.abandoned || run.cancelled) {
                throw new Run.Abandoned();
            }
        };
    }

    private boolean hasTimedOut(Run run, long now) {
        return settings.timeout().filter(limit -> run.hasTimedOut(limit, now)).isPresent();
    }

    private void unexpected(Throwable cause) {
        ConsumerLog.UNEXPECTED.limited(limiter, "", cause, settings.channel());
    }

    private CallTimeoutException stuck(Call call) {
        return new CallTimeoutException("The call of " + call.method() + " has exceeded '" + settings.key("timeout")
                + "', and has ignored the interrupt. Give its client a read timeout.");
    }

    private void release(Run run, Job.Next next) {
        runs.remove(run);
        run.reportTo(batches, clock.getAsLong());
        if (troubled.ended(run, clock.getAsLong())) {
            watch.signal();
        }
        if (run.slow) {
            threads.addSlow(-1);
        } else {
            unload(run);
        }
        if (run.abandoned) {
            return;
        }
        CompletionStage<?> laneFree = next.laneFree();
        if (run.batch != null) {
            run.batch.release(lanes);
        } else if (laneFree != null) {
            laneFree.thenRun(() -> locked(() -> lanes.finish(run.job)));
        } else if (next.finish() != null) {
            lanes.finish(run.job);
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
                    changed |= inspect(run, now);
                }
                boolean complete = threads.fill(this::serve, this::unexpected);
                long wait = Math.min(lanes.advance(now), troubled.probe(now));
                if (!changed) {
                    watchdogIsIdle = runs.isEmpty() && complete;
                    watch.awaitNanos(watchdogIsIdle ? wait : Math.min(wait, TICK_NANOS));
                }
            } catch (InterruptedException e) {
                // Only stop() ends this thread.
            } finally {
                watchdogIsIdle = false;
                lock.unlock();
            }
            if (changed) {
                announceCapacity();
                changed = false;
            }
        }
    }

    /** Returns whether the run has become slow. */
    private boolean inspect(Run run, long now) {
        settings.timeout()
                .filter(limit -> run.hasTimedOut(limit, now))
                .ifPresent(limit ->
                        run.interrupt("it has exceeded '" + settings.key("timeout") + "' (" + limit + ")", now));
        if (run.isOverdue(settings.slowAfter(), now)) {
            run.interrupt("its batch has outlasted '" + settings.key("slow-after") + "'", now);
        }
        boolean stuck = run.ignoresInterrupt(now);
        if (stuck && run.batch != null) {
            abort(run, run.batch);
        } else if (stuck) {
            Call call = run.call().orElseThrow();
            run.abandoned = true;
            run.job.task.timedOut(call.consumer(), new Failure(call.method(), stuck(call)));
            lanes.makeReady(run.job);
        }
        if (!stuck && !run.exceeds(settings.slowAfter(), now)) {
            return false;
        }
        run.describe(now)
                .ifPresent(call -> ConsumerLog.SLOW.limited(
                        limiter,
                        call.method(),
                        () -> List.of(
                                call.method(),
                                call.elapsed().toSeconds(),
                                call.eventId(),
                                call.channel(),
                                run.location(),
                                settings.key("timeout"))));
        if (run.slow) {
            return false;
        }
        replace(run);
        troubled.doubt(run.job, now);
        if (threads.areAllSlow()) {
            ConsumerLog.NO_THREADS.limited(
                    limiter, "", null, settings.channel(), threads.slow(), settings.key("timeout"));
        }
        return true;
    }

    /** Gives the run's place to a spare thread. */
    private void replace(Run run) {
        run.slow = true;
        threads.addSlow(1);
        unload(run);
    }

    /**
     * Frees the events of a batch whose call hangs. They would only wait for its locks, so its database transaction is
     * rolled back first. That takes a new thread, since all others may be waiting for those locks. If it cannot be done, the
     * events stay with the batch.
     */
    private void abort(Run run, JobBatch batch) {
        if (run.aborting) {
            return;
        }
        batches.pause();
        Optional<SharedTransaction> transaction = run.transaction();
        Runnable rollBack = () -> {
            if (transaction.filter(SharedTransaction::abort).isPresent()) {
                locked(() -> {
                    if (runs.contains(run)) {
                        run.abandoned = true;
                        batch.release(lanes);
                    }
                });
            }
        };
        try {
            factory.newThread(rollBack).start();
            run.aborting = true;
        } catch (RuntimeException | OutOfMemoryError e) {
            unexpected(e);
        }
    }

    /** No further call begins. */
    void stop() {
        locked(() -> {
            stopped = true;
            work.signalAll();
            watch.signal();
        });
    }

    /** Lets running calls finish until a {@link System#nanoTime()}, and then interrupts them. */
    void join(long deadline) {
        List<Thread> remaining = new ArrayList<>();
        locked(() -> remaining.addAll(threads.all()));
        try {
            for (Thread thread : remaining) {
                TimeUnit.NANOSECONDS.timedJoin(thread, deadline - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        locked(() -> runs.forEach(run -> run.interrupt("the application is stopping", clock.getAsLong())));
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
