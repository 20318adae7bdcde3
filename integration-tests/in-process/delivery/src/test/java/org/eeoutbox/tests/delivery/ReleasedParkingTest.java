package org.eeoutbox.tests.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Stream;
import javax.naming.NamingException;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.Outboxed;
import org.eeoutbox.Sensitive;
import org.eeoutbox.internal.consumer.BrokerRecord;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Today's relay and delivery engine take over the copies that releases 3 to 5 parked; see compatibility/data. An
 * aggregate's id names the state that it was in, and its first payment has been billed.
 */
@OutboxTest(
        beans = ReleasedParkingTest.App.class,
        config = {
            "outbox.shards=8",
            "outbox.attempts.min-delay=1ms",
            "outbox.payload.keys=k1:AAECAwQFBgcICQoLDA0ODw==",
            "outbox.inbox.billing.order=reject",
            "mp.messaging.incoming.partner.connector=smallrye-kafka",
            "outbox.consumer.payments.on-failure=quarantine",
            "outbox.consumer.partner.on-failure=quarantine",
            "outbox.consumer.orders.on-failure=quarantine"
        })
@Tag("guard")
public class ReleasedParkingTest {

    private static final String TEXT = "é 漢 🎉";

    public static class App {
        @ConsumedEvent(type = "paid")
        public record Paid(String name) {}

        @Outboxed(aggregate = "order", type = "placed", channel = "orders")
        public record Placed(
                @AggregateId String id, @Sensitive String secret) {}

        @ApplicationScoped
        public static class Billing {
            @Incoming("payments")
            @Idempotent("billing")
            public void paid(Paid event) {
                Effects.add(event.name());
            }
        }

        @ApplicationScoped
        public static class Importer {
            @Incoming("partner")
            public void record(byte[] payload, EventMetadata metadata) {
                Effects.add(metadata.header("outbox.key").orElse("keyless") + " "
                        + HexFormat.of().formatHex(payload) + " "
                        + metadata.attribute("id")
                                .or(() -> metadata.header("odd name"))
                                .orElse("-"));
                Effects.add("place " + metadata.key().orElse("keyless") + " "
                        + metadata.topic().orElseThrow() + "-"
                        + metadata.partition().orElseThrow() + "@"
                        + metadata.offset().orElseThrow());
            }
        }

        @ApplicationScoped
        public static class Mailer {
            @Incoming("orders")
            public void placed(Placed event) {
                Effects.add(event.id() + " " + event.secret());
            }
        }

        /** Fills the database before the outbox first opens it. */
        @ApplicationScoped
        public static class Restore {
            void restore(@Observes @Priority(0) @Initialized(ApplicationScoped.class) Object start)
                    throws IOException, NamingException, SQLException {
                Config config = ConfigProvider.getConfig();
                int version = config.getOptionalValue("released.schema", Integer.class)
                        .orElse(4);
                ReleasedTables.restore(
                        version,
                        config.getOptionalValue("released.commit", String.class).orElse("b98b54c4")
                                + "/h2-application.sql");
                if (config.getValue("outbox.schema", String.class).equals("validate")) {
                    ReleasedTables.migrateFrom(version);
                }
            }
        }
    }

    @Inject
    TestOutbox outbox;

    @Inject
    @Any
    Instance<Object> beans;

    @Nested
    @OutboxTest(config = "outbox.schema=validate")
    class MigratedWithTheScripts {
        @Test
        void everyCopyTakesEffectOnceAndInOrder() {
            deliverAll();
        }
    }

    /** Its audit has the origin of each skipped or discarded copy. */
    @Nested
    @OutboxTest(config = {"released.commit=281f6ca3", "released.schema=5"})
    class OfTheFourthRelease {
        @Test
        void everyCopyTakesEffectOnceAndInOrder() {
            deliverAll();
            assertThat(Effects.strings("SELECT id FROM outbox_audit WHERE origin_sequence IS NOT NULL"))
                    .hasSize(6);
        }
    }

    @Nested
    @OutboxTest(config = {"released.commit=b5f81a92", "released.schema=6"})
    class OfTheFifthRelease {
        @Test
        void everyCopyTakesEffectOnceAndInOrder() {
            deliverAll();
        }
    }

    @Nested
    @OutboxTest(config = {"released.commit=fa31292d", "released.schema=7"})
    class OfTheSixthRelease {
        @Test
        void everyCopyTakesEffectOnceAndInOrder() {
            deliverAll();
        }
    }

    @Nested
    @OutboxTest(config = {"released.commit=d9af9800", "released.schema=7"})
    class OfTheSeventhRelease {
        @Test
        void everyCopyTakesEffectOnceAndInOrder() {
            deliverAll();
        }
    }

    @Test
    void everyCopyTakesEffectOnceAndInOrderAfterTheMigration() {
        deliverAll();
    }

