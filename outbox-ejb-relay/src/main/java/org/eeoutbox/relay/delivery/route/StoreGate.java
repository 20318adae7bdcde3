package org.eeoutbox.relay.delivery.route;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.ConsumerSettings;
import org.eeoutbox.relay.consumer.TenantException;
import org.eeoutbox.relay.delivery.schedule.CallSupervision;
import org.eeoutbox.relay.delivery.schedule.DeliveryJob;
import org.eeoutbox.relay.delivery.schedule.JobGate;
import org.eeoutbox.relay.delivery.schedule.JobSource;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one store's outage from taking a channel's threads from the other stores. Thread-safe.
 *
 * <p>When a call is slow or has failed with an outage, the jobs of its store are held back. One probe at a time checks
 * the store, on a spare thread, and releases the jobs once the store is available.
 */
public final class StoreGate implements JobGate {

    // The pause between probes grows, because a server's pool logs a stack trace for every connection that it cannot
    // open.
    private static final long MIN_PAUSE_NANOS = 250_000_000;
    private static final long MAX_PAUSE_NANOS = 5_000_000_000L;

    /** The task of a job whose calls depend on a store. */
    public interface Task extends DeliveryJob.Task {
        StoreAffinity affinity();

        /**
         * Makes the next run postpone the event without a call. Returns false if the event has no row in which it could
         * wait.
         */
        default boolean postpone(TenantException reason) {
            return false;
        }

        /** Returns the event's tenant, since only events of the same tenant share a batch. */
        @Override
        default @Nullable String batchKey() {
            return affinity().tenant();
        }
    }

    private final ConsumerSettings settings;
    private final LogLimiter limiter;
    private final Predicate<String> forgetIfRetired;

    /** The names of the stores that may be unavailable, because a call was slow or has failed with an outage. */
    private final Set<String> doubted = ConcurrentHashMap.newKeySet();

    /**
     * The stores that are being probed because one of their jobs was held back, each with the tenants of those jobs.
     */
    private final Map<String, Set<String>> probed = new ConcurrentHashMap<>();

    /**
     * Creates the gate for one channel.
     *
     * @param forgetIfRetired returns whether a tenant is retired, so that its events no longer wait for a store
     */
    public StoreGate(ConsumerSettings settings, LongSupplier nanoClock, Predicate<String> forgetIfRetired) {
        this.settings = settings;
        this.limiter = new LogLimiter(nanoClock);
        this.forgetIfRetired = forgetIfRetired;
    }

    /** Whether jobs wait for a store, so that its relay should submit no more. Does not block. */
    public boolean holdsJobsOf(String store) {
        return probed.containsKey(store);
    }

    @Override
    public synchronized boolean mayStart(DeliveryJob.Task task, JobSource source) {
        StoreHandle store = doubted.isEmpty() ? null : storeOf(task);
        if (store == null || !doubted.contains(store.name())) {
            return true;
        }
        Set<String> tenants = probed.computeIfAbsent(store.name(), name -> {
            Set<String> waiting = ConcurrentHashMap.newKeySet();
            Probe probe = new Probe(store, waiting, source);
            source.submit(probe, probe);
            return waiting;
        });
        Optional.ofNullable(((Task) task).affinity().tenant()).ifPresent(tenants::add);
        return false;
    }

    @Override
    public synchronized void becameSlow(DeliveryJob.Task task) {
        doubt(task);
    }

    @Override
    public synchronized void movedToDedicatedThread(DeliveryJob.Task task, boolean wasSlow) {
        doubt(task);
    }

    @Override
    public synchronized void ended(DeliveryJob.Task task, boolean wasSlow) {
        if (task instanceof Task ofStore && ofStore.affinity().metOutage()) {
            doubt(task);
        }
    }

    private void doubt(DeliveryJob.Task task) {
        StoreHandle store = storeOf(task);
        if (store != null) {
            doubted.add(store.name());
        }
    }

    private synchronized void trust(StoreHandle store) {
        doubted.remove(store.name());
        probed.remove(store.name());
    }

    private static @Nullable StoreHandle storeOf(DeliveryJob.Task task) {
        return task instanceof Task ofStore ? ofStore.affinity().store() : null;
    }

    /** Checks one store at growing intervals, and releases its jobs once it is available or has been removed. */
    private final class Probe implements DeliveryJob.Task {
        private final StoreHandle store;
        private final Set<String> tenants;
        private final JobSource source;
        private long pause = MIN_PAUSE_NANOS;
        private boolean logged;

        Probe(StoreHandle store, Set<String> tenants, JobSource source) {
            this.store = store;
            this.tenants = tenants;
            this.source = source;
        }

        @Override
        public boolean needsSpareThread() {
            return true;
        }

        @Override
        public DeliveryJob.Next run(CallSupervision supervision) {
            if (isBackOrGone()) {
                trust(store);
                if (logged) {
                    ConsumerLog.STORE_RELEASED.log(settings.channel(), store.name());
                }
                return DeliveryJob.Next.finish(() -> source.askGateAgain(task -> true));
            }
            logged |= ConsumerLog.STORE_HELD.limited(limiter, store.name(), null, settings.channel(), store.name());
            if (tenants.removeIf(forgetIfRetired)) {
                source.askGateAgain(task -> true);
            }
            DeliveryJob.Next next = DeliveryJob.Next.retryAfter(pause);
            pause = Math.min(pause * 3 / 2, MAX_PAUSE_NANOS);
            return next;
        }

        /**
         * Whether the store is available again, or has been removed. The events of a removed store are released too,
         * and then fail for that reason.
         */
        private boolean isBackOrGone() {
            try {
                return !store.listed().getAsBoolean() || store.available().getAsBoolean();
            } catch (RuntimeException e) {
                return false;
            }
        }
    }
}
