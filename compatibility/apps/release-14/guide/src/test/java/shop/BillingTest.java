package shop;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.inject.Inject;
import java.math.BigDecimal;
import org.eeoutbox.PermanentFailureException;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.Test;

@OutboxTest
class BillingTest {
    @Inject
    Orders orders;

    @Test
    void aNegativeTotalIsQuarantined(TestOutbox outbox) {
        outbox.expectFailure(PermanentFailureException.class);
        orders.place(new BigDecimal("-1"));

        outbox.relay();

        assertThat(outbox.quarantined()).hasSize(1);
        assertThat(orders.invoices()).isEmpty();
    }
}
