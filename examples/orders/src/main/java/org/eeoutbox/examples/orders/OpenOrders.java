package org.eeoutbox.examples.orders;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/**
 * What another service could make of the events: the open orders of each customer, in memory. A set takes an event that
 * comes twice in its stride.
 */
@ApplicationScoped
public class OpenOrders {

    private final Map<String, Set<UUID>> byCustomer = new ConcurrentHashMap<>();

    @Incoming("orders-in")
    public void open(OrderPlaced event) {
        update(event.customer(), event.orderId(), true);
    }

    @Incoming("orders-in")
    public void close(OrderCancelled event) {
        update(event.customer(), event.orderId(), false);
    }

    Set<UUID> of(String customer) {
        return byCustomer.getOrDefault(customer, Set.of());
    }

    private void update(String customer, UUID order, boolean open) {
        byCustomer.compute(customer, (key, before) -> {
            Set<UUID> after = new TreeSet<>(before == null ? Set.of() : before);
            boolean changed = open ? after.add(order) : after.remove(order);
            return changed ? Set.copyOf(after) : before;
        });
    }
}
