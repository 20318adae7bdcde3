package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quarkus.test.junit.QuarkusTest;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.math.BigDecimal;
import java.util.UUID;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.eeoutbox.PermanentFailureException;
import org.eeoutbox.quarkus.TestOutbox;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** QuarkusFailuresIT checks that exactly the tests whose names begin with "red" fail. */
@QuarkusTest
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FailuresTest {
    private static final BigDecimal BUG = BigDecimal.ZERO;
    private static final BigDecimal REFUSED = new BigDecimal("-1");

    @ApplicationScoped
    static class Audit {
        @Incoming("orders")
        @Idempotent("audit")
        void on(OrderPlaced event) {
            if (event.total().equals(BUG)) {
                throw new NullPointerException("No auditor");
            }
            if (event.total().equals(REFUSED)) {
                throw new PermanentFailureException("Negative");
            }
        }
    }

    @Inject
    Orders orders;

    @Inject
    TestOutbox outbox;

    @Test
    @Order(1)
    void leavesAFailingEventBehind() {
        orders.place(BUG);

        assertEquals(1, outbox.committed(OrderPlaced.class).size());
    }

    @Test
    @Order(2)
    void anEarlierTestsFailureIsNotReported() {
        orders.place(BigDecimal.TEN);
        outbox.relay();

        assertEquals(2, orders.invoices().size());
    }

    @Test
    @Order(3)
    void redWithAnUnmetExpectation() {
        outbox.expectFailure(NullPointerException.class);
        outbox.relay();
    }

    @Test
    void redWithABrokenConsumer() {
        int before = orders.invoices().size();
        orders.place(BUG);
        outbox.relay();

        assertEquals(before + 1, orders.invoices().size());
    }

    @Test
    void anUnexpectedFailureIsThrownOnceAndTheOthersHaveTheEvent() {
        int before = orders.invoices().size();
        outbox.expectFailure(PermanentFailureException.class);
        orders.place(REFUSED);
        orders.place(BUG);

        assertInstanceOf(NullPointerException.class, assertThrows(AssertionError.class, outbox::relay).getCause());
        assertEquals(before + 2, orders.invoices().size());
        outbox.relay();
    }

    @Test
    void relayQuarantinesAPermanentFailure() {
        int before = outbox.quarantined().size();
        outbox.expectFailures();
        orders.place(REFUSED);
        outbox.relay();

        assertEquals(before + 1, outbox.quarantined().size());
    }

    @Test
    void receiveQuarantinesAPermanentFailure() {
        int quarantined = outbox.quarantined().size();
        int invoices = orders.invoices().size();

        AssertionError error = assertThrows(AssertionError.class, () -> outbox.receive("orders", new OrderPlaced(UUID.randomUUID(), REFUSED)));
        outbox.receive("orders", new OrderPlaced(UUID.randomUUID(), BigDecimal.ONE));

        assertTrue(error.getMessage().startsWith("The consumer 'audit' of channel 'orders'"), error.getMessage());
        assertEquals(quarantined + 1, outbox.quarantined().size());
        assertEquals(invoices + 2, orders.invoices().size());
    }
}
