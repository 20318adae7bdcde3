package org.eeoutbox.tests.delivery;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.PermanentFailureException;
import org.eeoutbox.operations.ConsumerView;
import org.eeoutbox.operations.EventView;

/** An application whose consumers fail on request. Each effect is a row {@code <consumer>:<item>}. */
public final class Incident {

    /** The effects that fail, with what they throw. */
    static final Map<String, RuntimeException> FAILURES = new ConcurrentHashMap<>();

    private Incident() {}

    static void reset() {
        FAILURES.clear();
        Effects.update(TenantShop.EFFECTS);
    }

    static void reject(String... effects) {
        Set.of(effects).forEach(effect -> FAILURES.put(effect, new PermanentFailureException("Rejected " + effect)));
    }

    /** Such as {@code PUBLISHED billing=PARKED shipping=PROCESSED}. */
    static List<String> summaries(List<EventView> events) {
        return events.stream()
                .map(event -> event.consumers().stream()
                        .map(consumer -> " " + consumer.name() + "=" + consumer.state())
                        .collect(Collectors.joining("", event.state().name(), "")))
                .toList();
    }

    static ConsumerView at(String consumer, EventView event) {
        return event.consumers().stream()
                .filter(each -> each.name().equals(consumer))
                .findFirst()
                .orElseThrow();
    }

    @Outboxed(aggregate = "order", type = "placed", channel = "orders")
    public record Placed(@AggregateId String id, String item) {}

    @Outboxed(aggregate = "order", type = "viewed", channel = "orders", ordered = false)
    public record Viewed(@AggregateId String id, String item) {}

    /** Its channel does not park. */
    @Outboxed(aggregate = "order", type = "returned", channel = "returns")
    public record Returned(@AggregateId String id, String item) {}

    @ConsumedEvent(type = "paid")
    public record Paid(String item) {}

    @ApplicationScoped
    public static class Desk {
        @Inject
        Event<Object> events;

        @PersistenceContext
        EntityManager em;

        @Transactional
        public void fire(Object event) {
            events.fire(event);
        }

        @Transactional
        public void apply(String effect) {
            em.createNativeQuery("INSERT INTO effect (name) VALUES (?)")
                    .setParameter(1, effect)
                    .executeUpdate();
            if (FAILURES.containsKey(effect)) {
                throw FAILURES.get(effect);
            }
        }
    }

    @ApplicationScoped
    public static class Billing {
        @Inject
        Desk desk;

        @Incoming("orders")
        @Idempotent("billing")
        public void placed(Placed event) {
            desk.apply("billing:" + event.item());
        }

        @Incoming("orders")
        @Idempotent("billing")
        public void viewed(Viewed event) {
            desk.apply("billing:" + event.item());
        }

        @Incoming("returns")
        @Idempotent("billing")
        public void returned(Returned event) {
            desk.apply("billing:" + event.item());
        }
    }

    @ApplicationScoped
    public static class Warehouse {
        @Inject
        Desk desk;

        @Incoming("orders")
        @Idempotent("shipping")
        public void placed(Placed event) {
            desk.apply("shipping:" + event.item());
        }

        @Incoming("returns")
        @Idempotent("stock")
        public void returned(Returned event) {
            desk.apply("stock:" + event.item());
        }

        @Incoming("payments")
        @Idempotent("ledger")
        public void paid(Paid event) {
            desk.apply("ledger:" + event.item());
        }
    }

    /** Has no inbox. */
    @ApplicationScoped
    public static class Mailer {
        @Inject
        Desk desk;

        @Incoming("orders")
        public void placed(Placed event) {
            desk.apply("Mailer:" + event.item());
        }
    }
}
