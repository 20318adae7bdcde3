package org.eeoutbox.relay.delivery.call;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.internal.payload.HeapLimit;
import org.eeoutbox.relay.consumer.ConsumerChannel;
import org.eeoutbox.relay.delivery.isolation.CallSubject;
import org.eeoutbox.relay.delivery.park.ConsumerParking;
import org.eeoutbox.relay.delivery.park.ParkedCopy;
import org.eeoutbox.relay.delivery.park.ParkedOrder;
import org.eeoutbox.relay.delivery.park.RecordedFailure;
import org.eeoutbox.relay.delivery.presence.ChannelNodes;
import org.eeoutbox.relay.delivery.route.Route;
import org.eeoutbox.relay.delivery.route.Routes;
import org.eeoutbox.relay.delivery.route.StoreHandle;
import org.eeoutbox.relay.delivery.route.TenantState;
import org.eeoutbox.relay.delivery.rules.CallVerdict;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Failure;
import org.eeoutbox.relay.delivery.rules.ConsumerProgress;
import org.eeoutbox.relay.delivery.rules.EventOrigin;
import org.eeoutbox.relay.delivery.rules.NextAction;
import org.eeoutbox.relay.delivery.schedule.CallSupervision;
import org.jspecify.annotations.Nullable;

/** The delivery of a local event or a broker's message to all consumers of its channel. It parks the event for those that fail. */
final class EventDelivery extends Delivery {

    private final ChannelDeliveries channel;
    private final Routes routes;
    private final Supplier<Routes.Owned> reader;

    /** The event with its tenant; null while the message cannot be read. */
    private volatile Routes.@Nullable Owned owned;

    /** What an earlier run has parked for other nodes' consumers; null if none has. */
    private volatile ChannelNodes.@Nullable Owed parkedForOthers;

    /** The row is null for a broker's message. The reader is asked at once, and again in each run for as long as it fails. */
    EventDelivery(ChannelDeliveries channel, Supplier<Routes.Owned> reader, @Nullable LocalRow row) {
        super(
                channel.whole(sourceOf(row), row),
                channel.newProgress(channel.recipients(), sourceOf(row), row),
                row,
                channel.clock());
        this.channel = channel;
        this.routes = channel.routes();
        this.reader = reader;
        try {
            owned = reader.get();
        } catch (RuntimeException | LinkageError | VirtualMachineError e) {
            // The first run reads the message again, and reports the failure.
        }
    }

    private static EventOrigin sourceOf(@Nullable LocalRow row) {
        return row == null ? EventOrigin.BROKER : EventOrigin.LOCAL;
    }

    @Override
    protected void runEnded() {
        channel.pauseCheck().ran(this);
        Routes.Owned known = owned;
        if (known != null && isDelivered()) {
            ConsumerObservers.quietly(() -> channel.copiesForOthers().delivered(known.event(), parkedForOthers));
            if (row() == null) {
                channel.consumed(known.event());
            }
        }
    }

    @Override
    protected TurnsResult giveTurns(CallSupervision supervision) {
        try {
            return deliver(supervision);
        } catch (OutOfMemoryError e) {
            if (row() != null) {
                throw e; // The scheduler runs it again, which uses none of the row's attempts.
            }
            failAsAWhole(HeapLimit.exceeded(e));
            return TurnsResult.RECORDED;
        }
    }

    private TurnsResult deliver(CallSupervision supervision) {
        if (!channel.pauseCheck().admits(this)) {
            return TurnsResult.RECORDED;
        }
        if (channel.isPaused()) {
            // A message waits in memory. A row is released, and is not claimed again until the pause ends.
            whole().after(CallVerdict.NotCalled.PAUSED);
            return row() == null ? TurnsResult.RECORDED : TurnsResult.RELEASE;
        }
        boolean storeWasUnknown = store() == null;
        Route route;
        try {
            route = route();
        } catch (RuntimeException | LinkageError e) {
            channel.channel().reportFailure();
            failAsAWhole(e);
            return TurnsResult.RECORDED;
        }
        if (route.state() == TenantState.RETIRED) {
            channel.drop(route);
            progressOfConsumers().forEach(each -> each.after(CallVerdict.DONE));
            return TurnsResult.RECORDED;
        }
        if (storeWasUnknown && store() != null) {
            whole().after(CallVerdict.NotCalled.STORE_FOUND);
            return TurnsResult.RECORDED;
        }
        try {
            if (!parkForOthers(route)) {
                return TurnsResult.RELEASE;
            }
        } catch (RuntimeException e) {
            failAsAWhole(e);
            return TurnsResult.RECORDED;
        }
        return callConsumers(route, supervision);
    }

    private void failAsAWhole(Throwable cause) {
        ConsumerChannel failed = channel.channel();
        whole().withoutParking(channel.classifier().classify(failed.policy(), failed.name(), cause));
    }

