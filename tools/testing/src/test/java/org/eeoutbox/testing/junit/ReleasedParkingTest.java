package org.eeoutbox.testing.junit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.testing.junit.Nodes.eventually;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Stream;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.Outboxed;
import org.eeoutbox.Sensitive;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/**
 * Today's relay and delivery engine take over the copies that b98b54c4 parked; see compatibility/data. An aggregate's id
 * names the state that it was in, and its first payment has been billed.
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
public class ReleasedParkingTest {

    private static final Path JPA = Path.of("../../outbox-jpa/src");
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
                StringBuilder script = new StringBuilder();
                for (int version = 1; version <= 4; version++) {
                    script.append(Files.readString(
                            JPA.resolve("main/resources/META-INF/outbox/ddl/h2/v" + version + ".sql")));
                }
                script.append(Files.readString(JPA.resolve("test/resources/released/b98b54c4/h2-application.sql")));
                try (Connection connection = InitialContext.<DataSource>doLookup("java:app/jdbc/shop")
                                .getConnection();
                        Statement statement = connection.createStatement()) {
                    statement.execute(script.toString());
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
    class OnTheReleasesSchema {
        @Test
        void everyCopyTakesEffectOnceAndInOrder() {
            deliverAll();
            assertThat(Effects.strings("SELECT MAX(version) FROM outbox_schema"))
                    .containsExactly("4");
        }
    }

    @Test
    void everyCopyTakesEffectOnceAndInOrderAfterTheMigration() {
        deliverAll();
    }

    private void deliverAll() {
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

    /** As the recorder makes it, from an aggregate's id and a sequence. */
    private static Envelope payment(String name) {
        String[] parts = name.split(" ", 2);
        long sequence = Long.parseLong(parts[1]);
        OutboxMessage message = OutboxMessage.about("order", parts[0])
                .channel("payments")
                .type("paid")
                .json("{\"name\":\"" + name + "\"}")
                .build();
        return Envelope.of(
                new OutboxEvent(
                        UUID.nameUUIDFromBytes(name.getBytes(UTF_8)),
                        message,
                        OptionalLong.of(sequence),
                        OptionalLong.of(sequence - 1),
                        Instant.now(),
                        0,
                        sequence),
                "/bank");
    }

    private static String hex(String text) {
        return HexFormat.of().formatHex(text.getBytes(UTF_8));
    }
}
