package org.eeoutbox.tests.tracing.app;

import io.opentelemetry.api.baggage.Baggage;
import io.opentelemetry.api.trace.Span;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Application;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;

/** The manual's example. A consumer fails for an order whose id begins with the consumer's name. */
@ApplicationPath("api")
public class Shop extends Application {
    @Outboxed(aggregate = "order", type = "order.placed", channel = "orders")
    public record OrderPlaced(@AggregateId String id) {}

    @Outboxed(aggregate = "invoice", type = "invoice.issued", channel = "invoices")
    public record InvoiceIssued(@AggregateId String id) {}

    @Path("orders/{id}")
    @ApplicationScoped
    public static class Orders {
        @Inject
        Event<OrderPlaced> events;

        @Inject
        Consumers consumers;

        @POST
        @Transactional
        public void place(@PathParam("id") String id) {
            events.fire(new OrderPlaced(id));
        }

        @GET
        public String calls(@PathParam("id") String id) {
            return String.join("\n", consumers.callsFor(id));
        }
    }

    @ApplicationScoped
    public static class Consumers {
        private final Map<String, Queue<String>> calls = new ConcurrentHashMap<>();

        @Inject
        Event<InvoiceIssued> events;

        @Incoming("orders")
        @Idempotent("shipping")
        public void ship(OrderPlaced order) {
            called("shipping", order.id());
        }

        @Incoming("orders")
        @Idempotent("billing")
        public void bill(OrderPlaced order) {
            called("billing", order.id());
            events.fire(new InvoiceIssued(order.id()));
        }

        @Incoming("invoices")
        @Idempotent("mailer")
        public void mail(InvoiceIssued invoice) {
            called("mailer", invoice.id());
        }

        /** For each call, the consumer, its trace and its baggage. */
        public Queue<String> callsFor(String order) {
            return calls.computeIfAbsent(order, any -> new ConcurrentLinkedQueue<>());
        }

        private void called(String consumer, String order) {
            Map<String, String> baggage = new TreeMap<>();
            Baggage.current().forEach((name, entry) -> baggage.put(name, entry.getValue()));
            callsFor(order).add(consumer + " " + Span.current().getSpanContext().getTraceId() + " " + baggage);
            if (order.startsWith(consumer)) {
                throw new IllegalStateException("The card 4111 was declined");
            }
        }
    }
}
