package org.eeoutbox.tests.tenants.app;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.inject.Inject;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.PostPersist;
import jakarta.persistence.Table;
import jakarta.persistence.Transient;
import jakarta.transaction.Transactional;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.UUID;
import org.eeoutbox.OutboxSchedule;
import org.eeoutbox.examples.tenants.OrderPlaced;

@ApplicationScoped
@Transactional
public class Actions {

    /** Fires during the commit's flush. Its row belongs to no order, and borrows a table that every tenant has. */
    @Entity(name = "Draft")
    @Table(name = "invoice")
    public static class Draft {
        @Id
        String id = UUID.randomUUID().toString();

        @Transient
        OrderPlaced event;

        @PostPersist
        void inserted() {
            CDI.current().getBeanManager().getEvent().fire(event);
        }
    }

    @PersistenceContext
    EntityManager em;

    @Inject
    Event<OrderPlaced> placed;

    @Inject
    Event<OrderImported> imported;

    @Inject
    Event<PaymentOverdue> overdue;

    @Inject
    OutboxSchedule schedule;

    public void fire(String channel, long order, BigDecimal total) {
        if (channel.equals("orders")) {
            placed.fire(new OrderPlaced(order, total));
        } else {
            imported.fire(new OrderImported(order, total));
        }
    }

    public void fireFromCallback(long order, BigDecimal total) {
        Draft draft = new Draft();
        draft.event = new OrderPlaced(order, total);
        em.persist(draft);
    }

    public void schedule(long order, BigDecimal total) {
        overdue.fire(new PaymentOverdue(order, total, Duration.ofDays(1)));
    }

    public int cancel(long order) {
        return schedule.cancel(PaymentOverdue.class, order).count();
    }
}
