package org.eeoutbox.tests.tenants.app;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.math.BigDecimal;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.eeoutbox.examples.tenants.OrderPlaced;

/** Each event becomes an invoice of the style's entity. A negative total fails until its order is allowed. */
@ApplicationScoped
public class Consumers {
    static final Set<Long> FAILED = ConcurrentHashMap.newKeySet();
    static final Set<Long> ALLOWED = ConcurrentHashMap.newKeySet();

    @PersistenceContext
    EntityManager em;

    @Inject
    @ConfigProperty(name = "tests.entity")
    String entity;

    @Incoming("orders")
    @Idempotent("billing")
    public void placed(OrderPlaced event) throws ReflectiveOperationException {
        bill(event.orderId(), event.total());
    }

    @Incoming("orders")
    @Idempotent("billing")
    public void overdue(PaymentOverdue event) throws ReflectiveOperationException {
        bill(event.orderId(), event.total());
    }

    @Incoming("imports")
    @Idempotent("importing")
    public void imported(OrderImported event) throws ReflectiveOperationException {
        bill(event.orderId(), event.total());
    }

    private void bill(long order, BigDecimal total) throws ReflectiveOperationException {
        if (total.signum() < 0 && !ALLOWED.contains(order)) {
            FAILED.add(order);
            throw new IllegalArgumentException("The total is negative.");
        }
        Class<?> type = Class.forName(entity);
        Object invoice = type.getConstructor().newInstance();
        type.getField("orderId").setLong(invoice, order);
        type.getField("total").set(invoice, total);
        em.persist(invoice);
    }
}
