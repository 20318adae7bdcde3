package org.eeoutbox.relay.delivery.call;

import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.relay.consumer.ConsumerChannel;
import org.eeoutbox.relay.delivery.isolation.CallSubject;
import org.eeoutbox.relay.delivery.park.ConsumerParking;
import org.eeoutbox.relay.delivery.park.FormerQueue;
import org.eeoutbox.relay.delivery.park.ParkedCopy;
import org.eeoutbox.relay.delivery.park.RecordedFailure;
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

    /** Null while the message cannot be read. */
    private volatile Routes.@Nullable Owned owned;

    /** The row is null for a broker's message. The reader is asked at once, and again in each run for as long as it fails. */
    EventDelivery(ChannelDeliveries channel, Supplier<Routes.Owned> reader, @Nullable LocalRow row) {
        super(
                channel.whole(sourceOf(row), row),
                channel.entries(channel.recipients(), sourceOf(row), row),
                row,
                channel.clock());
        this.channel = channel;
        this.routes = channel.routes();
        this.reader = reader;
        try {
            owned = reader.get();
        } catch (RuntimeException | LinkageError e) {
            // The first run fails with the cause.
        }
    }

    private static EventOrigin sourceOf(@Nullable LocalRow row) {
        return row == null ? EventOrigin.BROKER : EventOrigin.LOCAL;
    }

    @Override
    protected void runEnded() {
        channel.pauseCheck().ran(this);
        Routes.Owned known = owned;
        if (row() == null && known != null && isDelivered()) {
            channel.consumed(known.event());
        }
    }

    @Override
    protected boolean giveTurns(CallSupervision watch) {
        if (!channel.pauseCheck().admits(this)) {
            return true;
        }
        if (channel.isPaused()) {
            // A message waits in memory. A row is released, and is not claimed again until the pause ends.
            whole().after(CallVerdict.NotCalled.PAUSED);
            return row() == null;
        }
        boolean storeWasUnknown = store() == null;
        Route route;
        try {
            route = route();
        } catch (RuntimeException | LinkageError e) {
            ConsumerChannel failed = channel.channel();
            failed.reportFailure();
            whole().withoutParking(channel.judge().classify(failed.policy(), failed.name(), e));
            return true;
        }
        if (route.state() == TenantState.RETIRED) {
            channel.drop(route);
            entries().forEach(each -> each.after(CallVerdict.DONE));
            return true;
        }
        if (storeWasUnknown && store() != null) {
            whole().after(CallVerdict.NotCalled.STORE_FOUND);
            return true;
        }
        for (Recipient consumer : channel.recipients()) {
            ConsumerProgress entry = entry(consumer.name());
            if (entry.awaitsTurn() && channel.pauseCheck().admits(this, consumer)) {
                if (serve(consumer, entry, route, watch).is(NextAction.Type.RELEASE)) {
                    return false;
                }
                if (entry.isAt(CallVerdict.NotCalled.DEFERRED)) {
                    break; // The later consumers keep their place.
                }
            }
        }
        return true;
    }

    private Route route() {
        Routes.Owned known = owned;
        Routes.Owned found = known == null ? reader.get() : routes.again(known);
        owned = found;
        LocalRow row = row();
        return routes.admit(found, row == null ? null : row.store());
    }

    private NextAction serve(Recipient consumer, ConsumerProgress entry, Route route, CallSupervision watch) {
        try {
            LocalRow row = row();
            if (row != null && !row.isUnchanged()) {
                return entry.after(CallVerdict.ABANDONED);
            }
            ConsumerParking hold = consumer.hold();
            NextAction held = hold == null ? null : waitBehindParked(consumer, hold, entry, route);
            if (held != null) {
                return held;
            }
            // A redelivery that has passed its aggregate's parked events would take effect after them if it were
            // diverted.
            boolean passes = row == null && hold != null && consumer.isBypassed(route) && hold.hasQueue(route);
            return call(
                    consumer,
                    entry,
                    route,
                    passes ? CallSubject.Kind.UNDIVERTABLE_EVENT : CallSubject.Kind.EVENT,
                    watch);
        } catch (RuntimeException e) {
            return consumer.afterOwnFailure(entry, e);
        }
    }

    private NextAction call(
            Recipient consumer, ConsumerProgress entry, Route route, CallSubject.Kind subject, CallSupervision watch) {
        NextAction action =
                consumer.call(entry, route, Recipient.subject(subject, route, null), Optional.empty(), watch);
        if (action.is(NextAction.Type.ACK)) {
            consumer.log().recovery(entry, route.event(), row());
        }
        ConsumerParking hold = consumer.hold();
        if (hold == null || !action.is(NextAction.Type.PARK)) {
            return action;
        }
        Failure failure = action.failure().orElse(null);
        try {
            return park(consumer, hold, entry, route, failure, watch);
        } catch (OutboxMessageException unstorable) {
            if (failure == null) {
                return subject == CallSubject.Kind.EVENT && !consumer.isPaused()
                        ? call(consumer, entry, route, CallSubject.Kind.UNDIVERTABLE_EVENT, watch)
                        : entry.withoutParking(CallVerdict.NotCalled.PAUSED);
            }
            // The consumer still gets the wait that it has asked for. Otherwise operators must see why parking fails.
            return failure.kind() == CallVerdict.Kind.WAIT
                    ? entry.withoutParking(failure)
                    : consumer.afterOwnFailure(entry, unstorable);
        }
    }

    /** Null if the aggregate has no parked events that must come first. */
    private @Nullable NextAction waitBehindParked(
            Recipient consumer, ConsumerParking hold, ConsumerProgress entry, Route route) {
        if (hold.followsScheduled(route)) {
            try {
                return park(consumer, hold, entry, route, null, CallSupervision.NONE);
            } catch (OutboxMessageException unstorable) {
                return entry.withoutParking(CallVerdict.NotCalled.PAUSED);
            }
        }
        LocalRow row = row();
        if (row != null && row.isClaimed() && hold.isClear(route, row.queues())) {
            return null;
        }
        for (Route.Queue queue : route.queues()) {
            Supplier<OutboxMessage> copy = () -> channel.copy(consumer, route.event(), queue.aggregate());
            CallVerdict verdict = hold.examine(route, queue, copy).orElse(null);
            if (verdict != null) {
                boolean stuck = verdict == CallVerdict.NotCalled.QUEUE_DRAINS && consumer.isBypassed(route);
                NextAction action = entry.after(stuck ? CallVerdict.NotCalled.QUEUE_IS_BLOCKED : verdict);
                return action.is(NextAction.Type.PARK)
                        ? afterParking(
                                entry, hold.park(queue.store(), marked(copy.get(), consumer, entry, route), original()))
                        : action;
            }
        }
        for (FormerQueue former : hold.former()) {
            NextAction action = waitBehindFormer(consumer, hold, former, entry, route);
            if (action != null) {
                return action;
            }
        }
        return null;
    }

    /** Null unless copies under a former name of the consumer must come first. */
    private @Nullable NextAction waitBehindFormer(
            Recipient consumer, ConsumerParking hold, FormerQueue former, ConsumerProgress entry, Route route) {
        former.refresh(routes.defaultStore());
        for (Route.Queue queue : route.queues()) {
            Supplier<OutboxMessage> copy =
                    () -> channel.copy(consumer, former.name(), route.event(), queue.aggregate());
            CallVerdict verdict = former.next(route, queue)
                    .flatMap(ahead -> former.hold().examine(route, queue, copy))
                    .orElse(null);
            if (verdict == null) {
                continue;
            }
            boolean stuck =
                    verdict == CallVerdict.NotCalled.QUEUE_DRAINS && (former.isInUse() || consumer.isBypassed(route));
            NextAction action = entry.after(stuck ? CallVerdict.NotCalled.QUEUE_IS_BLOCKED : verdict);
            if (!action.is(NextAction.Type.PARK)) {
                return action;
            }
            if (former.isInUse()) {
                return afterParking(entry, former.hold().park(queue.store(), copy.get(), original()));
            }
            LocalRow row = row();
            if (row != null) {
                row.queues().forget(hold, queue);
            }
            OutboxMessage own = channel.copy(consumer, route.event(), queue.aggregate());
            return afterParking(entry, hold.park(queue.store(), own, original()));
        }
        return null;
    }

    /**
     * Starts a queue, after a failure or else because the consumer is paused, diverted or catching up on scheduled events.
     *
     * @throws OutboxMessageException if the event cannot be stored
     */
    private NextAction park(
            Recipient consumer,
            ConsumerParking hold,
            ConsumerProgress entry,
            Route route,
            @Nullable Failure failure,
            CallSupervision watch) {
        LocalRow row = row();
        if (row != null) {
            row.queues().forget(hold, route.home());
        }
        OutboxMessage copy = channel.copy(consumer, route.event(), route.home().aggregate());
        if (failure != null) {
            copy = RecordedFailure.addTo(copy, failure);
        } else {
            copy = marked(route.isScheduled() ? ParkedCopy.inTurn(copy) : copy, consumer, entry, route);
        }
        Optional<UUID> id = hold.parkFailed(route, copy, original());
        if (id.isPresent() && failure != null) {
            consumer.log().parked(route.event());
        }
        OutboxMessage stored = copy;
        id.ifPresent(known ->
                watch.parked(consumer.name(), () -> ConsumerParking.isUnchanged(route.parksIn(), known, stored)));
        return afterParking(entry, id);
    }

    /** A diversion must not cost an event its direct call. */
    private static OutboxMessage marked(OutboxMessage copy, Recipient consumer, ConsumerProgress entry, Route route) {
        boolean diverted = entry.isAt(CallVerdict.NotCalled.DIVERTED)
                || consumer.isolation().parksEvents(route.owned().tenant());
        return diverted && !entry.wasCalled() ? RecordedFailure.markDiverted(copy) : copy;
    }

    /** No copy is made if an operator has removed or changed the row. */
    private static NextAction afterParking(ConsumerProgress entry, Optional<UUID> copy) {
        return entry.after(copy.isPresent() ? CallVerdict.DONE : CallVerdict.ABANDONED);
    }

    private @Nullable OutboxEvent original() {
        LocalRow row = row();
        return row == null ? null : row.event();
    }

    @Override
    public Routes.@Nullable Owned batchable() {
        return owned;
    }

    @Override
    public void skip() {
        for (Recipient each : channel.recipients()) {
            if (owned != null && !entry(each.name()).isDone() && each.consumer().rejectsGaps()) {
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
