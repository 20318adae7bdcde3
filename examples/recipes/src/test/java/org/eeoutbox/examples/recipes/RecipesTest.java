package org.eeoutbox.examples.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.common.InvalidRecordException;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.eeoutbox.spi.PublishedArchive.Published;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.Test;

@OutboxTest(config = "archive.directory=target/archive")
class RecipesTest {

    private final OutboxEvent event = new OutboxEvent(
            UUID.randomUUID(),
            OutboxMessage.about("order", "42")
                    .type("placed")
                    .channel("orders")
                    .json("{}")
                    .build(),
            OptionalLong.of(1),
            OptionalLong.of(0),
            Instant.EPOCH,
            0,
            1);

    @Inject
    PaymentWebhook webhook;

    @Inject
    FileArchive archive;

    @Test
    void aRepeatedNotificationFiresNoSecondEvent(TestOutbox outbox) {
        assertThat(webhook.notify("n-1", "42")).isTrue();
        assertThat(webhook.notify("n-1", "42")).isFalse();

        assertThat(outbox.committed(PaymentReceived.class)).containsExactly(new PaymentReceived("42"));
    }

    @Test
    void aRetriedCallHasTheSameKeyAndADuplicateMakesNone(TestOutbox outbox) throws IOException {
        List<String> keys = new CopyOnWriteArrayList<>();
        HttpServer service = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        service.createContext("/", exchange -> {
            keys.add(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
            exchange.sendResponseHeaders(keys.size() == 1 ? 503 : 204, -1);
            exchange.close();
        });
        service.start();
        System.setProperty(
                "receipts.url", "http://localhost:" + service.getAddress().getPort());
        try {
            webhook.notify("n-1", "42");

            outbox.expectFailure(IOException.class);
            outbox.relay();
            assertThat(outbox.parked()).hasSize(1);
            outbox.relay();
            outbox.redeliver();

            assertThat(keys)
                    .hasSize(2)
                    .containsOnly(UUID.fromString(keys.get(0)).toString());
            assertThat(outbox.pending()).isEmpty();
        } finally {
            System.clearProperty("receipts.url");
            service.stop(0);
        }
    }

    @Test
    void onlyASchemaViolationIsPermanent() {
        InvalidRecords classifier = new InvalidRecords();

        assertThat(classifier.classify(event, new InvalidRecordException("unknown schema")))
                .isEqualTo(Trouble.PERMANENT);
        assertThat(classifier.classify(event, new InvalidRecordException("Timestamp 1")))
                .isEqualTo(Trouble.UNKNOWN);
    }

    @Test
    void anEventThatIsArchivedTwiceIsKeptOnce() {
        archive.archive(List.of(new Published(event, Instant.EPOCH)));
        archive.archive(List.of(new Published(event, Instant.EPOCH)));

        assertThat(Path.of("target/archive", event.id().toString())).hasContent("{}");
    }
}
