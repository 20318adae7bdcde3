package org.eeoutbox.bench.consumers;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.Idempotent;

/** One consumer per measured channel. Each inserts the same row as Spring Modulith's listener. */
@ApplicationScoped
public class Billing {

    static final String TYPE = "order.placed";

    private static final long WAIT_MILLIS = 20;

    @PersistenceContext
    EntityManager em;

    /** Local delivery. */
    @Incoming("outbox")
    @Idempotent("local")
    public void local(OrderPlaced event) {
        bill(event);
    }

    /** Local delivery without deduplication. */
    @Incoming("without-inbox")
    @Transactional
    public void withoutInbox(@ConsumedEvent(type = TYPE) OrderPlaced event) {
        bill(event);
    }

    /** Local delivery on the defaults. */
    @Incoming("default-concurrency")
    @Idempotent("default-concurrency")
    public void defaultConcurrency(@ConsumedEvent(type = TYPE) OrderPlaced event) {
        bill(event);
    }

    /** Local delivery that would retry and quarantine a failing event without parking it. */
    @Incoming("quarantining")
    @Idempotent("quarantining")
    public void quarantining(@ConsumedEvent(type = TYPE) OrderPlaced event) {
        bill(event);
    }

    /** Local delivery in batches. */
    @Incoming("batched")
    @Idempotent("batched")
    public void batched(@ConsumedEvent(type = TYPE) OrderPlaced event) {
        bill(event);
    }

    /** Local delivery of events of which some fail. */
    @Incoming("failing")
    @Idempotent("failing")
    public void failing(@ConsumedEvent(type = TYPE) OrderPlaced event) {
        billOrFail(event);
    }

    /** The same in batches. */
    @Incoming("failing-batched")
    @Idempotent("failing-batched")
    public void failingBatched(@ConsumedEvent(type = TYPE) OrderPlaced event) {
        billOrFail(event);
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

    /** Through outbox-kafka, on the defaults. */
    @Incoming("own-default")
    @Idempotent("own-default")
    public void ownDefault(OrderPlaced event) {
        bill(event);
    }

    /** Through outbox-kafka, on as many threads as a local channel. */
    @Incoming("own-like-local")
    @Idempotent("own-like-local")
    public void ownLikeLocal(OrderPlaced event) {
        bill(event);
    }

    /** Through outbox-kafka, in batches. */
    @Incoming("own-batched")
    @Idempotent("own-batched")
    public void ownBatched(OrderPlaced event) {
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

    /** Fails after the insert, so that a missing rollback shows. */
    private void billOrFail(OrderPlaced event) {
        bill(event);
        if (!event.order().currency().equals("EUR")) {
            throw new IllegalArgumentException("The order has an unknown currency");
        }
    }

    private void bill(OrderPlaced event) {
        em.createNativeQuery("INSERT INTO effect (order_id, change, total) VALUES (?1, ?2, ?3)")
                .setParameter(1, event.orderId())
                .setParameter(2, event.change())
                .setParameter(3, event.order().total())
                .executeUpdate();
    }
}
