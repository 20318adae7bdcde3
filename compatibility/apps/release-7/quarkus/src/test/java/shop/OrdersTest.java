package shop;

import static org.awaitility.Awaitility.await;

import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.math.BigDecimal;
import java.time.Duration;
import org.junit.jupiter.api.Test;

@QuarkusTest
class OrdersTest {
    @Inject
    Orders orders;

    @Test
    void anOrderIsBilled() {
        orders.place(new BigDecimal("12.50"));

        await().atMost(Duration.ofMinutes(1))
                .until(() -> QuarkusTransaction.requiringNew().call(orders::invoices).size() == 1);
    }
}
