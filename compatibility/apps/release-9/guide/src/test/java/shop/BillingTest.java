package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import jakarta.inject.Inject;
import java.math.BigDecimal;
import org.eeoutbox.testing.junit.ConsumerFailedException;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.Test;

@OutboxTest
class BillingTest {
    @Inject
    Orders orders;

    @Test
    void aNegativeTotalIsQuarantined(TestOutbox outbox) {
        orders.place(new BigDecimal("-1"));
        outbox.relay(); // The call fails, and the event is set aside for billing.

        assertThrows(ConsumerFailedException.class, outbox::relay);
        assertEquals(1, outbox.quarantined().size());
    }
}
