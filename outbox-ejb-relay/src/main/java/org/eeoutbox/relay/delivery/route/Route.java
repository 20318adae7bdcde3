package org.eeoutbox.relay.delivery.route;

import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.relay.consumer.TenantScope;
import org.eeoutbox.relay.delivery.route.Aggregates.Aggregate;
import org.jspecify.annotations.Nullable;

/**
 * The tenant as which one event is delivered, and where it is parked.
 *
 * @param state that of its tenant; unless it is active, the scope refuses all work
 * @param store that of its tenant, on which its calls depend
 * @param parksIn where it is parked if it fails
 * @param fallback where its predecessors were parked while their tenant was missing or unknown
 */
public record Route(
        Routes.Owned owned,
        TenantScope scope,
        TenantState state,
        StoreHandle store,
        StoreHandle parksIn,
        StoreHandle fallback) {

    /** The parked copies of one aggregate in one store. */
    public record Queue(StoreHandle store, Aggregate aggregate) {}

    /** Whether work can run as its tenant. */
    public boolean admitted() {
        return state == TenantState.ACTIVE;
    }

    /** The event, with its tenant as an attribute even if that was derived. */
    public Envelope event() {
        return owned.event();
    }

    /**
     * The route of another event of the same tenant and channel.
     *
     * @param local the store of its row; null for a broker's message
     */
    public Route with(Routes.Owned other, @Nullable StoreHandle local) {
        return local == null
                ? new Route(other, scope, state, store, parksIn, fallback)
                : new Route(other, scope, state, store, local, local);
    }

    /** Whether the event was scheduled. An aggregate's scheduled events keep their order among themselves, unless one fails. */
    public boolean isScheduled() {
        EventMetadata event = event().metadata();
        return event.attribute("availableat").isPresent()
                && Aggregates.of(event).isPresent()
                && Aggregates.ordering(event).isEmpty();
    }

    /** Where a failure puts the event. */
    public Queue home() {
        return new Queue(parksIn, Aggregates.ofCopy(event().metadata()));
    }

    /** The queues that the event must not pass; none if it is unordered. It joins the first that has copies. */
    public List<Queue> queues() {
        Aggregate aggregate = Aggregates.ordering(event().metadata()).orElse(null);
        if (aggregate == null) {
            return List.of();
        }
        List<Queue> queues = new ArrayList<>(3);
        if (owned.derived()) {
            queues.add(new Queue(
                    fallback, Aggregates.withoutTenant(event().metadata()).orElseThrow()));
        }
        if (!parksIn.is(fallback)) {
            queues.add(new Queue(fallback, aggregate));
        }
        queues.add(new Queue(parksIn, aggregate));
        return queues;
    }
}
