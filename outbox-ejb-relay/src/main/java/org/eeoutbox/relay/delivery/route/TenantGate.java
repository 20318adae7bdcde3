package org.eeoutbox.relay.delivery.route;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.ConsumerSettings;
import org.eeoutbox.relay.consumer.TenantException;
import org.eeoutbox.relay.delivery.schedule.DeliveryJob;
import org.eeoutbox.relay.delivery.schedule.JobGate;
import org.eeoutbox.relay.delivery.schedule.JobSource;

/**
 * Keeps tenants whose calls hang from taking all threads of a channel. Guarded by the scheduler's lock.
 *
 * <p>A call that waits for a table lock ignores interrupts, and its database answers every probe. So its thread cannot be taken
 * back, and only a call shows whether a tenant is affected. Therefore, while any call is slow:
 *
 * <ul>
 *   <li>The tenants with slow calls share half of the threads, or the channel's concurrency if that is more.
 *   <li>Any other tenant gets one call at a time, until an event of it is delivered. The last thread is kept for the tenants that
 *       have passed this test, if there are any.
 *   <li>Each of those gets up to half of the threads that are not slow, since it may be the next to hang.
 * </ul>
 */
public final class TenantGate implements JobGate {

    private enum Answer {
        START,
        /** The job is held back until a running call ends or becomes slow. */
        WAIT,
        /** The tenant gets no further thread until slow calls return, which may be never. */
        AT_LIMIT
    }

    /** A job that has a thread. Its owner is its tenant's name, or else the task itself, as for a probe. */
    private static final class Running {
        final DeliveryJob.Task task;
        final Object owner;
        final long since;
        boolean slow;

        Running(DeliveryJob.Task task, Object owner, long since) {
            this.task = task;
            this.owner = owner;
            this.since = since;
        }
    }

    private final JobGate stores;
    private final ConsumerSettings settings;
    private final int threads;
    private final int slowShare;
    private final LongSupplier clock;
    private final LogLimiter limiter;
    private final List<Running> running = new ArrayList<>();

    /** The tenants that have slow calls. */
    private final Set<Object> slow = new HashSet<>();

    /** The tenants that have had an event delivered while others were slow. */
    private final Set<Object> healthy = new HashSet<>();

    /**
     * The tenants and probes whose jobs are held back, each with the job source through which those jobs are checked
     * again.
     */
    private final Map<Object, JobSource> refused = new HashMap<>();

    /**
     * The tenants at their limit whose jobs have already had the chance to be postponed in the database. Their
     * remaining jobs wait in memory.
     */
    private final Set<Object> atLimit = new HashSet<>();

    /**
     * Creates the gate for one channel.
     *
     * @param stores the gate that a job must pass before this one
     */
    public TenantGate(JobGate stores, ConsumerSettings settings, int concurrency, LongSupplier nanoClock) {
        this.stores = stores;
        this.settings = settings;
        this.threads = concurrency + settings.spareThreads();
        this.slowShare = Math.max(concurrency, (threads + 1) / 2);
        this.clock = nanoClock;
        this.limiter = new LogLimiter(nanoClock);
    }

    @Override
    public boolean mayStart(DeliveryJob.Task task, JobSource source) {
        if (!stores.mayStart(task, source)) {
            return false;
        }
        Object owner = ownerOf(task);
        Answer answer = slow.isEmpty() || cannotHang(task, owner) ? Answer.START : answer(owner);
        if (answer == Answer.START) {
            running.add(new Running(task, owner, clock.getAsLong()));
            return true;
        }
        if (answer == Answer.AT_LIMIT && postpone(task, (String) owner)) {
            return true;
        }
        refused.put(owner, source);
        return false;
    }

    /**
     * Whether a job may start regardless of the limits. A job without a tenant calls no consumer, and one that is
     * already running only reports its timeout. A store's probe can hang, and is not exempt.
     */
    private boolean cannotHang(DeliveryJob.Task task, Object owner) {
        return (owner.equals(task) && !task.needsSpareThread()) || count(run -> run.task.equals(task)) > 0;
    }

