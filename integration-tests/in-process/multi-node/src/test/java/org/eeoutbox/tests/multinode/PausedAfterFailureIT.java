package org.eeoutbox.tests.multinode;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.RetryAfterException;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Postgres;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A broker's message that stays in memory during a pause, as it does on Kafka. */
@Tag("smoke")
@Tag("guard")
class PausedAfterFailureIT extends Deployed {

    @Override
    DatabaseServer startServer() {
        return Postgres.builder().fsync(false).start();
    }

    private static Envelope message() {
        Map<String, String> attributes =
                Map.of("id", UUID.randomUUID().toString(), "source", "/other", "type", "order.placed");
        return new Envelope(
                EventMetadata.of(attributes, Map.of()), "{\"order\":\"42\",\"quantity\":1}".getBytes(UTF_8));
    }

    private void pauseBilling(Node node) {
        eventually(() -> operations.pauseConsumer("orders", "billing", WHY).done());
        eventually(() -> node.isPaused("billing"));
    }

    private void resumeBilling(Node node) {
        operations.resumeConsumer("orders", "billing", WHY);
        eventually(() -> !node.isPaused("billing"));
    }

    private void stopsWithoutTheGrace(Node node) {
        nodes.remove(node);
        assertTimeoutPreemptively(Duration.ofSeconds(30), () -> node.stop(Duration.ofHours(1)));
    }

    private static boolean isRetrying(Node node) {
        return !node.engine().retryAge("orders").isZero();
    }

    @Test
    void aFailingConsumerIsNotStalledWhileItIsPaused() {
        Shop.billing = event -> {
            throw new IllegalStateException("The tax service is down.");
        };
        Node node = deploy(Source.CONNECTOR, "retry");
        CompletableFuture<Void> ack = node.receive(message());
        eventually(() -> !node.engine().stalledConsumers().isEmpty());
        assertThat(node.engine().stalledConsumers().get(0).reason())
                .contains("(IllegalStateException in the consumer 'billing')")
                .doesNotContain("tax service");

        pauseBilling(node);
        assertThat(node.engine().stalledConsumers()).isEmpty();
        assertThat(node.engine().retryAge("orders")).isZero();

        resumeBilling(node);
        eventually(() -> isRetrying(node));
        pauseBilling(node);
        stopsWithoutTheGrace(node);
        assertThat(ack).isNotDone();
    }

    /** Its next run, which would notice the pause, is an hour away. */
    @Test
    void norIsOneThatHasAskedForAWait() {
        Shop.billing = event -> {
            throw new RetryAfterException("Not now.", Duration.ofHours(1));
        };
        Node node = deploy(Source.CONNECTOR, "retry");
        var _ = node.receive(message());
        eventually(() -> isRetrying(node));

        pauseBilling(node);
        assertThat(isRetrying(node)).isFalse();

        resumeBilling(node);
        assertThat(isRetrying(node)).isTrue();
    }

    /** The other consumers of a parking channel are meant to go on, so this is still a stall. */
    @Test
    void aMessageThatCannotBeParkedIsLoggedAndDoesNotDelayTheStop() {
        Shop.billing = event -> {
            throw new IllegalStateException("The tax service is down.");
        };
        Node node = deploy(Source.CONNECTOR, "park");
        // The outbox cannot store what a connector has deserialized.
        CompletableFuture<Void> ack = node.receive(new Envelope(message().metadata(), new Shop.Placed("42", 1)));
        eventually(() -> isRetrying(node));

        try (ConsumerWarnings log = new ConsumerWarnings()) {
            pauseBilling(node);
            eventually(() -> log.lines().stream().anyMatch(line -> line.contains("cannot be parked")));
        }

        assertThat(isRetrying(node)).isTrue();
        stopsWithoutTheGrace(node);
        assertThat(ack).isNotDone();
    }
}
