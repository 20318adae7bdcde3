package org.eeoutbox.examples.orders;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.OutboxSchedule;

/** The business transactions. */
@ApplicationScoped
@Transactional
public class OrderService {

    static final Duration TIME_TO_PAY = Duration.ofMinutes(30);

    @PersistenceContext
    EntityManager em;

    @Inject
    Event<OrderPlaced> placed;

    @Inject
    Event<OrderCancelled> cancelled;

    @Inject
    Event<PaymentOverdue> overdue;

    @Inject
    OutboxSchedule schedule;

    public Order place(String customer, BigDecimal total) {
        Order order = new Order(UUID.randomUUID(), customer, total);
        em.persist(order);
        placed.fire(new OrderPlaced(customer, order.getId(), total));
        overdue.fire(new PaymentOverdue(order.getId(), Instant.now().plus(TIME_TO_PAY)));
        return order;
    }

    /** Takes the payment only if the deadline is cancelled in time, so an overdue order is never a paid one. */
    public Optional<Order> pay(UUID id) {
        Optional<Order> found = Optional.ofNullable(em.find(Order.class, id, LockModeType.PESSIMISTIC_WRITE));
        if (found.isPresent() && schedule.cancel(PaymentOverdue.class, id).inTime()) {
            found.get().pay();
        }
        return found;
    }

    public Optional<Order> find(UUID id) {
        return Optional.ofNullable(em.find(Order.class, id));
    }

    public Optional<Order> cancel(UUID id) {
        Optional<Order> found = Optional.ofNullable(em.find(Order.class, id, LockModeType.PESSIMISTIC_WRITE));
        found.filter(Order::cancel).ifPresent(order -> {
            schedule.cancel(PaymentOverdue.class, id);
            cancelled.fire(new OrderCancelled(order.getCustomer(), id));
        });
        return found;
    }
}