    private void deliverAll() {
        assertThat(Effects.strings("SELECT MAX(version) FROM outbox_schema"))
                .containsExactly(Integer.toString(ReleasedTables.NEWEST_VERSION));
        Effects.create();
        // The retries are due an hour after the recording, which may not have passed.
        Effects.update("UPDATE outbox_waiting SET available_at = occurred_at WHERE reason = 'retry'");
        try (Nodes nodes = new Nodes(beans)) {
            List<Envelope> arrivals = Stream.of(
                            "quarantined 2", "quarantined 7", "retry 4", "skipped-last 3", "discarded-last 3", "gap 2")
                    .map(ReleasedParkingTest::payment)
                    .toList();
            List<String> acked = nodes.start().receive("payments", arrivals);
            eventually().until(() -> acked.size() == arrivals.size());
            assertThat(effectsOf("quarantined")).isEmpty();

            Stream.of("quarantined", "gap", "key-7", "encrypted").forEach(this::republish);
            eventually()
                    .until(() -> Effects.strings(
                                    "SELECT id FROM outbox_event UNION SELECT id FROM outbox_waiting WHERE channel LIKE '%@%'")
                            .isEmpty());
        }

        assertThat(effectsOf("delivered"))
                .as("replayed, and known to the inbox")
                .isEmpty();
        assertThat(effectsOf("pending")).containsExactly("2", "3");
        assertThat(effectsOf("retry")).containsExactly("2", "3", "4");
        assertThat(effectsOf("quarantined")).containsExactly("2", "3", "4", "6", "7");
        assertThat(effectsOf("repaired")).containsExactly("2 by an operator", "3", "4");
        assertThat(effectsOf("gap")).containsExactly("2", "3");
        assertThat(effectsOf("skipped")).containsExactly("3", "4");
        assertThat(effectsOf("discarded")).containsExactly("3", "4");
        assertThat(effectsOf("twice")).containsExactly("4");
        assertThat(effectsOf("skipped-last")).containsExactly("3");
        assertThat(effectsOf("discarded-last")).containsExactly("3");
        assertThat(effectsOf("key-7")).containsExactly("00c3ff " + TEXT, hex("behind") + " -");
        assertThat(effectsOf("key-8")).containsExactly(hex(TEXT) + " 42");
        assertThat(effectsOf("keyless")).containsExactly(hex("keyless") + " -");
        assertThat(effectsOf("place"))
                .containsExactlyInAnyOrder(
                        "key-7 partner-0@1", "key-7 partner-0@2", "key-8 partner-0@3", "keyless partner-0@4");
        assertThat(effectsOf("encrypted")).containsExactly(TEXT + " 1", TEXT + " 2");
        assertThat(outbox.quarantined())
                .map(OutboxMessage::aggregateId)
                .containsExactlyInAnyOrder("skipped", "skipped-last");
    }

    private void republish(String aggregate) {
        outbox.operations()
                .republish(
                        EventCriteria.in(EventState.QUARANTINED).aggregateId(aggregate),
                        Intent.because("upgrade"),
                        step -> {});
    }

    private static List<String> effectsOf(String aggregate) {
        return Effects.all().stream()
                .filter(effect -> effect.startsWith(aggregate + " "))
                .map(effect -> effect.substring(aggregate.length() + 1))
                .toList();
    }

    /** A Kafka record with the key and topic that the recorder gave it. */
    private record Received(EventMetadata event) implements EventMetadata, BrokerRecord {
        @Override
        public Optional<String> attribute(String name) {
            return event.attribute(name);
        }

        @Override
        public Map<String, String> attributes() {
            return event.attributes();
        }

        @Override
        public Optional<String> header(String name) {
            return event.header(name);
        }

        @Override
        public Optional<String> key() {
            return event.aggregateId();
        }

        @Override
        public Map<String, String> details() {
            return Map.of("topic", "payments", "key", key().orElseThrow());
        }
    }

    /** A redelivery has the time of its quarantined copy. With another time, it would be another message. */
    private static Instant timeOf(UUID id) {
        return Effects.strings("SELECT headers FROM outbox_quarantine WHERE headers LIKE '%" + id + "%'").stream()
                .map(headers -> Instant.parse(headers.replaceFirst(".*\"ce.time\":\"([^\"]+).*", "$1")))
                .findFirst()
                .orElseGet(Instant::now);
    }

    /** As the recorder makes it, from an aggregate's id and a sequence. */
    private static Envelope payment(String name) {
        String[] parts = name.split(" ", 2);
        long sequence = Long.parseLong(parts[1]);
        OutboxMessage message = OutboxMessage.about("order", parts[0])
                .channel("payments")
                .type("paid")
                .json("{\"name\":\"" + name + "\"}")
                .build();
        UUID id = UUID.nameUUIDFromBytes(name.getBytes(UTF_8));
        Envelope event = Envelope.of(
                new OutboxEvent(
                        id, message, OptionalLong.of(sequence), OptionalLong.of(sequence - 1), timeOf(id), 0, sequence),
                "/bank");
        return new Envelope(new Received(event.metadata()), event.payload());
    }

    private static String hex(String text) {
        return HexFormat.of().formatHex(text.getBytes(UTF_8));
    }
}
