package org.eeoutbox.bench.consumers;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;

/** One consumer per measured channel. Each inserts the same row as Spring Modulith's listener. */
@ApplicationScoped
public class Billing {

    private static final long WAIT_MILLIS = 20;

    @PersistenceContext
    EntityManager em;

    /** Local delivery. */
    @Incoming("outbox")
    @Idempotent("local")
    public void local(OrderPlaced event) {
        bill(event);
    }

    /** From Kafka, without waiting. */
    @Incoming("fast")
    @Idempotent("fast")
    public void fast(OrderPlaced event) {
        bill(event);
    }

    /** The same through outbox-kafka. */
    @Incoming("own")
    @Idempotent("own")
    public void own(OrderPlaced event) {
        bill(event);
    }

    /** Through outbox-kafka, one event at a time. */
    @Incoming("own-single")
    @Idempotent("own-single")
    public void ownSingle(OrderPlaced event) {
        bill(event);
    }

    /** Through smallrye-kafka, one event at a time. */
    @Incoming("single")
    @Idempotent("single")
    public void single(OrderPlaced event) {
        bill(event);
    }

    /** From Kafka, one call at a time. */
    @Incoming("serial")
    @Idempotent("serial")
    public void serial(OrderPlaced event) throws InterruptedException {
        waitAndBill(event);
    }

    /** From Kafka, several calls at a time. */
    @Incoming("concurrent")
    @Idempotent("concurrent")
    public void concurrent(OrderPlaced event) throws InterruptedException {
        waitAndBill(event);
    }

    /** The wait stands for a request to another service. */
    private void waitAndBill(OrderPlaced event) throws InterruptedException {
        Thread.sleep(WAIT_MILLIS);
        bill(event);
    }

    private void bill(OrderPlaced event) {
        em.createNativeQuery("INSERT INTO effect (order_id, change, total) VALUES (?1, ?2, ?3)")
                .setParameter(1, event.orderId())
                .setParameter(2, event.change())
                .setParameter(3, event.order().total())
                .executeUpdate();
    }
}
