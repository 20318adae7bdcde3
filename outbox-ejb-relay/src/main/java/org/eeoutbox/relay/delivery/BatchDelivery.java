package org.eeoutbox.relay.delivery;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.Collectors;
import org.eeoutbox.internal.consumer.SharedTransaction;
import org.eeoutbox.internal.log.Causes;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.relay.consumer.CallObserver;
import org.eeoutbox.relay.consumer.ConsumerBatch;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.ConsumerSettings;
import org.eeoutbox.relay.consumer.Dispatcher;
import org.eeoutbox.relay.consumer.TenantScope;
import org.eeoutbox.relay.engine.FailureText;
import org.eeoutbox.relay.engine.RedactedException;

/** Takes a batch through the consumers of one channel that can share a transaction, each in a transaction of its own. Thread-safe. */
final class BatchDelivery implements Batches {

    private final String channel;
    private final ConsumerSettings settings;
    private final Dispatcher dispatcher;
    private final Calls calls;
    private final Routes routes;
    private final Map<String, Hold> holds;
    private final BatchSize size;
    private final Set<String> consumers;
    private final LogLimiter limiter = new LogLimiter(System::nanoTime);

    /** The holds are by consumer, and empty unless the channel parks. */
    BatchDelivery(String channel, Dispatcher dispatcher, Calls calls, Routes routes, Map<String, Hold> holds) {
        this.channel = channel;
        this.settings = dispatcher.settings(channel);
        this.dispatcher = dispatcher;
        this.calls = calls;
        this.routes = routes;
        this.holds = holds;
        this.size = new BatchSize(settings.batchSize(), settings.slowAfter(), System::nanoTime);
        this.consumers = new CopyOnWriteArraySet<>(dispatcher.consumers(channel));
        consumers.forEach(
                consumer -> dispatcher.whyNoBatches(channel, consumer).ifPresent(reason -> exclude(consumer, reason)));
    }

    private void exclude(String consumer, String reason) {
        if (consumers.remove(consumer)) {
            ConsumerLog.NO_BATCHES.log(null, consumer, settings.key("batch-size"), reason);
        }
    }

    @Override
    public int size() {
        return consumers.isEmpty() ? 1 : size.get();
    }

    @Override
    public void observe(int events, long nanos) {
        size.observe(events, nanos);
    }

    @Override
    public void pause() {
        size.pause();
    }

    /** A member of the batch's tenant. */
    private record Routed(Member member, Route route) {}

    @Override
    public boolean deliver(List<List<Member>> members, CallObserver watch) {
        Outstanding first = members.stream()
                .flatMap(List::stream)
                .map(Member::event)
                .findFirst()
                .orElse(null);
        if (first == null) {
            return true;
        }
        String name = first.owned().tenant();
        boolean unplaced = routes.lastStoreOf(name) == null;
        Route tenant = routes.admit(first.owned(), first.store());
        // The scheduler did not know the store of a tenant's first events, and may be holding it back.
        if (!tenant.admitted() || (unplaced && routes.lastStoreOf(name) != null)) {
            return true;
        }
        List<List<Routed>> lanes =
                members.stream().map(lane -> ofTenant(lane, tenant)).toList();
        EmptyQueues queues = new EmptyQueues(() -> lanes.stream()
                .flatMap(List::stream)
                .flatMap(each -> each.route().queues().stream())
                .map(Route.Queue::aggregate)
                .collect(Collectors.toSet()));
        boolean complete = true;
        for (String consumer : consumers) {
            complete &= deliver(dispatcher.newBatch(channel, consumer, tenant.scope()), consumer, lanes, queues, watch);
        }
        return complete;
    }

    /** The events of one local aggregate may have derived different tenants. */
    private static List<Routed> ofTenant(List<Member> lane, Route tenant) {
        return lane.stream()
                .takeWhile(member -> Objects.equals(
                        member.event().owned().tenant(), tenant.owned().tenant()))
                .map(member -> new Routed(
                        member,
                        tenant.with(member.event().owned(), member.event().store())))
                .toList();
    }

    private boolean deliver(
            ConsumerBatch batch, String consumer, List<List<Routed>> lanes, EmptyQueues queues, CallObserver watch) {
        CallObserver observer = calls.observed(watch);
        List<Outstanding> added = new ArrayList<>();
        for (List<Routed> lane : lanes) {
            for (Routed each : lane) {
                if (!mayJoin(each, consumer, queues)
                        || !batch.add(each.route().event(), guard(each.member(), added.isEmpty(), observer))) {
                    break; // Its successors must not pass it.
                }
                added.add(each.member().event());
            }
        }
        if (added.isEmpty()) {
            return true;
        }
        ConsumerBatch.Result result = batch.run(watch);
        if (result instanceof ConsumerBatch.RolledBack rolledBack) {
            report(consumer, added.size(), rolledBack.cause());
        } else if (result instanceof ConsumerBatch.Unsuitable unsuitable) {
            exclude(consumer, unsuitable.reason());
        } else if (result instanceof ConsumerBatch.Committed) {
            added.forEach(event -> event.consumers().remove(consumer));
        }
        return result instanceof ConsumerBatch.Committed;
    }

    private boolean mayJoin(Routed event, String consumer, EmptyQueues ofBatch) {
        LocalRow row = event.member().event().row();
        if (row != null && !row.isClaimed()) {
            return false;
        }
        Hold hold = holds.get(consumer);
        try {
            return hold == null || hold.isClear(event.route(), row == null ? ofBatch : row.queues());
        } catch (RuntimeException e) {
            return false; // Its single delivery asks again.
        }
    }

    /**
     * Once a row's claim has ended, its check takes a second connection. Only a batch that began during the claim may wait for
     * one, because the claim has freed one for it: batches that all hold one and want another would exhaust the pool.
     */
    private static CallObserver guard(Member member, boolean first, CallObserver observer) {
        return call -> {
            LocalRow row = member.event().row();
            if (member.revoked().getAsBoolean() || (first && row != null && !row.isClaimed())) {
                throw new Run.Abandoned();
            }
            if (row != null && !row.isClaimed()) {
                call.outcome().shared().orElseThrow().outside(row::requireUnchanged);
            }
            return observer.started(call);
        };
    }

    private static boolean isCausedBy(Throwable failure, Class<?> type) {
        return Causes.of(failure).map(RedactedException::original).anyMatch(type::isInstance);
    }

    /** Names only classes. An event that is at fault fails again alone, and is then logged in full. */
    private void report(String consumer, int events, Throwable cause) {
        if (isCausedBy(cause, SharedTransaction.Suspended.class)) {
            exclude(consumer, "its method does not join the caller's transaction");
        } else if (isCausedBy(cause, TenantScope.Left.class)) {
            exclude(consumer, "it or one of its interceptors does not restore the tenant");
        } else if (Blame.isDeadlock(cause)) {
            size.pause();
            ConsumerLog.BATCH_DEADLOCK.limited(limiter, "", null, consumer, channel, settings.key("concurrency"));
        } else {
            ConsumerLog.BATCH_FAILED.limited(
                    limiter,
                    consumer,
                    () -> List.of(events, channel, consumer, FailureText.classes(RedactedException.original(cause))));
        }
    }
}
