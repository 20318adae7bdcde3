package org.eeoutbox.relay.delivery;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.relay.consumer.CallObserver;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.ConsumerSettings;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one store's outage from taking a scheduler's threads from the other stores. Guarded by the scheduler's lock.
 *
 * <p>When a call is slow or has met an outage, the jobs of its store are held back, where they take neither a thread nor
 * capacity. One probe at a time, on a spare thread, finds out when they can go on. They also wait while the store has as many
 * slow calls as there are spare threads, so its calls can never occupy all threads.
 */
final class TroubledStores {

    private static final long PROBE_PAUSE_NANOS = 250_000_000;

    /** One store that is in doubt, and the task that probes it. */
    private final class Trouble implements Job.Task {
        final Tables store;
        final List<Job> held = new ArrayList<>();
        long nextProbe;
        boolean probing;
        volatile boolean over;

        Trouble(Tables store, long now) {
            this.store = store;
            this.nextProbe = now;
        }

        /** The events of a store that was removed go on too, to fail for that reason. */
        @Override
        public Job.Next run(CallObserver watch) {
            try {
                over = !store.listed().getAsBoolean() || store.available().getAsBoolean();
            } catch (RuntimeException e) {
                over = false;
            }
            if (!over) {
                ConsumerLog.STORE_HELD.limited(limiter, store.name(), null, settings.channel(), store.name());
            }
            return Job.Next.finish(() -> {});
        }
    }

    private final ConsumerSettings settings;
    private final Lanes lanes;
    private final Collection<Run> runs;
    private final LogLimiter limiter;
    private final Map<String, Trouble> troubles = new HashMap<>();
    private final Set<String> withHeldJobs = ConcurrentHashMap.newKeySet();

    /** The runs are the scheduler's own collection. */
    TroubledStores(ConsumerSettings settings, Lanes lanes, Collection<Run> runs, LogLimiter limiter) {
        this.settings = settings;
        this.lanes = lanes;
        this.runs = runs;
        this.limiter = limiter;
    }

    static boolean isProbe(Job job) {
        return job.task instanceof Trouble;
    }

    /** Needs no lock. */
    boolean holdsJobsOf(String store) {
        return withHeldJobs.contains(store);
    }

    /** Takes a job that is about to run, if its store is in doubt. */
    boolean holds(Job job) {
        Tables store = troubles.isEmpty() ? null : storeOf(job);
        Trouble trouble = store == null ? null : troubles.get(store.name());
        if (trouble != null) {
            trouble.held.add(job);
            withHeldJobs.add(trouble.store.name());
        }
        return trouble != null;
    }

    /** Puts a job's store in doubt. */
    void doubt(Job job, long now) {
        Tables store = storeOf(job);
        if (store != null) {
            troubles.computeIfAbsent(store.name(), name -> new Trouble(store, now));
        }
    }

    /** Returns whether the run was a probe. Call it once the run has left the collection. */
    boolean ended(Run run, long now) {
        if (run.job.task instanceof Trouble trouble) {
            trouble.probing = false;
            trouble.nextProbe = now + PROBE_PAUSE_NANOS;
            if (trouble.over && !isCrowded(trouble) && troubles.remove(trouble.store.name(), trouble)) {
                release(trouble, job -> true);
            }
            return true;
        }
        if (run.job.task.affinity().metOutage()) {
            doubt(run.job, now);
        }
        return false;
    }

    /** Lets some held jobs ask again whether they have to wait. */
    void release(Predicate<Job> which) {
        troubles.values().forEach(trouble -> release(trouble, which));
    }

    private void release(Trouble trouble, Predicate<Job> which) {
        List<Job> jobs = List.copyOf(trouble.held);
        trouble.held.clear();
        for (Job job : jobs) {
            if (which.test(job)) {
                lanes.makeReady(job);
            } else {
                trouble.held.add(job);
            }
        }
        if (trouble.held.isEmpty()) {
            withHeldJobs.remove(trouble.store.name());
        }
    }

    /** Submits the probes that are due, and returns the nanoseconds until the next. */
    long probe(long now) {
        long wait = Long.MAX_VALUE;
        for (Trouble trouble : troubles.values()) {
            if (trouble.probing || trouble.held.isEmpty()) {
                continue;
            }
            if (trouble.nextProbe - now > 0) {
                wait = Math.min(wait, trouble.nextProbe - now);
            } else if (isCrowded(trouble)) {
                ConsumerLog.STORE_CROWDED.limited(
                        limiter,
                        trouble.store.name(),
                        null,
                        settings.channel(),
                        trouble.store.name(),
                        settings.key("timeout"),
                        settings.key("spare-threads"));
            } else {
                trouble.probing = true;
                lanes.add(new Job(trouble.held.get(0).source, trouble, trouble));
            }
        }
        return wait;
    }

    private boolean isCrowded(Trouble trouble) {
        long slow = runs.stream()
                .filter(run -> run.slow)
                .map(run -> storeOf(run.job))
                .filter(store -> store != null && store.is(trouble.store))
                .count();
        return slow >= Math.max(1, settings.spareThreads());
    }

    private static @Nullable Tables storeOf(Job job) {
        return job.task.affinity().store();
    }
}
