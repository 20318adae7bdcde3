package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.util.Map;
import org.eeoutbox.quarkus.TestOutbox;
import org.junit.jupiter.api.Test;

/** Gets the broker's address only when the test starts, as from Dev Services. Surefire runs it only by name. */
@QuarkusTest
@WithTestResource(SuppliedBroker.Address.class)
public class SuppliedBroker {
    public static class Address implements QuarkusTestResourceLifecycleManager {
        @Override
        public Map<String, String> start() {
            return Map.of("kafka.bootstrap.servers", "PLAINTEXT://" + System.getProperty("broker"));
        }

        @Override
        public void stop() {}
    }

    @Inject
    Parcels parcels;

    @Inject
    TestOutbox outbox;

    @Test
    void aParcelIsPublished() {
        parcels.send("supplied", 1);
        outbox.relay();

        assertEquals(1, outbox.committed(Parcels.Sent.class).size());

        parcels.send("refused", -1);
        assertEquals("No such number", assertThrows(AssertionError.class, outbox::relay).getCause().getMessage());
    }
}
