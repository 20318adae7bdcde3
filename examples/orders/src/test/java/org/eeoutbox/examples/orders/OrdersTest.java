package org.eeoutbox.examples.orders;

import static java.math.BigDecimal.TEN;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.inject.Inject;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.UUID;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.Test;

@OutboxTest
class OrdersTest {

    @Inject
    OrderService orders;

    @Inject
    OpenOrders openOrders;

    @Test
    void publishesCommittedOrdersOnly(TestOutbox outbox) {
        UUID id = orders.place("alice", TEN).getId();
        outbox.inRolledBackTransaction(() -> orders.place("bob", TEN));

        outbox.relay();

        assertThat(outbox.published(OrderPlaced.class)).containsExactly(new OrderPlaced("alice", id, TEN));
    }

    @Test
    void takesOrdersWhileTheBrokerIsUnavailable(TestOutbox outbox) {
        outbox.failChannel("orders");
        UUID kept = orders.place("alice", TEN).getId();
        orders.cancel(orders.place("alice", TEN).getId());
        outbox.relay();
        assertThat(outbox.pending())
                .extracting(OutboxMessage::type)
                .containsExactly("order.placed", "payment.overdue", "order.placed", "order.cancelled");

        outbox.restoreChannel("orders");
        outbox.relay();

        assertThat(outbox.published())
                .extracting(OutboxMessage::type)
                .containsExactly("order.placed", "order.placed", "order.cancelled");
        outbox.published(OrderPlaced.class).forEach(event -> outbox.receive("orders-in", event));
        outbox.published(OrderCancelled.class).forEach(event -> outbox.receive("orders-in", event));
        assertThat(openOrders.of("alice")).containsExactly(kept);
    }

    @Test
    void cancelsAnOrderThatBillingDeclines(TestOutbox outbox) {
        UUID billed = orders.place("alice", TEN).getId();
        UUID declined = orders.place("alice", new BigDecimal("20000")).getId();

        outbox.receive("invoices", "invoice.written", "{\"orderId\":\"" + billed + "\"}");
        outbox.receive(
                "invoices", "invoice.declined", "{\"orderId\":\"" + declined + "\",\"reason\":\"credit-limit\"}");
        outbox.redeliver();

        assertThat(orders.find(declined).orElseThrow().isCancelled()).isTrue();
        assertThat(outbox.committed(OrderCancelled.class)).containsExactly(new OrderCancelled("alice", declined));
    }

    @Test
    void cancelsAnOrderThatIsNotPaidInTime(TestOutbox outbox) {
        UUID paid = orders.place("alice", TEN).getId();
        UUID unpaid = orders.place("alice", TEN).getId();
        outbox.advanceTime(Duration.ofMinutes(10));
        outbox.relay();
        assertThat(orders.pay(paid).orElseThrow().isPaid()).isTrue();

        outbox.advanceTime(Duration.ofMinutes(20));
        outbox.relay();

        assertThat(outbox.published(OrderCancelled.class)).containsExactly(new OrderCancelled("alice", unpaid));
        assertThat(orders.pay(unpaid).orElseThrow().isPaid()).isFalse();
    }
}
