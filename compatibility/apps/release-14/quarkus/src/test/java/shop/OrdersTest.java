package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quarkus.test.TestTransaction;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.math.BigDecimal;
import java.util.UUID;
import org.eeoutbox.quarkus.TestOutbox;
import org.junit.jupiter.api.Test;

@QuarkusTest
class OrdersTest {
    @Inject
    Orders orders;

    @Inject
    TestOutbox outbox;

    @Test
    @TestTransaction
    void anOrderFiresItsEvent() {
        orders.place(new BigDecimal("5.00"));

        assertEquals(new BigDecimal("5.00"), outbox.fired(OrderPlaced.class).get(0).total());
    }

    @Test
    void anOrderIsBilled() {
        orders.place(new BigDecimal("12.50"));
        outbox.relay();

        assertEquals(1, invoicesOf("12.50"));
    }

    @Test
    void billingWritesAnInvoice() {
        outbox.receive("orders", new OrderPlaced(UUID.randomUUID(), new BigDecimal("7.00")));

        assertEquals(1, invoicesOf("7.00"));
    }

    private long invoicesOf(String total) {
        return orders.invoices().stream().filter(each -> each.total.equals(new BigDecimal(total))).count();
    }
}
