package org.eeoutbox.tests.formats;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.DynamicMessage;
import io.apicurio.registry.serde.avro.AvroKafkaDeserializer;
import io.apicurio.registry.serde.avro.AvroKafkaSerializer;
import io.apicurio.registry.serde.protobuf.ProtobufKafkaDeserializer;
import io.apicurio.registry.serde.protobuf.ProtobufKafkaSerializer;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.avro.generic.GenericRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.provider.DirectoryConfigProvider;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.core.ConditionFactory;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.Http;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.PayaraMicroBuilder;
import org.eeoutbox.lab.Postgres;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Apicurio's serializers and deserializers on Payara Micro, with PostgreSQL, Kafka and a stand-in for the registry. An event has
 * one attempt, so any failure that is blamed on it quarantines, parks or skips it at once.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SchemaRegistryIT {

    private static final String URL = "apicurio.registry.url";
    private static final String AUTO_REGISTER = "apicurio.registry.auto-register";
    private static final String IDS_IN_HEADERS = "apicurio.registry.headers.enabled";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    static Path directory;

    private static StandInRegistry registry;
    private static Postgres database;
    private static KafkaBroker kafka;
    private static PayaraMicro server;

    @BeforeAll
    static void start() throws Exception {
        registry = new StandInRegistry();
        registry.start();
        registry.login("shop", "s3cret");
        Files.writeString(Files.createDirectory(directory.resolve("secrets")).resolve("registry"), "s3cret");
        database = Postgres.builder().fsync(false).start();
        kafka = KafkaBroker.builder().fast().start();
        for (String topic : List.of("orders", "parcels", "payments", "partner-orders", "partner-parcels")) {
            kafka.createTopic(topic, 1);
        }
        PayaraMicroBuilder builder = PayaraMicro.builder()
                .quickStart()
                .directory(directory)
                .library(Classpath.jar("org.postgresql.Driver"))
                .jdbcResource(JdbcResource.of("jdbc/formats", database))
                .deploy(Path.of("target/formats.war").toAbsolutePath(), "/formats")
                .systemProperty("outbox.attempts.max", "1")
                .systemProperty("outbox.attempts.min-delay", "100ms")
                .systemProperty("outbox.attempts.max-delay", "1s")
                .systemProperty("outbox.relay.retry.max-delay", "1s")
                .systemProperty("outbox.shards", "1");
        channels().forEach((key, value) -> builder.systemProperty("mp.messaging." + key, value));
        server = builder.start();
        server.awaitReady(server.uri().resolve("formats/api/ready"), Duration.ofMinutes(5));
    }

    private static Map<String, String> channels() {
        Map<String, String> keys = new HashMap<>();
        for (String channel : List.of("orders", "parcels", "payments")) {
            keys.put("outgoing." + channel + ".connector", "outbox-kafka");
            keys.put("outgoing." + channel + ".bootstrap.servers", kafka.bootstrapServers());
            keys.put("incoming." + channel + "-loopback.group.id", "formats." + channel);
        }
        Map.of("orders", AvroKafkaSerializer.class.getName(), "parcels", ProtobufKafkaSerializer.class.getName())
                .forEach((channel, serializer) -> {
                    keys.put("outgoing." + channel + ".value.serializer", serializer);
                    keys.put("outgoing." + channel + "." + URL, registry.url());
                    keys.put("outgoing." + channel + "." + AUTO_REGISTER, "true");
                    keys.put("incoming.partner-" + channel + ".bootstrap.servers", kafka.bootstrapServers());
                    keys.put("incoming.partner-" + channel + "." + URL, registry.url());
                    keys.put("incoming.partner-" + channel + "." + IDS_IN_HEADERS, "true");
                    keys.putAll(login("outgoing." + channel));
                    keys.putAll(login("incoming.partner-" + channel));
                });
        // If this took effect, Avro would refuse the class that the record's schema names, since nobody has trusted it.
        keys.put("incoming.partner-orders.apicurio.registry.use-specific-avro-reader", "true");
        return keys;
    }

    /** The password comes from one of Kafka's config providers. */
    private static Map<String, String> login(String channel) {
        return Map.of(
                channel + ".config.providers",
                "dir",
                channel + ".config.providers.dir.class",
                DirectoryConfigProvider.class.getName(),
                channel + ".apicurio.registry.auth.username",
                "shop",
                channel + ".apicurio.registry.auth.password",
                "\\${dir:" + directory.resolve("secrets") + ":registry}");
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable each : new AutoCloseable[] {server, kafka, database, registry}) {
            if (each != null) {
                each.close();
            }
        }
    }

    /** Comes first, because serializers and deserializers cache their schemas. */
    @Test
    @Order(1)
    void anOutageOfTheRegistryFailsNoCommitAndCostsNoAttempt() throws Exception {
        byte[] order;
        byte[] parcel;
        try (var avro = new AvroKafkaSerializer<GenericRecord>();
                var protobuf = new ProtobufKafkaSerializer<DynamicMessage>()) {
            avro.configure(clientSettings(), false);
            protobuf.configure(clientSettings(), false);
            order = avro.serialize("partner-orders", Versions.earlierOrder("outage"));
            parcel = protobuf.serialize("partner-parcels", Versions.earlierParcel("outage"));
        }
        registry.stop();

        post("orders/outage");
        post("parcels/outage");
        send(ByteArraySerializer.class, false, new ProducerRecord<>("partner-orders", "outage", order));
        send(ByteArraySerializer.class, false, new ProducerRecord<>("partner-parcels", "outage", parcel));
        for (String channel : List.of("orders", "parcels", "partner-orders", "partner-parcels")) {
            String outage =
                    "The schema registry of channel '" + channel + "' is unavailable (java.net.ConnectException";
            eventually().until(() -> log().contains(outage));
        }
        registry.overloaded(true);
        registry.start();
        for (String method : List.of("POST", "GET")) {
            eventually().until(() -> Collections.frequency(registry.failedRequests(), method) >= 6);
        }

        assertThat(query("SELECT channel FROM outbox_event")).containsExactlyInAnyOrder("orders", "parcels");
        assertThat(query("SELECT id FROM outbox_quarantine UNION SELECT id FROM outbox_waiting"))
                .isEmpty();
        assertThat(query("SELECT description FROM effect")).isEmpty();

        registry.refuseWith(409, "ReadOnlyStorageException");
        registry.overloaded(false);
        int requests = registry.requests();
        eventually().until(() -> registry.requests() >= requests + 12);
        assertThat(query("SELECT id FROM outbox_quarantine UNION SELECT id FROM outbox_waiting"))
                .isEmpty();

        registry.refuseWith(0, null);
        awaitEffects(
                "order outage 19.99 EXPRESS spring",
                "parcel outage post 250",
                "partner order outage 19.99 EXPRESS none",
                "partner parcel outage post 0");
        assertThat(query("SELECT id FROM outbox_quarantine")).isEmpty();
    }

    /** Comes last, because other tests read the whole topic. Apicurio's clients refresh a schema every 30 seconds. */
    @Test
    @Order(Integer.MAX_VALUE)
    void thousandsOfEventsWithAnEnumTakeAHandfulOfRequests() throws Exception {
        registry.latency(Duration.ofMillis(20));
        int requests = registry.requests();
        int logged = log().length();

        post("orders/bulk/times/3000");

        eventually()
                .untilAsserted(
                        () -> assertThat(query("SELECT count(*) FROM outbox_published WHERE aggregateid LIKE 'bulk-%'"))
                                .containsExactly("3000"));
        assertThat(registry.requests() - requests).isLessThan(20);
        assertThat(log().substring(logged)).doesNotContain("is unavailable");
    }

    @Test
    void aPlainConsumerReadsOurRecordsAcrossAnAddedField() throws Exception {
        post("orders/old/stored", Versions.container(Versions.earlierOrder("old")));
        post("orders/new");
        post("parcels/new");
        awaitEffects("order old 19.99 EXPRESS none", "order new 19.99 EXPRESS spring", "parcel new post 250");

        List<GenericRecord> old = read("orders", "old", new AvroKafkaDeserializer<>());
        assertThat(old).singleElement().matches(order -> !order.hasField("coupon"));
        assertThat(old.get(0).get("priority")).hasToString("EXPRESS");
        assertThat(coupons("new")).containsExactly("spring");
        List<DynamicMessage> parcels = read("parcels", "new", new ProtobufKafkaDeserializer<>());
        assertThat(parcels)
                .extracting(
                        parcel -> parcel.getField(parcel.getDescriptorForType().findFieldByName("grams")))
                .containsExactly(250);
    }

    @Test
    void ourConsumersReadAPlainProducersRecordsAcrossAnAddedField() throws Exception {
        send(AvroKafkaSerializer.class, false, new ProducerRecord<>("partner-orders", "a", Versions.earlierOrder("a")));
        send(AvroKafkaSerializer.class, false, new ProducerRecord<>("partner-orders", "b", Versions.laterOrder("b")));
        send(
                ProtobufKafkaSerializer.class,
                false,
                new ProducerRecord<>("partner-parcels", "c", Versions.earlierParcel("c")));

        awaitEffects(
                "partner order a 19.99 EXPRESS none",
                "partner order b 19.99 EXPRESS winter",
                "partner parcel c post 0");
    }

    /** Apicurio names the producer's class in a header. Here that is DynamicMessage, which it cannot read a record into. */
    @Test
    void theClassThatAHeaderNamesIsIgnored() throws Exception {
        send(
                ProtobufKafkaSerializer.class,
                true,
                new ProducerRecord<>("partner-parcels", "named", Versions.earlierParcel("named")));

        awaitEffects("partner parcel named post 0");
        assertThat(kafka.records("partner-parcels"))
                .filteredOn(record -> record.key().equals("named"))
                .extracting(record -> new String(
                        record.headers().lastHeader("apicurio.value.msgType").value(), UTF_8))
                .containsExactly(DynamicMessage.class.getName());
    }

    @Test
    void aParkedRecordIsDeserializedAgainWithItsBinaryHeaders() throws Exception {
        send(
                AvroKafkaSerializer.class,
                true,
                new ProducerRecord<>("partner-orders", "flaky", Versions.laterOrder("flaky")));

        awaitEffects("partner order flaky 19.99 EXPRESS winter");
        eventually()
                .untilAsserted(
                        () -> assertThat(query("SELECT channel FROM outbox_published WHERE aggregateid = 'flaky'"))
                                .containsExactly("partner-orders@Consumers"));
    }

    @Test
    void damagedRecordsAreQuarantinedAndTheChannelGoesOn() throws Exception {
        Map<String, byte[]> damaged = Map.of(
                "damaged-schema-id", new byte[] {0, 0, 0, 99, 99, 2},
                "damaged-body", new byte[] {0, 0, 0, 0, 2, 40},
                "damaged-json", "{}".getBytes(UTF_8));
        for (var each : damaged.entrySet()) {
            send(
                    ByteArraySerializer.class,
                    false,
                    new ProducerRecord<>("partner-orders", each.getKey(), each.getValue()));
        }
        send(AvroKafkaSerializer.class, false, new ProducerRecord<>("partner-orders", "z", Versions.earlierOrder("z")));

        awaitEffects("partner order z 19.99 EXPRESS none");
        eventually()
                .untilAsserted(() -> assertThat(query("SELECT aggregateid FROM outbox_quarantine"))
                        .containsAll(damaged.keySet()));
    }

    @Test
    void anIncompatibleSchemaIsTheEventsFaultAndNothingOvertakesIt() throws Exception {
        registry.rejectSchemasWith("OrderCancelled");

        post("orders/blocked/cancel-and-place-again");

        awaitEffects("order blocked 19.99 EXPRESS first", "order blocked-neighbour 19.99 EXPRESS spring");
        eventually()
                .untilAsserted(
                        () -> assertThat(query("SELECT error FROM outbox_quarantine WHERE aggregateid = 'blocked'"))
                                .singleElement()
                                .asString()
                                .contains("HTTP 409: Incompatible artifact"));
        eventually()
                .untilAsserted(
                        () -> assertThat(query("SELECT sequence FROM outbox_waiting WHERE aggregateid = 'blocked'"))
                                .containsExactly("3"));
        assertThat(coupons("blocked")).containsExactly("first");
    }

    @Test
    void aSensitiveEventCrossesKafkaEncrypted() throws Exception {
        post("cards/secret-4111");

        awaitEffects("card secret-4111");
        assertThat(kafka.records("payments"))
                .singleElement()
                .satisfies(record ->
                        assertThat(record.value()).asString(ISO_8859_1).doesNotContain("secret"));
    }

    private static List<String> coupons(String order) {
        List<GenericRecord> records = read("orders", order, new AvroKafkaDeserializer<>());
        return records.stream().map(record -> record.get("coupon").toString()).toList();
    }

    private static Map<String, Object> clientSettings() {
        return new HashMap<>(
                Map.of("bootstrap.servers", kafka.bootstrapServers(), URL, registry.url(), AUTO_REGISTER, "true"));
    }

    private static void send(Class<?> serializer, boolean idsInHeaders, ProducerRecord<String, Object> record)
            throws Exception {
        Map<String, Object> settings = clientSettings();
        settings.putAll(Map.of(
                "key.serializer",
                StringSerializer.class,
                "value.serializer",
                serializer,
                IDS_IN_HEADERS,
                idsInHeaders));
        try (KafkaProducer<String, Object> producer = new KafkaProducer<>(settings)) {
            producer.send(record).get();
        }
    }

    /** The values of one key, up to the end of the topic. */
    private static <T> List<T> read(String topic, String key, Deserializer<T> deserializer) {
        List<T> values = new ArrayList<>();
        try (deserializer) {
            deserializer.configure(clientSettings(), false);
            for (var record : kafka.records(topic)) {
                T value = deserializer.deserialize(topic, record.headers(), record.value());
                if (record.key().equals(key)) {
                    values.add(value);
                }
            }
        }
        return values;
    }

    private static void post(String path) throws Exception {
        post(path, new byte[0]);
    }

    private static void post(String path, byte[] body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(server.uri().resolve("formats/api/" + path))
                .POST(HttpRequest.BodyPublishers.ofByteArray(body))
                .build();
        assertThat(Http.client()
                        .send(request, HttpResponse.BodyHandlers.discarding())
                        .statusCode())
                .isEqualTo(204);
    }

    private static void awaitEffects(String... effects) {
        eventually()
                .untilAsserted(() ->
                        assertThat(query("SELECT description FROM effect")).contains(effects));
    }

    private static List<String> query(String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Connection connection = database.dataSource().getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            while (rows.next()) {
                values.add(rows.getString(1));
            }
        }
        return values;
    }

    private static String log() throws Exception {
        return Files.readString(server.log(), ISO_8859_1);
    }

    private static ConditionFactory eventually() {
        return await().pollInterval(Duration.ofMillis(250)).atMost(Duration.ofMinutes(2));
    }
}