    /** Parks the copies for other nodes' consumers, and returns false if an operator has removed or changed the row. */
    private boolean parkForOthers(Route route) {
        ChannelNodes.Owed owed = channel.copiesForOthers().owed(route);
        if (!owed.hasCopies() || owed.equals(parkedForOthers)) {
            return true;
        }
        // This node may have such a consumer, and lack only the method.
        List<Recipient> own = channel.recipients().stream()
                .filter(each -> owed.isTakenBy(each.name()))
                .toList();
        LocalRow row = row();
        if (row != null) {
            own.forEach(each ->
                    route.queues().forEach(queue -> row.queues().forget(requireNonNull(each.parking()), queue)));
        }
        if (!channel.copiesForOthers().park(owed, route, original())) {
            return false;
        }
        own.forEach(each -> progressOf(each.name()).after(CallVerdict.DONE));
        if (!owed.toProcess().isEmpty()) {
            progressOfConsumers().forEach(ConsumerProgress::markTakenElsewhere);
        }
        parkedForOthers = owed;
        return true;
    }

    private TurnsResult callConsumers(Route route, CallSupervision supervision) {
        LocalRow row = row();
        // Once its claim has ended, only a query would show whether an operator has changed the row.
        supervision
                .preparation()
                .require(() -> (row == null || row.isClaimed())
                        && !channel.isPaused()
                        && !channel.pauseCheck().isDue(this));
        for (Recipient consumer : channel.recipients()) {
            ConsumerProgress progress = progressOf(consumer.name());
            if (progress.awaitsTurn() && channel.pauseCheck().admits(this, consumer)) {
                if (giveTurn(consumer, progress, route, supervision).is(NextAction.Type.RELEASE)) {
                    return TurnsResult.RELEASE;
                }
                if (progress.isAt(CallVerdict.NotCalled.DEFERRED)) {
                    break; // The later consumers wait too, so that the consumers are called in order.
                }
            }
        }
        return TurnsResult.RECORDED;
    }

    private Route route() {
        Routes.Owned known = owned;
        Routes.Owned found = known == null ? reader.get() : routes.again(known);
        owned = found;
        LocalRow row = row();
        return routes.admit(found, row == null ? null : row.store());
    }

    private NextAction giveTurn(
            Recipient consumer, ConsumerProgress progress, Route route, CallSupervision supervision) {
        try {
            LocalRow row = row();
            if (row != null && !row.isUnchanged()) {
                return progress.after(CallVerdict.ABANDONED);
            }
            ConsumerParking parking = consumer.parking();
            NextAction behindParked = parking == null ? null : waitBehindParked(consumer, parking, progress, route);
            if (behindParked != null) {
                return behindParked;
            }
            // A redelivered message may precede its aggregate's parked events.
            // Diverting it would make it take effect after them.
            boolean passes = row == null
                    && parking != null
                    && consumer.isPausedOrDiverted(route)
                    && parking.order().hasQueue(route);
            return call(
                    consumer,
                    progress,
                    route,
                    passes ? CallSubject.Kind.UNDIVERTABLE_EVENT : CallSubject.Kind.EVENT,
                    supervision);
        } catch (RuntimeException e) {
            return consumer.afterOwnFailure(progress, e);
        }
    }

    private NextAction call(
            Recipient consumer,
            ConsumerProgress progress,
            Route route,
            CallSubject.Kind subject,
            CallSupervision supervision) {
        progress.setAllowsNext(channel.preparesCalls() && isLastToCall(consumer, route));
        NextAction action =
                consumer.call(progress, route, Recipient.subject(subject, route, null), Optional.empty(), supervision);
        if (action.is(NextAction.Type.ACK)) {
            consumer.log().recovery(progress, route.event(), row());
        }
        ConsumerParking parking = consumer.parking();
        if (parking == null || !action.is(NextAction.Type.PARK)) {
            return action;
        }
        Failure failure = action.failure().orElse(null);
        try {
            return park(consumer, parking, progress, route, failure, supervision);
        } catch (OutboxMessageException unstorable) {
            if (failure == null) {
                return subject == CallSubject.Kind.EVENT && !consumer.isPaused()
                        ? call(consumer, progress, route, CallSubject.Kind.UNDIVERTABLE_EVENT, supervision)
                        : progress.withoutParking(CallVerdict.NotCalled.PAUSED);
            }
            // The consumer still gets the wait that it has asked for. Otherwise operators must see why parking fails.
            return failure.kind() == CallVerdict.Kind.WAIT
                    ? progress.withoutParking(failure)
                    : consumer.afterOwnFailure(progress, unstorable);
        }
    }

    /** Transactions begin in the order of their calls, so the next event's waits for this event's last consumer. */
    private boolean isLastToCall(Recipient consumer, Route route) {
        for (Recipient later : channel.recipients().reversed()) {
            if (later.equals(consumer)) {
                break;
            }
            if (progressOf(later.name()).awaitsTurn()
                    && later.methodFor(route.event().metadata()).isPresent()) {
                return false;
            }
        }
        return true;
    }

