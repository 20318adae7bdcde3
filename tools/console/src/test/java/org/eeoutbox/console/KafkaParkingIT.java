package org.eeoutbox.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.core.ConditionFactory;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.Postgres;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A Kafka consumer with on-failure=quarantine, on Payara Micro and PostgreSQL. Needs Chromium, like {@link PayaraIT}. */
class KafkaParkingIT {

    private static Postgres postgres;
    private static KafkaBroker kafka;
    private static PayaraMicro server;
    private static URI console;
    private static Client admin;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException, SQLException {
        postgres = Postgres.start();
        try (Connection connection = postgres.dataSource().getConnection()) {
            Sql.verbatim(connection).execute("CREATE TABLE invoice (number serial, customer text, cents integer)");
        }
        kafka = KafkaBroker.builder()
                .directory(directory.resolve("kafka"))
                .fast()
                .start();
        // With one partition, every record is behind those that fail or hang.
        kafka.createTopic("orders", 1);
        kafka.createTopic("refunds", 1);
        server = PayaraMicro.builder()
                .quickStart()
                .directory(directory.resolve("payara"))
                .library(Classpath.jar("org.postgresql.Driver"))
                .jdbcResource(JdbcResource.of("jdbc/shop", postgres))
                .deploy(ShopWar.withKafka(directory, kafka.bootstrapServers()))
                .start();
        console = server.uri().resolve("/shop/outbox-console/");
        server.awaitReady(console.resolve("../orders"), Duration.ofMinutes(6));
        admin = new Client(console, "admin");
    }

