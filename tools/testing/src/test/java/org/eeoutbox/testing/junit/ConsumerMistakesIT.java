package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.assertj.core.util.Throwables;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.relay.consumer.ConsumerRegistry;
import org.eeoutbox.relay.delivery.manual.ManualDelivery;
import org.eeoutbox.relay.engine.FailureText;
import org.eeoutbox.relay.engine.SendResult;
import org.eeoutbox.spi.AesGcmProtector;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.RowFault;
import org.eeoutbox.spi.Upcaster;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Deployment;
import org.eeoutbox.testing.internal.PackagePrivateConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the relay and the inbox together report about faulty consumers. */
class ConsumerMistakesIT {
    private static final Logger LOGGER = Logger.getLogger("org.eeoutbox.consumer");

    private final Container container = new Container();
    private final List<String> log = new CopyOnWriteArrayList<>();

    @ApplicationScoped
    public static class Leaking implements Upcaster {
        @Incoming("orders")
        @Idempotent("leaking")
        public void on(@ConsumedEvent(type = "paid", version = 2) String json) {
            if (json.contains("error")) {
                throw new AssertionError(json);
            }
            var cause = new SQLException(json, json.contains("outage") ? "08006" : "23505");
            var failure = new IllegalArgumentException(
                    json, json.contains("outage") ? new OutboxStoreException(json, cause) : cause);
            cause.addSuppressed(new ArithmeticException(json).initCause(failure));
            throw failure;
        }

        @Override
        public String type() {
            return "paid";
        }

        @Override
        public int fromVersion() {
            return 1;
        }

        @Override
        public JsonObject upcast(JsonObject old) {
            throw new OutboxPayloadException(old.toString());
        }
    }

    @ApplicationScoped
    public static class WrongChannel {
        @Incoming("orders")
        public void on(Shop.InvoiceWritten event) {}
    }

    @ApplicationScoped
    public static class OfAppendedMessages {
        @Incoming("orders")
        public void on(@ConsumedEvent(type = "invoice.written") Shop.InvoiceWritten event) {}
    }

    @ApplicationScoped
    public static class Misspelt {
        @Incoming("ordres")
        @Idempotent("misspelt")
        public void on(Shop.OrderPlaced event) {}
    }

    @ApplicationScoped
    public static class OutOfReach extends PackagePrivateConsumer {}

    private ConsumerRegistry start(Class<?> bean, Map<String, String> config) throws Exception {
        LOGGER.setFilter(line -> !log.add(line.getLevel().getName() + new SimpleFormatter().format(line)));
        container.start(Deployment.of(getClass()).change(List.of(Shop.class, bean), List.of()), config);
        return container.beans().select(ChannelExtension.class).get().registry(container.beans());
    }

    private static Optional<Throwable> deliver(ConsumerRegistry registry, String channel, Envelope event) {
        return new ManualDelivery(registry, () -> null, false).received(channel, event);
    }

    private record Row(OutboxEvent event, int attempts, Optional<RowFault> fault) implements Claimed {}

    /** Delivers the same content from a row. */
    private static SendResult.Decided nackOfLocal(ConsumerRegistry registry, Envelope content) {
        EventMetadata metadata = content.metadata();
        OutboxMessage message = OutboxMessage.about("order", "1")
                .channel("orders")
                .type(metadata.type())
                .version(metadata.version())
                .contentType(metadata.attribute("datacontenttype").orElseThrow())
                .payload((byte[]) content.payload())
                .build();
        OutboxEvent event = new OutboxEvent(
                UUID.randomUUID(), message, OptionalLong.empty(), OptionalLong.empty(), Instant.EPOCH, 0, 1);
        return (SendResult.Decided)
                new ManualDelivery(registry, () -> null, false).claimed(new Row(event, 0, Optional.empty()), "/shop");
    }

    @AfterEach
    void stop() {
        LOGGER.setFilter(null);
        container.close();
    }

    @Test
    void theKitDoesNotWarnOfAConnectorThatTheServerMayNotHave() throws Exception {
        start(
                Leaking.class,
                Map.of(
                        "mp.messaging.outgoing.orders.connector", "outbox-kafka",
                        "mp.messaging.outgoing.orders.bootstrap.servers", "localhost:1",
                        "outbox.consumer.orders.concurrency", "4"));

        assertThat(String.join("", log)).contains("orders-loopback").doesNotContain("OUTBOX-345");
    }

    private static Envelope encrypted(String mode, String version) {
        byte[] json = ("{\"s3cret\":\"" + mode + "\"}").getBytes(StandardCharsets.UTF_8);
        AesGcmProtector keys = AesGcmProtector.of(ConfigProvider.getConfig()).orElseThrow();
        Map<String, String> attributes =
                Map.of("id", mode, "type", "paid", "schemaversion", version, "datacontenttype", keys.contentType());
        return new Envelope(EventMetadata.of(attributes, Map.of()), keys.protect(json));
    }

