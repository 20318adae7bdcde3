package org.eeoutbox.tests.consumer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.naming.InitialContext;
import javax.sql.DataSource;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.eeoutbox.tests.Server;
import org.eeoutbox.tests.TestWar;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Typed consumers of local channels, of the application's own topic, and of another producer's topics. */
@NullMarked
abstract class ConsumerContract extends ParcelContract {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    /** A class of its own, for the reason given at {@link Wars}. */
    static final class JobWars {
        private JobWars() {}

        static TestWar jobs() {
            TestWar war = Wars.parcels(Server.current().dataSource())
                    .outbox()
                    .classes(ConsumerContract.class, Jobs.class, JobWorker.class)
                    .config("outbox.consumer.plain.on-failure", "skip");
            for (String channel : List.of("outgoing.parcels", "incoming.quotes", "incoming.plain")) {
                war.config(
                                "mp.messaging." + channel + ".connector",
                                requireNonNull(Server.current().kafkaChannel().get("connector")))
                        .config("mp.messaging." + channel + ".bootstrap.servers", "${kafka.bootstrap.servers}");
            }
            return war;
        }
    }

    /** The calls that an event gets with three attempts. */
    abstract int callsBeforeQuarantine();

    /** The results are events that the failing consumer fires, so they show that its attempts were rolled back. */
    @Test
    void aLocalFailureIsRetriedInOrderAndEachEffectHappensOnce() {
        publish(new Jobs.Started(id, "flaky"), new Jobs.Started(id, "next"));

        calls.expect(id, "flaky", "next");
        calls.expect("attempts" + id, "flaky", "flaky", "flaky", "next");
        calls.expect("audit" + id, "flaky", "next");
        assertThat(calls.of("text")).contains("{\"id\":\"" + id + "\",\"mode\":\"next\"}");
    }

    @Test
    void theOnlyEventIsQuarantinedAndBlocksJustItsAggregate() throws Exception {
        String ours = " WHERE aggregateid = '" + id + "'";
        UUID other = UUID.randomUUID();
        try {
            publish(new Jobs.Started(id, "poison"));
            await().pollInSameThread().atMost(TIMEOUT).until(() -> hasRow("SELECT 1 FROM outbox_quarantine" + ours));
            publish(new Jobs.Started(id, "behind"), new Jobs.Started(other, "free"));

            calls.expect(other, "free");
            await().pollInSameThread().atMost(TIMEOUT).until(() -> hasRow("SELECT 1 FROM outbox_waiting" + ours));
            calls.expect(
                    "attempts" + id,
                    Collections.nCopies(callsBeforeQuarantine(), "poison").toArray(String[]::new));
            assertThat(calls.of(id)).isEmpty();
        } finally {
            for (String table : List.of("outbox_waiting", "outbox_quarantine", "outbox_blocked")) {
                hasRow("DELETE FROM " + table + ours);
            }
        }
    }

    @Test
    void anUnavailableDatabaseCostsNoAttempt() {
        publish(new Jobs.Started(id, "outage"));

        calls.expect(id, "outage");
    }

    @Test
    void aConsumerOutlivesAShortOutageOfAnotherDatabase() {
        publish(new Jobs.Started(id, "second database"));

        calls.expect(id, "second database");
    }

    @Test
    void aConsumerOfKafkaOutlivesFailuresAndIgnoresDuplicates() throws Exception {
        ProducerRecord<String, String> failing = binary("quotes", data(13));
        ProducerRecord<String, String> structured =
                record("quotes", """
                {"specversion": "1.0", "id": "%s", "source": "/other", "type": "quote.made", "data": %s}
                """.formatted(id, data(14)), Map.of("content-type", "application/cloudevents+json"));

        send(List.of(failing, failing, structured));

        calls.expect(id, "quote 13", "quote 14");
    }

    @Test
    void anUnreadableEventIsSkippedIfTheChannelSaysSo() throws Exception {
        send(List.of(binary("plain", "{\"price\": \"s3cret-marker\"}"), record("plain", data(1), Map.of())));

        calls.expect(id, "plain 1");
    }

    private String data(int price) {
        return "{\"id\": \"" + id + "\", \"price\": " + price + "}";
    }

    private static ProducerRecord<String, String> binary(String topic, String data) {
        return record(
                topic,
                data,
                Map.of("ce_id", UUID.randomUUID().toString(), "ce_source", "/other", "ce_type", "quote.made"));
    }

    private static ProducerRecord<String, String> record(String topic, String value, Map<String, String> headers) {
        ProducerRecord<String, String> record = new ProducerRecord<>(topic, "key", value);
        headers.forEach((name, text) -> record.headers().add(name, text.getBytes(UTF_8)));
        return record;
    }

    private static void send(List<ProducerRecord<String, String>> records) throws Exception {
        Map<String, Object> config = Map.of("bootstrap.servers", System.getProperty("kafka.bootstrap.servers"));
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            for (ProducerRecord<String, String> record : records) {
                producer.send(record).get();
            }
        }
    }

    private static boolean hasRow(String sql) throws Exception {
        DataSource source = InitialContext.doLookup("java:comp/env/jdbc/outbox-test");
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            return statement.execute(sql) && statement.getResultSet().next();
        }
    }
}
