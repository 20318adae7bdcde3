package org.eeoutbox.tests.payara.awaiting;

import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ejb.Stateless;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;

/** A shop whose invoices need a role. Each test adds the consumer that writes them. */
public final class GuardedShop {
    private GuardedShop() {}

    @Outboxed(aggregate = "order", type = "order.placed", channel = "orders")
    public record OrderPlaced(@AggregateId String id) {}

    @Stateless
    public static class Orders {
        @Inject
        Event<OrderPlaced> placed;

        public void place(String id) {
            placed.fire(new OrderPlaced(id));
        }
    }

    @Stateless
    public static class Invoices {
        private static final List<String> CREATED = new CopyOnWriteArrayList<>();

        @RolesAllowed("billing")
        public void create(OrderPlaced order) {
            CREATED.add(order.id());
        }

        @PermitAll
        public List<String> all() {
            return List.copyOf(CREATED);
        }
    }
}
