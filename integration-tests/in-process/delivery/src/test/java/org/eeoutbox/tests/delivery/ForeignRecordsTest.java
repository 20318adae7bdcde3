package org.eeoutbox.tests.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.RecordMetadata;
import org.eeoutbox.internal.consumer.RecordMetadata.Coordinates;
import org.eeoutbox.internal.consumer.RecordMetadata.Header;
import org.eeoutbox.internal.payload.NameMismatchException;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.Repair;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Records as Debezium's outbox router writes them pass through the delivery engine, the inbox, batches and parking. */
@OutboxTest(
        beans = ForeignRecordsTest.App.class,
        config = {
            "outbox.attempts.max=1",
            "mp.messaging.incoming.unset.connector=smallrye-kafka",
            "mp.messaging.incoming.on.connector=smallrye-kafka",
            "mp.messaging.incoming.off.connector=smallrye-kafka",
            "outbox.consumer.on.connect-json=true",
            "outbox.consumer.off.connect-json=false",
            "mp.messaging.incoming.orders.connector=smallrye-kafka",
            "outbox.consumer.orders.id-header=id",
            "outbox.consumer.orders.type-header=eventType",
            "outbox.consumer.orders.batch-size=10"
        })
@Tag("smoke")
public class ForeignRecordsTest {

    public static class App {
        @ConsumedEvent(type = "Placed")
        public record Placed(String item) {}

        @ConsumedEvent(type = "Deleted")
        public record Deleted() {}

        public record Item(String item) {}

        @ApplicationScoped
        public static class Stock {
            @Incoming("unset")
            public void unset(Item event) {
                Effects.add("unset " + event.item());
            }

            @Incoming("on")
            public void on(Item event) {
                Effects.add("on " + event.item());
            }

            @Incoming("off")
            public void off(Item event) {
                Effects.add("off " + event.item());
            }
        }

        @ApplicationScoped
        public static class Billing {
            @Inject
            TransactionSynchronizationRegistry registry;

            @Incoming("orders")
            @Idempotent("billing")
            public void placed(Placed event, EventMetadata metadata) {
                if (Effects.all().contains("block " + event.item())) {
                    throw new IllegalStateException("blocked");
                }
                TRANSACTIONS.add(registry.getTransactionKey());
                Effects.add(metadata.key().orElseThrow() + " " + event.item() + " "
                        + metadata.offset().orElse(-1));
            }

            @Incoming("orders")
            @Idempotent("billing")
            public void deleted(Deleted event, EventMetadata metadata) {
                Effects.add(metadata.key().orElseThrow() + " deleted " + event);
            }
        }
    }

    private static final Set<Object> TRANSACTIONS = ConcurrentHashMap.newKeySet();

    @Inject
    TestOutbox outbox;

    @Inject
    @Any
    Instance<Object> beans;

    private long offset;

    @BeforeEach
    void createEffects() {
        Effects.create();
        TRANSACTIONS.clear();
    }

    @Test
    void recordsAreDispatchedByTypeAndBatchedAndTheirDuplicatesIgnored() {
        List<Envelope> records = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            records.add(record("orders", "k" + i % 30, "tea", "id", id(i % 30), "eventType", "Placed"));
        }
        records.add(record("orders", "k1", "tea", "id", id(98), "eventType", "Unknown"));
        records.add(record("orders", "k1", null, "id", id(99), "eventType", "Deleted"));

        try (Nodes nodes = new Nodes(beans)) {
            receive(nodes.start(), records);
        }

