package org.eeoutbox.relay.delivery.route;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.ConsumerSettings;
import org.eeoutbox.relay.delivery.schedule.Gate;
import org.eeoutbox.relay.delivery.schedule.Job;
import org.eeoutbox.relay.delivery.schedule.Scheduler;
import org.eeoutbox.relay.delivery.schedule.Watch;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one store's outage from taking a channel's threads from the other stores. Thread-safe.
 *
 * <p>When a call is slow or has met an outage, its store is in doubt, and the store's jobs may not start. One probe at a time, on a
 * spare thread, finds out when they can go on. They also wait while the store has as many slow calls as there are spare threads,
 * so its calls can never occupy all threads.
 */
public final class StoreGate implements Gate {

    private static final long PROBE_PAUSE_NANOS = 250_000_000;

    /** The task of a job whose calls depend on a store. */
    public interface Task extends Job.Task {
        Affinity affinity();

        /** A batch has the events of one tenant. */
        @Override
        default @Nullable String batchKey() {
            return affinity().tenant();
        }
    }

    private final ConsumerSettings settings;
    private final LogLimiter limiter;

    /** The names of the stores that are in doubt. */
    private final Set<String> doubted = ConcurrentHashMap.newKeySet();

    /** Those of them that have had a job refused, and so have a probe. */
    private final Set<String> probed = ConcurrentHashMap.newKeySet();

    /** One entry for each slow run. */
    private final List<Task> slow = new ArrayList<>();

    public StoreGate(ConsumerSettings settings, LongSupplier nanoClock) {
        this.settings = settings;
        this.limiter = new LogLimiter(nanoClock);
    }

    /** Whether jobs wait for a store, so that its relay should submit no more. Does not block. */
    public boolean holdsJobsOf(String store) {
        return probed.contains(store);
    }

    @Override
    public synchronized boolean mayStart(Job.Task task, Scheduler.Source source) {
        Tables store = doubted.isEmpty() ? null : storeOf(task);
        if (store == null || !doubted.contains(store.name())) {
            return true;
        }
        if (probed.add(store.name())) {
            Probe probe = new Probe(store, source);
            source.submit(probe, probe);
        }
        return false;
    }

    @Override
    public synchronized void becameSlow(Job.Task task) {
        if (task instanceof Task ofStore) {
            slow.add(ofStore);
            doubt(task);
        }
    }

    @Override
    public synchronized void ended(Job.Task task, boolean wasSlow) {
        if (task instanceof Task ofStore) {
            if (wasSlow) {
                slow.remove(ofStore);
            }
            if (ofStore.affinity().metOutage()) {
                doubt(task);
            }
        }
    }

    private void doubt(Job.Task task) {
        Tables store = storeOf(task);
        if (store != null) {
            doubted.add(store.name());
        }
    }

    private synchronized boolean isCrowded(Tables store) {
        long calls = slow.stream()
                .map(StoreGate::storeOf)
                .filter(other -> other != null && other.is(store))
                .count();
        return calls >= Math.max(1, settings.spareThreads());
    }

    /** Returns false if the store has become crowded during its probe. */
    private synchronized boolean trust(Tables store) {
        if (isCrowded(store)) {
            return false;
        }
        doubted.remove(store.name());
        probed.remove(store.name());
        return true;
    }

    private static @Nullable Tables storeOf(Job.Task task) {
        return task instanceof Task ofStore ? ofStore.affinity().store() : null;
    }

    /** Runs until the jobs of one store can go on. */
    private final class Probe implements Job.Task {
        private final Tables store;
        private final Scheduler.Source source;

        Probe(Tables store, Scheduler.Source source) {
            this.store = store;
            this.source = source;
        }

        @Override
        public boolean needsSpareThread() {
            return !isCrowded(store);
        }

        @Override
        public Job.Next run(Watch watch) {
            if (isCrowded(store)) {
                ConsumerLog.STORE_CROWDED.limited(
                        limiter,
                        store.name(),
                        null,
                        settings.channel(),
                        store.name(),
                        settings.key("timeout"),
                        settings.key("spare-threads"));
            } else if (!isBackOrGone()) {
                ConsumerLog.STORE_HELD.limited(limiter, store.name(), null, settings.channel(), store.name());
            } else if (trust(store)) {
                return Job.Next.finish(source::askGateAgain);
            }
            return Job.Next.retryAfter(PROBE_PAUSE_NANOS);
        }

        /** The events of a store that was removed go on too, and then fail for that reason. */
        private boolean isBackOrGone() {
            try {
                return !store.listed().getAsBoolean() || store.available().getAsBoolean();
            } catch (RuntimeException e) {
                return false;
            }
        }
    }
}
