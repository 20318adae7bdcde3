package org.eeoutbox.tests.tenants.app;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.math.BigDecimal;
import java.time.Duration;
import org.eeoutbox.OutboxSchedule;
import org.eeoutbox.examples.tenants.OrderPlaced;

@ApplicationScoped
@Transactional
public class Actions {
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

    public void schedule(long order, BigDecimal total) {
        overdue.fire(new PaymentOverdue(order, total, Duration.ofDays(1)));
    }

    public int cancel(long order) {
        return schedule.cancel(PaymentOverdue.class, order).count();
    }
}
