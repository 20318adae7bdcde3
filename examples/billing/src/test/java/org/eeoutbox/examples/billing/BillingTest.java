package org.eeoutbox.examples.billing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import jakarta.inject.Inject;
import java.math.BigDecimal;
import java.util.UUID;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.Test;

@OutboxTest
class BillingTest {

    private final UUID order = UUID.randomUUID();

    @Inject
    InvoicesResource invoices;

    @Test
    void billsAndCancelsOnceAlthoughEventsArriveTwice(TestOutbox outbox) {
        outbox.receive("orders", new OrderPlaced("alice", order, new BigDecimal("10000.00")));
        outbox.receive("orders", new OrderCancelled(order));

        outbox.redeliver();

        assertThat(invoices.of("alice"))
                .extracting(Invoice::getOrderId, Invoice::isCancelled)
                .containsExactly(tuple(order, true));
        assertThat(outbox.committed())
                .extracting(OutboxMessage::type)
                .containsExactly("invoice.written", "invoice.cancelled");
    }

    @Test
    void declinesAnOrderAboveTheCreditLimit(TestOutbox outbox) {
        outbox.receive("orders", new OrderPlaced("alice", order, new BigDecimal("10000.01")));
        assertThat(outbox.committed(InvoiceDeclined.class))
                .containsExactly(new InvoiceDeclined("alice", order, "credit-limit"));

        // The orders service compensates, and the saga ends.
        outbox.receive("orders", new OrderCancelled(order));

        assertThat(invoices.of("alice")).isEmpty();
        assertThat(outbox.committed()).extracting(OutboxMessage::type).containsExactly("invoice.declined");
    }
}
