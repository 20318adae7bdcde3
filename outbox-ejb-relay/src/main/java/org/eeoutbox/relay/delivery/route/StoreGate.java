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
 * <p>When a call is slow or has met an outage, its store is in doubt, and the store's jobs may not start. One probe at a time, on a
 * spare thread, finds out when they can go on.
 */
public final class StoreGate implements JobGate {

    // The pause between probes grows, because a server's pool logs a stack trace for every connection that it cannot
    // open.
    private static final long MIN_PAUSE_NANOS = 250_000_000;
    private static final long MAX_PAUSE_NANOS = 5_000_000_000L;

    /** The task of a job whose calls depend on a store. */
    public interface Task extends DeliveryJob.Task {
        StoreAffinity affinity();

        /** Makes the next run set the event aside without a call, if its source can keep it outside the scheduler. */
        default boolean postpone(TenantException reason) {
            return false;
        }

        /** A batch has the events of one tenant. */
        @Override
        default @Nullable String batchKey() {
            return affinity().tenant();
        }
    }

    private final ConsumerSettings settings;
    private final LogLimiter limiter;
    private final Predicate<String> forgetIfRetired;

    /** The names of the stores that are in doubt. */
    private final Set<String> doubted = ConcurrentHashMap.newKeySet();

    /** Those of them that have had a job refused, and so have a probe, each with the tenants of those jobs. */
    private final Map<String, Set<String>> probed = new ConcurrentHashMap<>();

    /** {@code forgetIfRetired} tells whether a tenant has left, so that its events no longer depend on a store. */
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

    /** Runs until the jobs of one store can go on. */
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