    /** Postpones or parks an event whose aggregate has parked events that must come first. Null if there are none. */
    private @Nullable NextAction waitBehindParked(
            Recipient consumer, ConsumerParking parking, ConsumerProgress progress, Route route) {
        if (parking.order().followsScheduled(route)) {
            try {
                return park(consumer, parking, progress, route, null, CallSupervision.NONE);
            } catch (OutboxMessageException unstorable) {
                return progress.withoutParking(CallVerdict.NotCalled.PAUSED);
            }
        }
        LocalRow row = row();
        if (row != null && row.isClaimed() && parking.order().isClear(route, row.queues())) {
            return null;
        }
        ParkedOrder.Ahead ahead = parking.order()
                .find(route, queue -> copyFor(consumer, route, queue))
                .orElse(null);
        if (ahead == null) {
            return null;
        }
        // Copies that another node delivers wake no relay there, so waiting for them would hold the whole claim until
        // its poll.
        boolean blocked = ahead.verdict() == CallVerdict.NotCalled.QUEUE_DRAINS
                && (consumer.isPausedOrDiverted(route)
                        || channel.copiesForOthers().nodesDiffer());
        NextAction action = progress.after(blocked ? CallVerdict.NotCalled.QUEUE_IS_BLOCKED : ahead.verdict());
        if (!action.is(NextAction.Type.PARK)) {
            return action;
        }
        if (row != null) {
            row.queues().forget(parking, ahead.queue());
        }
        OutboxMessage copy = marked(copyFor(consumer, route, ahead.queue()), consumer, progress, route);
        return afterParking(progress, parking.park(ahead.queue().store(), copy, original()));
    }

    /**
     * Parks an event after a failure, or because the consumer is paused, diverted or catching up on scheduled events.
     *
     * @throws OutboxMessageException if the event cannot be stored
     */
    private NextAction park(
            Recipient consumer,
            ConsumerParking parking,
            ConsumerProgress progress,
            Route route,
            @Nullable Failure failure,
            CallSupervision supervision) {
        LocalRow row = row();
        if (row != null) {
            row.queues().forget(parking, route.home());
        }
        OutboxMessage copy = copyFor(consumer, route, route.home());
        if (failure != null) {
            copy = RecordedFailure.addTo(copy, failure);
        } else {
            copy = marked(route.isScheduled() ? ParkedCopy.inTurn(copy) : copy, consumer, progress, route);
        }
        Optional<UUID> id = parking.parkFailed(route, copy, original());
        if (id.isPresent() && failure != null) {
            consumer.log().parked(route.event());
        }
        OutboxMessage stored = copy;
        id.ifPresent(known ->
                supervision.parked(consumer.name(), () -> ConsumerParking.isUnchanged(route.parksIn(), known, stored)));
        return afterParking(progress, id);
    }

    private OutboxMessage copyFor(Recipient consumer, Route route, Route.Queue queue) {
        return channel.copy(
                consumer,
                route.event(),
                queue.aggregate(),
                progressOf(consumer.name()).isTakenElsewhere());
    }

    /** Marks the copy of an event that has had no call. If its consumer is diverted, the copy's first call then uses no attempt. */
    private OutboxMessage marked(OutboxMessage copy, Recipient consumer, ConsumerProgress progress, Route route) {
        if (progress.wasCalled()) {
            return copy;
        }
        if (progress.isAt(CallVerdict.NotCalled.DIVERTED)
                || consumer.isolation().parksEvents(route.owned().tenant())) {
            return RecordedFailure.markDiverted(copy);
        }
        LocalRow row = row();
        return row != null && row.attempts() > 0 ? copy : RecordedFailure.markUntried(copy);
    }

    /** Records the result of parking. {@code copy} is empty if an operator has removed or changed the event's row. */
    private static NextAction afterParking(ConsumerProgress progress, Optional<UUID> copy) {
        return progress.after(copy.isPresent() ? CallVerdict.DONE : CallVerdict.ABANDONED);
    }

    private @Nullable OutboxEvent original() {
        LocalRow row = row();
        return row == null ? null : row.event();
    }

    @Override
    public String place() {
        Routes.Owned known = owned;
        return channel.channel().placeOf(known == null ? null : known.event());
    }

    @Override
    public Routes.@Nullable Owned batchable() {
        return owned;
    }

    @Override
    public void skip() {
        for (Recipient each : channel.recipients()) {
            if (owned != null
                    && !progressOf(each.name()).isDone()
                    && each.consumer().rejectsGaps()) {
                Route route = route();
                each.consumer().drop(route.event().metadata(), route.scope());
            }
        }
    }

    @Override
    public @Nullable String tenant() {
        Routes.Owned known = owned;
        return known == null ? null : known.tenant();
    }

    @Override
    public boolean isDerived() {
        Routes.Owned known = owned;
        return known != null && known.derived();
    }

    @Override
    public @Nullable StoreHandle store() {
        return routes.lastStoreOf(tenant());
    }
}
