package org.eeoutbox.tests.debezium;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.math.BigDecimal;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;

/** Consumes the topics of a producer that has its own outbox table and Debezium's router. */
@ApplicationScoped
public class Billing {

    public record Order(String customer, BigDecimal total) {}

    @PersistenceContext
    EntityManager em;

    @Incoming("orders")
    @Idempotent("billing")
    public void on(Order order, EventMetadata metadata) {
        insert("orders", order, metadata);
    }

    @Incoming("typed")
    @Idempotent("audit")
    public void onPlaced(@ConsumedEvent(type = "OrderPlaced") Order order, EventMetadata metadata) {
        insert("typed", order, metadata);
    }

    @Incoming("converted")
    @Idempotent("converted")
    public void onConverted(Order order, EventMetadata metadata) {
        insert("converted", order, metadata);
    }

    private void insert(String channel, Order order, EventMetadata metadata) {
        em.createNativeQuery("INSERT INTO invoice (channel, line) VALUES (?1, ?2)")
                .setParameter(1, channel)
                .setParameter(
                        2,
                        metadata.key().orElseThrow() + " "
                                + (order == null ? "deleted" : order.customer() + " " + order.total()))
                .executeUpdate();
    }
}
