package org.eeoutbox.relay.delivery.call;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.RetryAfterException;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.tenant.TenantNames;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.delivery.park.Hold;
import org.eeoutbox.relay.delivery.park.ParkedCopy;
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

/** The delivery of a parked copy, or of an operator's request to reprocess an event, to the one consumer that it is for. */
final class CopyDelivery implements Delivery, Affinity {

    private static final Duration BEHIND_OWN_QUEUE = Duration.ofSeconds(2);

    private final ChannelDeliveries channel;
    private final Routes routes;
    private final Turns turns;
    private final LocalRow copy;
    private final String consumer;
    private final String source;
    private final Optional<Failure> recorded;
    private volatile @Nullable String tenant;
    private volatile boolean delivered;

    /** A recorded failure takes the place of the copy's first call. */
    CopyDelivery(ChannelDeliveries channel, LocalRow copy, String consumer, String source, Optional<Failure> recorded) {
        this.channel = channel;
        this.routes = channel.routes();
        this.turns = channel.turns(Source.PARKED_COPY, copy);
        this.copy = copy;
        this.consumer = consumer;
        this.source = source;
        this.recorded = recorded;
        this.tenant = ParkedCopy.tenant(copy.event().message())
                .or(() -> TenantNames.of(copy.event().message()))
                .orElse(null);
    }

    @Override
    public Map<String, Action> run(Watch watch, Set<String> leftOut) {
        turns.beginRun();
        Action action;
        try {
            if (!copy.isUnchanged()) {
                action = turns.after(consumer, Verdict.ABANDONED);
            } else {
                action = recorded.isPresent() ? turns.after(consumer, recorded.get()) : deliver(watch);
            }
        } catch (RuntimeException e) {
            // For example, an operator has repaired its headers wrongly.
            action = turns.afterOwnFailure(consumer, e);
        }
        delivered = action.is(Action.Type.ACK);
        return delivered ? Map.of() : Map.of(consumer, action);
    }

    private Action deliver(Watch watch) {
        OutboxMessage message = copy.event().message();
        Tables store = copy.store();
        boolean local = channel.isLocal();
        boolean request = ChannelDeliveries.isRequest(copy.event());
        Envelope event = channel.identify(
                request
                        ? channel.requested(copy.event(), source)
                        : ParkedCopy.restore(message, store.parking().get().followsSkip(copy.event(), consumer)));
        boolean storeWasUnknown = store() == null;
        Route route =
                routes.admit(routes.identify(local ? ChannelDeliveries.relayed(event) : event), local ? store : null);
        tenant = route.owned().tenant();
        if (route.state() == TenantState.RETIRED) {
            channel.caller().drop(route);
            return turns.after(consumer, Verdict.DONE);
        }
        if (storeWasUnknown && store() != null) {
            return turns.after(consumer, Verdict.NotCalled.STORE_FOUND);
        }
        Hold hold = channel.holds().get(consumer);
        if (routes.hasTenants() && hold != null && hold.followsOwnQueue(route, store, message)) {
            Exception reason = new RetryAfterException(
                    "Earlier events of its aggregate are parked under its tenant.", BEHIND_OWN_QUEUE);
            return turns.after(consumer, new Failure(Verdict.Kind.WAIT, consumer, reason, BEHIND_OWN_QUEUE));
        }
        Action action = turns.call(consumer, route, watch);
        return action.is(Action.Type.ACK) && !request && !channel.handOver(copy, consumer, event.metadata())
                ? turns.after(consumer, Verdict.ABANDONED)
                : action;
    }

    @Override
    public void timedOut(Call call, Throwable cause) {
        turns.timedOut(call, cause);
    }

    @Override
    public Affinity affinity() {
        return this;
    }

    @Override
    public @Nullable String tenant() {
        return tenant;
    }

    @Override
    public @Nullable Tables store() {
        return routes.lastStoreOf(tenant);
    }

    @Override
    public boolean metOutage() {
        return turns.metOutage();
    }

    @Override
    public boolean isDelivered() {
        return delivered;
    }
}
