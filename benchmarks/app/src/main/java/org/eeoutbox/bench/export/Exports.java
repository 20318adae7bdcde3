package org.eeoutbox.bench.export;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.bench.kit.Order;
import org.eeoutbox.bench.kit.Orders;

/** Three ways from a business transaction to Kafka. Each of the two indirect ones has a local channel with one consumer. */
@ApplicationScoped
public class Exports {

    private static final int AGGREGATES = 1_000;

    /** The event that reaches Kafka. */
    @Outboxed(aggregate = "order", type = "sale.made", channel = "sales")
    public record Sale(int change, Order order, @AggregateId String orderId) {}

    /** A local event that a consumer forwards. */
    @Outboxed(aggregate = "order", type = "order.forwarded", channel = "forwarded")
    public record Forwarded(
            int change, Order order, @AggregateId String orderId) {}

    /** A local event that an observer forwards. */
    @Outboxed(aggregate = "order", type = "order.observed", channel = "observed")
    public record Observed(
            int change, Order order, @AggregateId String orderId) {}

    @Inject
    @SuppressWarnings("NullAway.Init")
    Event<Object> events;

    /** Fires the events with these numbers in one transaction. */
    @Transactional
    public void fire(String way, int from, int until) {
        for (int number = from; number < until; number++) {
            String id = "order-" + number % AGGREGATES;
            Order order = Orders.sample(number);
            events.fire(
                    switch (way) {
                        case "consumer" -> new Forwarded(number, order, id);
                        case "observer" -> new Observed(number, order, id);
                        default -> new Sale(number, order, id);
                    });
        }
    }

    /** The guide's way. */
    @Incoming("forwarded")
    @Idempotent("export")
    public void forward(Forwarded event) {
        events.fire(new Sale(event.change(), event.order(), event.orderId()));
    }

    void forwardAtOnce(@Observes Observed event) {
        events.fire(new Sale(event.change(), event.order(), event.orderId()));
    }

    /** Stands for the application's own consumer. */
    @Incoming("observed")
    @Idempotent("local")
    public void consume(Observed event) {}
}
