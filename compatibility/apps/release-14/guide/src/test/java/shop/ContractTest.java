package shop;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.UUID;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.Test;

@OutboxTest
class ContractTest {
    @Test
    void storedEventsStayReadable(TestOutbox outbox) {
        UUID id = new UUID(0, 1);
        outbox.assertContract(
                Path.of("outbox-contract.json"),
                new OrderPlaced(id, new BigDecimal("19.99")),
                new OrderCancelled(id, "mistake"));
    }
}
