package org.eeoutbox.tests.multinode;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Postgres;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Another producer's message with more headers than an application may fire, such as a stack trace. */
@Tag("smoke")
@Tag("guard")
class LongHeadersIT extends Deployed {
    private static final String TRACE = "\tat erp.Export.run(Export.java:42)\n".repeat(3_000);

    @Override
    DatabaseServer startServer() {
        return Postgres.builder().fsync(false).start();
    }

    private static Envelope message(String key, int quantity, Map<String, String> headers) {
        Map<String, String> attributes =
                Map.of("id", UUID.randomUUID().toString(), "source", "/other", "type", "order.placed", "subject", key);
        byte[] payload = ("{\"order\":\"42\",\"quantity\":" + quantity + "}").getBytes(UTF_8);
        return new Envelope(EventMetadata.of(attributes, headers), payload);
    }

    private List<String> billed() throws SQLException {
        return database.strings("SELECT name FROM effect WHERE name LIKE 'billing%' ORDER BY id");
    }

    @Test
    void onlyItsKeyWaitsAndItsHeadersAreStoredWhole() throws SQLException {
        Shop.billing = event -> {
            if (event.quantity() == 1) {
                throw new IllegalStateException("The tax service is down.");
            }
        };
        Node node = deploy(Source.CONNECTOR, "park");

        List<CompletableFuture<Void>> acks = List.of(
                node.receive(message("a", 1, Map.of("trace", TRACE))),
                node.receive(message("a", 2, Map.of())),
                node.receive(message("b", 3, Map.of())));

        eventually(() -> acks.stream().allMatch(CompletableFuture::isDone));
        eventually(() -> !database.strings("SELECT id FROM outbox_quarantine").isEmpty());
        assertThat(billed()).containsExactly("billing 3");

        Shop.billing = event -> {};
        Shop.SEEN.clear();
        operations.republish(quarantined("orders@billing"), WHY);

        eventually(() -> billed().size() == 3);
        assertThat(billed()).containsExactly("billing 3", "billing 1", "billing 2");
        assertThat(Shop.SEEN.get(0).get(1)).containsEntry("trace", TRACE);
    }
}