    private Answer answer(Object owner) {
        if (slow.isEmpty()) {
            return Answer.START;
        }
        long slowRuns = count(run -> run.slow);
        if (slow.contains(owner)) {
            if (count(run -> run.slow && slow.contains(run.owner)) >= slowShare) {
                return Answer.AT_LIMIT;
            }
            return startIf(count(run -> slow.contains(run.owner)) < slowShare && leavesLastThread());
        }
        long own = count(run -> run.owner.equals(owner));
        if (healthy.contains(owner)) {
            return startIf(2 * own < threads - slowRuns);
        }
        if (owner instanceof String && !healthy.isEmpty() && slowRuns >= threads - 1) {
            return Answer.AT_LIMIT;
        }
        return startIf(own == 0 && leavesLastThread());
    }

    private boolean leavesLastThread() {
        return healthy.isEmpty() || count(run -> !healthy.contains(run.owner)) < threads - 1;
    }

    private static Answer startIf(boolean condition) {
        return condition ? Answer.START : Answer.WAIT;
    }

    private long count(Predicate<Running> which) {
        return running.stream().filter(which).count();
    }

    /**
     * Postpones the event of a tenant that is at its limit, and returns whether that is possible. A row that stayed in
     * the scheduler would count against the relay's in-flight limit, which the store's other tenants share.
     */
    private boolean postpone(DeliveryJob.Task task, String tenant) {
        ConsumerLog.TENANT_CROWDED.limited(
                limiter,
                tenant,
                () -> List.of(settings.channel(), tenant, settings.key("timeout"), settings.key("spare-threads")));
        long now = clock.getAsLong();
        long longest = running.stream()
                .filter(run -> run.owner.equals(tenant))
                .mapToLong(run -> now - run.since)
                .max()
                .orElse(0);
        String reason = "The tenant " + TenantException.quote(tenant) + " gets no thread until slow calls return.";
        return ((StoreGate.Task) task).postpone(TenantException.unavailable(reason, null, Duration.ofNanos(longest)));
    }

    @Override
    public void becameSlow(DeliveryJob.Task task) {
        stores.becameSlow(task);
        running.stream()
                .filter(run -> run.task.equals(task) && !run.slow)
                .findFirst()
                .ifPresent(run -> run.slow = true);
        update();
    }

    /**
     * Stops counting a job against its tenant once it runs on a dedicated thread, since the tenant's other consumers
     * still have to be called.
     */
    @Override
    public void movedToDedicatedThread(DeliveryJob.Task task, boolean wasSlow) {
        stores.movedToDedicatedThread(task, wasSlow);
        running.stream()
                .filter(run -> run.task.equals(task) && run.slow == wasSlow)
                .findFirst()
                .ifPresent(running::remove);
        update();
    }

    @Override
    public void ended(DeliveryJob.Task task, boolean wasSlow) {
        stores.ended(task, wasSlow);
        for (int i = 0; i < running.size(); i++) {
            Running run = running.get(i);
            if (run.task.equals(task) && run.slow == wasSlow) {
                running.remove(i);
                if (!slow.isEmpty()) {
                    if (task instanceof StoreGate.Task ofTenant
                            && ofTenant.affinity().isDelivered()) {
                        healthy.add(run.owner);
                    }
                    update();
                }
                return;
            }
        }
    }

    /** Recomputes which tenants are slow, and releases the held-back jobs that can now start or be postponed. */
    private void update() {
        slow.clear();
        running.stream().filter(run -> run.slow && run.owner instanceof String).forEach(run -> slow.add(run.owner));
        healthy.removeIf(owner -> slow.isEmpty() || slow.contains(owner) || !(owner instanceof String));
        Map<Object, JobSource> released = new HashMap<>(refused);
        released.keySet().removeIf(owner -> switch (answer(owner)) {
            case START -> false;
            case WAIT -> true;
            case AT_LIMIT -> !atLimit.add(owner);
        });
        atLimit.removeIf(owner -> answer(owner) != Answer.AT_LIMIT);
        refused.keySet().removeAll(released.keySet());
        released.values().stream()
                .findAny()
                .ifPresent(source -> source.askGateAgain(task -> released.containsKey(ownerOf(task))));
    }

    private static Object ownerOf(DeliveryJob.Task task) {
        String tenant =
                task instanceof StoreGate.Task ofTenant ? ofTenant.affinity().tenant() : null;
        return tenant == null ? task : tenant;
    }
}