    @AfterEach
    void emptyTheQuarantine() throws IOException {
        Files.write(Path.of("target/kafka-parking.log"), Files.readAllBytes(server.log()));
        admin.api("discard-all", Map.of("channel", "orders@billing", "reason", "next test"));
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable each : new AutoCloseable[] {server, kafka, postgres}) {
            if (each != null) {
                each.close();
            }
        }
    }

    @Test
    void anOperatorRepairsAParkedEventAndItsSuccessorsTakeEffectInOrder() throws Exception {
        place("ann", "100&cents=-200&cents=300&cents=400");
        place("bob", "500");
        awaitInvoices("bob", "500");
        awaitRows("SELECT COUNT(*) FROM outbox_quarantine WHERE aggregateid = 'ann'", "1");
        awaitRows("SELECT COUNT(*) FROM outbox_waiting WHERE aggregateid = 'ann'", "2");
        awaitInvoices("ann", "100");
        String original = rows("SELECT id FROM outbox_published WHERE aggregateid = 'ann' AND sequence = 2")
                .get(0);

        try (Browser browser = new Browser()) {
            browser.logIn(console, "admin", Client.PASSWORD);
            assertThat(browser.text("main")).contains("1 quarantined event");
            assertThat(browser.text("tbody:has(a.bad) th")).isEqualTo("orders");
            assertThat(browser.text(".consumer:has(a.bad) th")).isEqualTo("billing");
            browser.type("id", original);
            browser.activate("Find");
            browser.check("parked-original");
            String byOwnId = browser.text("main");

            browser.activate("Consumers");
            browser.activate("1 quarantined");
            browser.activate("order.placed");
            assertThat(browser.text("main"))
                    .isEqualTo(byOwnId)
                    .contains("Only this consumer is affected", original, "Billing.bill", "must not be negative");
            browser.check("parked-event");

            browser.activate("Repair");
            browser.type("reason", "OPS-17");
            browser.activate("Open editor");
            browser.type("payload", "{\"cents\":200,\"customer\":\"ann\"}");
            browser.activate("Preview repair");
            browser.activate("Save repair");
            browser.activate("Retry now");
            place("ann", "600");

            awaitInvoices("ann", "100", "200", "300", "400", "600");
            browser.activate("Check the aggregate");
            assertThat(browser.text(".summary"))
                    .contains("billing", "5 processed")
                    .doesNotContain("quarantined");
        }
    }

    /** The consumer has order=reject. */
    @Test
    void aDiscardedEventLeavesNoGapForParkedOrLaterSuccessors() {
        place("fay", "1&cents=-2&cents=3");
        place("gus", "1&cents=-2");
        awaitRows("SELECT COUNT(*) FROM outbox_quarantine WHERE aggregateid IN ('fay', 'gus')", "2");

        admin.api("discard-all", Map.of("channel", "orders@billing", "reason", "OPS-18"));
        place("fay", "4");
        place("gus", "3&cents=4");

        awaitInvoices("fay", "1", "3", "4");
        awaitInvoices("gus", "1", "3", "4");
    }

    @Test
    void foreignAndUnreadableRecordsAreParkedWholeWhileOthersGoOn() throws Exception {
        byte[] json = "{\"customer\":\"foreign\",\"cents\":-1}".getBytes(UTF_8);
        var foreign = new ProducerRecord<>("orders", "key-7", json);
        foreign.headers()
                .add("signature", new byte[] {(byte) 0xff, 0})
                .add("hop", "a".getBytes(UTF_8))
                .add("hop", "b".getBytes(UTF_8))
                .add("tenant", "7".getBytes(UTF_8));
        byte[] garbage = {0, (byte) 0xc3, '{', (byte) 0xff};
        var unreadable = new ProducerRecord<String, byte[]>("orders", garbage);
        unreadable.headers().add("content-type", "application/cloudevents+json".getBytes(UTF_8));

        long offset = send(foreign).offset();
        send(unreadable);
        place("cyd", "700");

        awaitInvoices("cyd", "700");
        awaitRows(
                "SELECT concat_ws(' ', channel, aggregatetype, aggregateid, encode(payload, 'hex'))"
                        + " FROM outbox_quarantine ORDER BY position",
                "orders@billing key key-7 " + HexFormat.of().formatHex(json),
                "orders@billing record without key " + HexFormat.of().formatHex(garbage));
        JsonObject headers = Client.parse(rows("SELECT headers FROM outbox_quarantine WHERE aggregateid = 'key-7'")
                .get(0));
        assertThat(Map.of(
                        "tenant", "7",
                        "outbox.key", "key-7",
                        "outbox.topic", "orders",
                        "outbox.partition", "0",
                        "outbox.offset", Long.toString(offset),
                        "outbox.raw.0", "signature:/wA=",
                        "outbox.raw.1", "hop:YQ==",
                        "outbox.raw.2", "hop:Yg=="))
                .allSatisfy((name, value) ->
                        assertThat(headers.getString(name, "")).as(name).isEqualTo(value));
        assertThat(rows("SELECT content_type FROM outbox_quarantine WHERE aggregatetype = 'record'"))
                .containsExactly("application/cloudevents+json");
        awaitInvoices("foreign");
    }

    @Test
    void aHangingConsumerIsNamedEverywhereAndDelaysOnlyItsAggregate() throws Exception {
        place("dan", "0&cents=1");
        place("eve", "800");
        awaitInvoices("eve", "800");
        awaitRows("SELECT COUNT(*) FROM outbox_published WHERE aggregateid = 'dan'", "2");
        String id = rows("SELECT id FROM outbox_published WHERE aggregateid = 'dan' AND sequence = 1")
                .get(0);

        Client monitor = new Client(server.uri(), "");
        eventually().untilAsserted(() -> {
            assertThat(new String(Files.readAllBytes(server.log()), UTF_8))
                    .containsPattern("OUTBOX-332 .*Billing.bill.*" + id);
            assertThat(monitor.get("/health").body()).contains("Billing.bill has been running");
            assertThat(monitor.get("/metrics").body())
                    .containsPattern("outbox_consumer_slow_calls\\{.*consumer=\"billing\".*} 1");
        });
        try (Browser browser = new Browser()) {
            browser.logIn(console, "admin", Client.PASSWORD);
            browser.activate("Consumers");
            assertThat(browser.text("[aria-label='Slow calls']")).contains("billing", "orders", "Billing.bill", id);
            browser.check("slow-calls");
        }
        awaitInvoices("dan");

        admin.send(admin.request("../orders").DELETE());
        awaitInvoices("dan", "0", "1");
        eventually()
                .untilAsserted(() -> assertThat(admin.get("consumers").text()).contains("No call has outlasted"));
    }

    @Test
    void aPoisonRecordThatIsRetriedInPlaceShowsInTheOverview() throws Exception {
        var poison = new ProducerRecord<String, byte[]>("refunds", "{\"cents\":\"s3cret\"}".getBytes(UTF_8));
        poison.headers().add("ce_id", "refund-7".getBytes(UTF_8));
        send(poison);

        eventually()
                .untilAsserted(() -> assertThat(admin.get("api/overview").json().getJsonArray("stalledConsumers"))
                        .anySatisfy(stall -> assertThat(stall.asJsonObject().getString("eventId", ""))
                                .isEqualTo("refund-7")));
        try (Browser browser = new Browser()) {
            browser.logIn(console, "admin", Client.PASSWORD);
            assertThat(browser.text("main"))
                    .contains("Consumers of refunds are stalled", "refund-7", "on-failure=park")
                    .containsPattern("refunds\\s+stalled on this node")
                    .doesNotContain("No event is late", "s3cret");
            browser.check("stalled-consumer");
        }
    }

    private static void place(String customer, String cents) {
        assertThat(admin.send(admin.form("../orders?customer=" + customer + "&cents=" + cents, Map.of()))
                        .status())
                .isEqualTo(204);
    }

    private static RecordMetadata send(ProducerRecord<String, byte[]> record)
            throws InterruptedException, ExecutionException {
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", kafka.bootstrapServers()),
                new StringSerializer(),
                new ByteArraySerializer())) {
            return producer.send(record).get();
        }
    }

    private static void awaitInvoices(String customer, String... cents) {
        awaitRows("SELECT cents FROM invoice WHERE customer = '" + customer + "' ORDER BY number", cents);
    }

    private static void awaitRows(String query, String... expected) {
        eventually().untilAsserted(() -> assertThat(rows(query)).as(query).containsExactly(expected));
    }

    private static ConditionFactory eventually() {
        return await().pollInterval(Duration.ofMillis(500)).atMost(ServerContract.TIMEOUT);
    }

    private static List<String> rows(String query) throws SQLException {
        try (Connection connection = postgres.dataSource().getConnection()) {
            return Sql.verbatim(connection).strings(query);
        }
    }
}
