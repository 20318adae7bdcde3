package org.eeoutbox.relay.delivery.call;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Supplier;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.delivery.park.Hold;
import org.eeoutbox.relay.delivery.park.RecordedFailure;
import org.eeoutbox.relay.delivery.route.Affinity;
import org.eeoutbox.relay.delivery.route.Route;
import org.eeoutbox.relay.delivery.route.Routes;
import org.eeoutbox.relay.delivery.route.Tables;
import org.eeoutbox.relay.delivery.route.TenantState;
import org.eeoutbox.relay.delivery.rules.Action;
import org.eeoutbox.relay.delivery.rules.Source;
import org.eeoutbox.relay.delivery.rules.Verdict;
import org.eeoutbox.relay.delivery.rules.Verdict.Failure;
import org.eeoutbox.relay.delivery.schedule.Watch;
import org.jspecify.annotations.Nullable;

/** The delivery of a local event or a broker's message to all consumers of its channel. It parks the event for those that fail. */
final class EventDelivery implements Delivery, Affinity {

    private final ChannelDeliveries channel;
    private final Routes routes;
    private final Turns turns;
    private final @Nullable LocalRow row;
    private final Set<String> remaining;
    private final Supplier<Routes.Owned> reader;

    /** The actions of the current run. If a later call hangs, the run that takes over reports them instead of calling again. */
    private final Map<String, Action> unreported = Collections.synchronizedMap(new LinkedHashMap<>());

    /** Null while the message cannot be read. */
    private volatile Routes.@Nullable Owned owned;

    /** The row is null for a broker's message. The reader is asked at once, and again in each run for as long as it fails. */
    EventDelivery(ChannelDeliveries channel, Supplier<Routes.Owned> reader, @Nullable LocalRow row) {
        this.channel = channel;
        this.routes = channel.routes();
        this.turns = channel.turns(row == null ? Source.BROKER : Source.LOCAL, row);
        this.row = row;
        this.remaining = new CopyOnWriteArraySet<>(channel.consumers());
        this.reader = reader;
        try {
            owned = reader.get();
        } catch (RuntimeException | LinkageError e) {
            // The first run fails with the cause.
        }
    }

    @Override
    public Map<String, Action> run(Watch watch, Set<String> leftOut) {
        turns.beginRun();
        if (leftOut.contains(NO_CONSUMER) || leftOut.containsAll(remaining)) {
            return Map.of();
        }
        boolean storeWasUnknown = store() == null;
        Route route;
        try {
            route = route();
        } catch (RuntimeException | LinkageError e) {
            channel.reportFailure();
            return Map.of(NO_CONSUMER, turns.afterOwnFailure(NO_CONSUMER, e));
        }
        if (route.state() == TenantState.RETIRED) {
            channel.caller().drop(route);
            remaining.clear();
            return Map.of();
        }
        if (storeWasUnknown && store() != null) {
            return Map.of(NO_CONSUMER, turns.after(NO_CONSUMER, Verdict.NotCalled.STORE_FOUND));
        }
        for (String consumer : List.copyOf(remaining)) {
            if (!leftOut.contains(consumer) && !unreported.containsKey(consumer)) {
                Action action = serve(consumer, route, watch);
                if (action.is(Action.Type.RELEASE)) {
                    return Map.of(consumer, action);
                } else if (action.is(Action.Type.ACK)) {
                    remaining.remove(consumer);
                } else {
                    unreported.put(consumer, action);
                }
            }
        }
        Map<String, Action> open = unreported.isEmpty() ? Map.of() : new LinkedHashMap<>(unreported);
        unreported.clear();
        return open;
    }

    private Route route() {
        Routes.Owned known = owned;
        Routes.Owned found = known == null ? reader.get() : routes.again(known);
        owned = found;
        return routes.admit(found, row == null ? null : row.store());
    }

    private Action serve(String consumer, Route route, Watch watch) {
        try {
            if (row != null && !row.isUnchanged()) {
                return turns.after(consumer, Verdict.ABANDONED);
            }
            Hold hold = channel.holds().get(consumer);
            Action held = hold == null ? null : waitBehindParked(consumer, hold, route);
            if (held != null) {
                return held;
            }
            Action action = turns.call(consumer, route, watch);
            return hold != null && action.is(Action.Type.PARK)
                    ? parkFailed(consumer, hold, route, action.failure().orElseThrow())
                    : action;
        } catch (RuntimeException e) {
            return turns.afterOwnFailure(consumer, e);
        }
    }

    /** Null if the aggregate has no parked events that must come first. */
    private @Nullable Action waitBehindParked(String consumer, Hold hold, Route route) {
        if (row != null && row.isClaimed() && hold.isClear(route, row.queues())) {
            return null;
        }
        for (Route.Queue queue : route.queues()) {
            Supplier<OutboxMessage> copy = () -> channel.copy(consumer, route.event(), queue.aggregate());
            Verdict verdict = hold.examine(route, queue, copy).orElse(null);
            if (verdict != null) {
                Action action = turns.after(consumer, verdict);
                return action.is(Action.Type.PARK)
                        ? afterParking(consumer, hold.park(queue.store(), copy.get(), original()))
                        : action;
            }
        }
        return null;
    }

    private Action parkFailed(String consumer, Hold hold, Route route, Failure failure) {
        if (row != null) {
            row.queues().forget(hold, route.home());
        }
        Optional<UUID> id;
        try {
            OutboxMessage copy =
                    channel.copy(consumer, route.event(), route.home().aggregate());
            id = hold.parkFailed(route, RecordedFailure.addTo(copy, failure), original());
        } catch (OutboxMessageException unstorable) {
            // The consumer still gets the wait that it has asked for. Otherwise operators must see why parking fails.
            return failure.kind() == Verdict.Kind.WAIT
                    ? turns.withoutParking(consumer, failure)
                    : turns.afterOwnFailure(consumer, unstorable);
        }
        id.ifPresent(copy -> channel.logParked(consumer, route.event(), copy));
        return afterParking(consumer, id);
    }

    /** No copy is made if an operator has removed or changed the row. */
    private Action afterParking(String consumer, Optional<UUID> copy) {
        return turns.after(consumer, copy.isPresent() ? Verdict.DONE : Verdict.ABANDONED);
    }

    private @Nullable OutboxEvent original() {
        return row == null ? null : row.event();
    }

    @Override
    public Optional<Outstanding> outstanding() {
        return Optional.ofNullable(owned).map(event -> new Outstanding(event, remaining, row, turns::next));
    }

    @Override
    public void timedOut(Call call, Throwable cause) {
        turns.timedOut(call, cause);
    }

    @Override
    public void skip() {
        for (String consumer : owned == null ? Set.<String>of() : remaining) {
            channel.drop(consumer, this::route);
        }
    }

    @Override
    public Affinity affinity() {
        return this;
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
    public @Nullable Tables store() {
        return routes.lastStoreOf(tenant());
    }

    @Override
    public boolean metOutage() {
        return turns.metOutage();
    }

    @Override
    public boolean isDelivered() {
        return remaining.isEmpty();
    }
}
