package shop;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.inject.Inject;
import java.math.BigDecimal;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.Test;

@OutboxTest
class OrdersTest {
    @Inject
    Orders orders;

    @Test
    void aCancellationReachesTheInvoice(TestOutbox outbox) {
        String id = orders.place(BigDecimal.TEN);
        orders.cancel(id, "mistake");

        outbox.relay();

        assertThat(outbox.published(OrderCancelled.class)).extracting(OrderCancelled::reason).containsExactly("mistake");
        assertThat(orders.invoices()).singleElement().matches(invoice -> invoice.cancelled);
    }

    @Test
    void aRolledBackOrderIsNotBilled(TestOutbox outbox) {
        outbox.inRolledBackTransaction(() -> orders.place(BigDecimal.TEN));

        outbox.relay();

        assertThat(outbox.published()).isEmpty();
        assertThat(orders.invoices()).isEmpty();
    }
}
