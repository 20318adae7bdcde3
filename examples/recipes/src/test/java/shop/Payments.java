package shop;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.eeoutbox.OutboxSchedule;

@ApplicationScoped
@Transactional
public class Payments {

    @Inject
    Event<PaymentOverdue> overdue;

    @Inject
    OutboxSchedule schedule;

    public void expect(UUID orderId) {
        overdue.fire(new PaymentOverdue(orderId, Instant.now().plus(Duration.ofMinutes(30))));
    }

    /** Returns false if the payment is too late. */
    public boolean receive(UUID orderId) {
        return schedule.cancel(PaymentOverdue.class, orderId).inTime();
    }

    public void extend(UUID orderId, Instant due) {
        if (schedule.cancel(PaymentOverdue.class, orderId).inTime()) {
            overdue.fire(new PaymentOverdue(orderId, due));
        }
    }
}