        List<String> expected = new ArrayList<>(
                IntStream.range(0, 30).mapToObj(i -> "k" + i + " tea " + i).toList());
        expected.add("k1 deleted null");
        assertThat(Effects.all()).containsExactlyInAnyOrderElementsOf(expected);
        assertThat(TRANSACTIONS).hasSizeLessThan(30);
    }

    @Test
    void aNumberIdentifiesAnEventOnlyWithinItsTopic() {
        try (Nodes nodes = new Nodes(beans)) {
            receive(
                    nodes.start(),
                    List.of(
                            record("north", "a", "tea", "id", "1", "eventType", "Placed"),
                            record("south", "a", "jam", "id", "1", "eventType", "Placed"),
                            record("north", "a", "tea", "id", "1", "eventType", "Placed")));
        }

        assertThat(Effects.all()).containsExactly("a tea 0", "a jam 1");
    }

    @Test
    void aKeysRecordsWaitBehindItsParkedOne() {
        Effects.add("block tea");
        try (Nodes nodes = new Nodes(beans)) {
            receive(
                    nodes.start(),
                    List.of(
                            record("orders", "a", "tea", "id", id(1), "eventType", "Placed", "outbox.key", "b"),
                            record("orders", "a", "tea", "id", id(1), "eventType", "Placed"),
                            record("orders", "a", null, "id", id(2), "eventType", "Deleted"),
                            record("orders", "b", "jam", "id", id(3), "eventType", "Placed")));
            awaitQuarantine();
            assertThat(Effects.all()).containsExactly("block tea", "b jam 3");

            Effects.update("DELETE FROM effect");
            republish();
            eventually().until(() -> Effects.all().contains("a deleted null"));
        }

        assertThat(Effects.all()).containsExactly("a tea 0", "a deleted null");
    }

    @Test
    void aRecordWithoutItsIdIsKeptUntilItIsRepaired() {
        try (Nodes nodes = new Nodes(beans)) {
            receive(nodes.start(), List.of(record("orders", "a", "tea", "eventType", "Placed")));
            UUID copy = awaitQuarantine();
            assertThat(Effects.strings("SELECT error FROM outbox_quarantine"))
                    .singleElement()
                    .asString()
                    .contains("at offset 0 of orders-2 has no header 'id'", "outbox.consumer.orders.id-header");
            assertThat(Effects.all()).isEmpty();

            Map<String, String> headers =
                    new HashMap<>(outbox.quarantined().get(0).headers());
            headers.put("id", id(1));
            outbox.operations().repair(copy, Repair.headers(headers), Intent.because("test"));
            republish();
            eventually().until(() -> !Effects.all().isEmpty());
        }

        assertThat(Effects.all()).containsExactly("a tea 0");
    }

    @Test
    void theKitDeliversAKeyAndATombstone() {
        OutboxMessage.Builder order = OutboxMessage.about("order", "42").channel("orders");

        outbox.receive("orders", new App.Placed("tea"));
        outbox.receive(order.type("Deleted").build());
        outbox.redeliver();

        assertThat(Effects.all()).containsExactly("test tea -1", "42 deleted null");
    }

    @Test
    void aWrappedRecordIsKeptUnlessItsChannelUnwrapsAndTheKeyIsNamedOnce() {
        outbox.expectFailure(NameMismatchException.class);
        String wrapped = new String(converted("{\"item\":\"tea\"}"), UTF_8);
        List<String> log = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger("org.eeoutbox.consumer");
        logger.setFilter(line -> !log.add(line.getMessage()));
        try {
            List.of("unset", "unset", "on", "off").forEach(channel -> outbox.receive(channel, "any", wrapped));

            assertThat(Effects.all()).containsExactly("on tea");
            assertThat(log)
                    .filteredOn(line -> line.contains("JsonConverter"))
                    .singleElement()
                    .asString()
                    .contains("OUTBOX-345", "outbox.consumer.unset.connect-json");
        } finally {
            logger.setFilter(null);
        }
    }

    private static void receive(Nodes.Node node, List<Envelope> records) {
        List<String> acked = node.receive("orders", records);
        eventually().until(() -> acked.size() == records.size());
    }

    private static UUID awaitQuarantine() {
        return UUID.fromString(eventually()
                .until(() -> Effects.strings("SELECT id FROM outbox_quarantine"), ids -> !ids.isEmpty())
                .get(0));
    }

    private void republish() {
        outbox.operations().republish(EventCriteria.in(EventState.QUARANTINED), Intent.because("test"), step -> {});
    }

    private static String id(int number) {
        return new UUID(0, number).toString();
    }

    private Envelope record(String topic, String key, String item, String... headers) {
        List<Header> all = new ArrayList<>();
        for (int i = 0; i < headers.length; i += 2) {
            all.add(new Header(headers[i], headers[i + 1].getBytes(UTF_8)));
        }
        return new Envelope(
                RecordMetadata.ofKafka(new Coordinates(topic, 2, offset++, 0), converted('"' + key + '"'), all),
                converted(item == null ? "null" : "\"{\\\"item\\\":\\\"" + item + "\\\"}\""));
    }

    private static byte[] converted(String payload) {
        return ("{\"schema\":{\"type\":\"string\",\"optional\":true},\"payload\":" + payload + "}").getBytes(UTF_8);
    }
}
