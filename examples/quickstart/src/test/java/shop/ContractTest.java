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
        OrderPlaced sample = new OrderPlaced(new UUID(0, 1), new BigDecimal("19.99"));
        outbox.assertContract(Path.of("outbox-contract.json"), sample);
    }
}
