package org.eeoutbox.tests.shop;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.math.BigDecimal;
import java.util.List;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;
import org.jspecify.annotations.NullMarked;

/** Observes an event, and catches what {@code fire} throws. */
@NullMarked
@ApplicationScoped
@SuppressWarnings("NullAway.Init")
public class Reviews {

    @Outboxed(aggregate = "order", type = "order.submitted", channel = "orders")
    public record Submitted(@AggregateId String orderId, List<String> notes) {}

    public interface Audited {}

    @Outboxed(aggregate = "order", type = "order.settled", channel = "orders")
    public interface Settlement {
        @AggregateId
        String orderId();
    }

    public record CardSettlement(String orderId) implements Settlement, Audited {}

    @Inject
    Event<Object> events;

    @PersistenceContext
    EntityManager em;

    @Transactional
    public void storeAndTry(Runnable publish) {
        PurchaseOrder order = new PurchaseOrder("1", "plain");
        em.persist(order);
        em.flush();
        try {
            publish.run();
        } catch (RuntimeException e) {
            order.setNote("unannounced");
        }
    }

    void audit(@Observes @Priority(-10) Audited event) {
        throw new IllegalStateException("Declined by the audit");
    }

    void first(@Observes @Priority(-1) Submitted event) {
        review("first", event);
    }

    void plain(@Observes Submitted event) {
        review("plain", event);
    }

    void last(@Observes @Priority(Integer.MAX_VALUE) Submitted event) {
        review("last", event);
    }

    private void review(String observer, Submitted event) {
        if (event.orderId().equals(observer)) {
            throw new IllegalStateException("Declined by " + observer);
        }
        event.notes().add(observer);
        events.fire(new OrderPlaced(event.orderId(), BigDecimal.ONE, observer));
    }
}