    @Test
    void failuresOnEncryptedEventsLoseOnlyTheirMessages() throws Exception {
        ConsumerRegistry registry = start(Leaking.class, Map.of());

        Map.of(
                        encrypted("invalid", "2"), List.of("IllegalArgumentException", "23505", "ArithmeticException"),
                        encrypted("outage", "2"), List.of("08006"),
                        encrypted("error", "2"), List.of("AssertionError", "Leaking.on("),
                        encrypted("old", "1"), List.of("Leaking.upcast("),
                        encrypted("new", "3"), List.of("Upgrade the consumer"))
                .forEach((event, kept) -> assertThat(deliver(registry, "orders", event))
                        .get()
                        .satisfies(failure -> {
                            assertThat(Throwables.getStackTrace(failure))
                                    .contains(kept)
                                    .doesNotContain("s3cret");
                            assertThat(nackOfLocal(registry, event).trouble(Trouble.UNKNOWN))
                                    .isEqualTo(kept.contains("08006") ? Trouble.CHANNEL : Trouble.EVENT);
                        }));
        assertThat(String.join("", log)).contains("OUTBOX-323").doesNotContain("s3cret");

        Consumers kit = new Consumers(registry, () -> null, /* parks= */ false);
        kit.fromBroker("orders", encrypted("old", "1"));
        assertThatThrownBy(kit.failures()::report).hasCauseInstanceOf(OutboxPayloadException.class);
    }

    @Test
    void theErrorOfAFailingUpcasterNamesItAndKeepsItsClass() throws Exception {
        ConsumerRegistry registry = start(Leaking.class, Map.of());
        Envelope clear = new Envelope(
                EventMetadata.of(Map.of("id", "1", "type", "paid", "schemaversion", "1"), Map.of()),
                "{}".getBytes(StandardCharsets.UTF_8));

        for (Envelope event : List.of(clear, encrypted("old", "1"))) {
            Throwable failure = deliver(registry, "orders", event).orElseThrow();

            assertThat(FailureText.withRootCause(failure))
                    .endsWith("[thrown by the Upcaster " + Leaking.class.getName() + " from version 1 of 'paid']")
                    .doesNotContain("s3cret");
            assertThat(FailureText.classes(failure)).isEqualTo("OutboxPayloadException");
            assertThat(FailureText.hintOf(failure))
                    .as("which would be logged as a slow call")
                    .isEmpty();
        }
        assertThat(FailureText.withRootCause(
                        deliver(registry, "orders", encrypted("invalid", "2")).orElseThrow()))
                .doesNotContain("Upcaster");
    }

    @Test
    void aLocalConsumerOfAnotherChannelsClassFailsTheDeployment() {
        assertThatThrownBy(() -> start(WrongChannel.class, Map.of()))
                .hasStackTraceContaining("Write @Incoming(\"invoices\")");
    }

    @Test
    void anIdempotentMethodThatNoSubclassCanOverrideFailsTheDeployment() {
        assertThatThrownBy(() -> start(OutOfReach.class, Map.of()))
                .hasStackTraceContaining("Make it protected or public");
    }

    @Test
    void aMisspeltChannelIsTheOnlyError() {
        assertThatThrownBy(() -> start(Misspelt.class, Map.of()))
                .hasMessageContaining("'ordres' would receive nothing")
                .hasMessageNotContaining("has no parameter");
    }

    @Test
    void warnsOfUnusedKeysAndOfLocalEventsThatNobodyTakes() throws Exception {
        ConsumerRegistry registry = start(
                OfAppendedMessages.class,
                Map.of(
                        "outbox.consumer.ordres.unknown-types", "fail",
                        "OUTBOX_CONSUMER_PAYMNETS_ON_FAILURE", "skip",
                        "outbox.consumer.orders.unknown-types", "skip",
                        "OUTBOX_CONSUMER_PAYMENTS_ON_FAILURE", "skip",
                        "outbox.consumer.payments.on.failure", "skip"));
        assertThat(deliver(registry, "orders", encrypted("local", "1"))).isEmpty();
        assertThat(deliver(registry, "payments", encrypted("remote", "1"))).isEmpty();

        assertThat(log)
                .filteredOn(line -> line.startsWith("WARNING"))
                .satisfiesExactlyInAnyOrder(
                        line -> assertThat(line).contains("OUTBOX-330", "ordres", "[orders, payments]"),
                        line -> assertThat(line).contains("OUTBOX-330", "PAYMNETS"),
                        line -> assertThat(line).contains("OUTBOX-329", "'orders'"));
    }
}
