package org.eeoutbox.relay.delivery.route;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.relay.consumer.TenantScope;
import org.eeoutbox.relay.delivery.route.Aggregates.Aggregate;
import org.jspecify.annotations.Nullable;

/**
 * The tenant as which one event is delivered, and where it is parked.
 *
 * @param state the tenant's state; unless it is active, the scope refuses all work
 * @param store the tenant's store, on which the event's calls depend
 * @param parksIn the store in which the event is parked if it fails
 * @param fallback the store in which its predecessors were parked while their tenant was missing or unknown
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

    /** Whether the event's tenant is active, so that work can run as that tenant. */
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

    /** Returns the queue in which the event is parked if it fails. */
    public Queue home() {
        return new Queue(parksIn, Aggregates.ofCopy(event().metadata()));
    }

    /**
     * Returns the queues of parked copies that the event must not overtake; none if it is unordered. The event joins
     * the first queue that is not empty.
     */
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
        return Collections.unmodifiableList(queues);
    }
}
