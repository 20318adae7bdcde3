package org.eeoutbox.tests.debezium;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.eeoutbox.tests.debezium.ConnectWorker.TIMEOUT;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.War;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Another service publishes with the defaults of Debezium's outbox router and of Kafka Connect, to a consumer on Payara. */
class DefaultRouterIT {

    private static final String TOPIC = "outbox.event.order";

    private static final String UNIT = """
            <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
              <persistence-unit name="billing">
                <jta-data-source>jdbc/billing</jta-data-source>
                <mapping-file>META-INF/outbox-orm.xml</mapping-file>
              </persistence-unit>
            </persistence>
            """;

    @SuppressWarnings("InlineFormatString") // A long template.
    private static final String CONFIG = """
            outbox.schema=create
            mp.messaging.connector.outbox-kafka.bootstrap.servers=%s
            mp.messaging.incoming.orders.connector=outbox-kafka
            mp.messaging.incoming.orders.topic=outbox.event.order
            mp.messaging.incoming.orders.group.id=billing.orders
            outbox.consumer.orders.id-header=id
            mp.messaging.incoming.typed.connector=outbox-kafka
            mp.messaging.incoming.typed.topic=typed
            mp.messaging.incoming.typed.group.id=audit.typed
            outbox.consumer.typed.id-header=id
            outbox.consumer.typed.type-header=eventType
            mp.messaging.incoming.converted.connector=outbox-kafka
            mp.messaging.incoming.converted.topics=cloud,plain,binary
            mp.messaging.incoming.converted.group.id=converted
            outbox.consumer.converted.id-header=id
            """;

    /** A class from each jar of outbox-starter-local and outbox-kafka, apart from the connectors' shared one. */
    private static final List<String> LIBRARIES = List.of(
            "org.eeoutbox.Idempotent",
            "org.eeoutbox.jpa.store.Schema",
            "org.eeoutbox.relay.engine.Relay",
            "org.eeoutbox.kafka.OutboxKafkaConnector",
            "com.github.f4b6a3.uuid.UuidCreator",
            "org.eclipse.microprofile.reactive.messaging.Incoming",
            "org.eclipse.microprofile.reactive.streams.operators.ReactiveStreams",
            "org.eclipse.microprofile.reactive.streams.operators.core.ReactiveStreamsFactoryImpl",
            "org.reactivestreams.Publisher",
            "org.apache.kafka.clients.consumer.KafkaConsumer",
            "org.slf4j.Logger");

    /** The usual departures from the defaults. */
    private static final Map<String, String> WITH_TYPES = Map.of(
            "transforms.outbox.route.topic.replacement", "typed",
            "transforms.outbox.table.fields.additional.placement", "type:header:eventType",
            "key.converter", "org.apache.kafka.connect.json.JsonConverter",
            "key.converter.schemas.enable", "false",
            "value.converter", "org.apache.kafka.connect.json.JsonConverter",
            "value.converter.schemas.enable", "false");

    private static final String JSON_CONVERTER = "org.apache.kafka.connect.json.JsonConverter";

    /** The converter takes its attributes from headers, since the router removes the change event's envelope. */
    private static final Map<String, String> CLOUD_EVENTS = Map.of(
            "transforms", "metadata,outbox",
            "transforms.metadata.type", "org.apache.kafka.connect.transforms.HeaderFrom$Value",
            "transforms.metadata.fields", "source,op,transaction",
            "transforms.metadata.headers", "source,op,transaction",
            "transforms.metadata.operation", "copy",
            "transforms.outbox.table.fields.additional.placement", "type:header",
            "transforms.outbox.route.topic.replacement", "cloud",
            "header.converter", JSON_CONVERTER,
            "value.converter", "io.debezium.converters.CloudEventsConverter",
            "value.converter.metadata.source", "header,id:header,type:header,dataSchemaName:generate");

    @TempDir
    Path directory;

    @Test
    void anIdempotentConsumerIgnoresTheDuplicatesOfASecondSnapshot() throws Exception {
        try (Postgres postgres = Postgres.builder()
                        .config("wal_level", "logical")
                        .fsync(false)
                        .start();
                KafkaBroker kafka = KafkaBroker.builder().partitions(1).start()) {
            OutboxDatabase.execute(postgres, """
                    CREATE TABLE outbox (id uuid PRIMARY KEY, aggregatetype varchar(255) NOT NULL,
                      aggregateid varchar(255) NOT NULL, type varchar(255) NOT NULL, payload jsonb);
                    CREATE TABLE invoice (n serial, channel text, line text)""");
            append(postgres, "42", "OrderPlaced", "'{\"customer\": \"Zoë\", \"total\": 1.50}'");
            append(postgres, "42", "OrderDeleted", "NULL");
            publishTwice(postgres, kafka);
            assertThat(kafka.records(TOPIC).get(0).key()).startsWith("{\"schema\":");

            try (PayaraMicro server = consumer(postgres, kafka)) {
                await("the invoices; see " + server.log()).atMost(TIMEOUT).untilAsserted(() -> {
                    assertThat(invoices(postgres, "orders")).containsExactly("42 Zoë 1.50", "42 deleted", "42 Al 7");
                    assertThat(invoices(postgres, "typed")).containsExactly("42 Zoë 1.50", "42 Al 7");
                });
            }
        }
    }

    @Test
    void cloudEventsAndBinaryIdsAreRead() throws Exception {
        try (Postgres postgres = Postgres.builder()
                        .config("wal_level", "logical")
                        .fsync(false)
                        .start();
                KafkaBroker kafka = KafkaBroker.builder().partitions(1).start()) {
            OutboxDatabase.execute(postgres, """
                    CREATE TABLE outbox (id text PRIMARY KEY, aggregatetype text, aggregateid text, type text, payload jsonb);
                    CREATE TABLE binary_outbox (LIKE outbox);
                    ALTER TABLE binary_outbox ALTER id TYPE bytea USING id::bytea, ADD PRIMARY KEY (id);
                    CREATE TABLE invoice (n serial, channel text, line text);
                    INSERT INTO outbox VALUES ('e1', 'order', '42', 'OrderPlaced', '{"customer": "Zoë", "total": 5}');
                    INSERT INTO binary_outbox
                    SELECT decode('0102030405060708090a0b0c0d0e0f' || n, 'hex'), 'order', n::text, 'OrderPlaced',
                      '{"customer": "Al", "total": 7}' FROM generate_series(80, 81) n""");
            publishConverted(postgres, kafka);

            try (PayaraMicro server = consumer(postgres, kafka)) {
                await("the invoices; see " + server.log())
                        .atMost(TIMEOUT)
                        .untilAsserted(() -> assertThat(invoices(postgres, "converted"))
                                .containsExactlyInAnyOrder("42 Zoë 5", "42 Zoë 5", "80 Al 7", "81 Al 7"));
            }
            assertThat(OutboxDatabase.texts(postgres, "SELECT event_id FROM outbox_inbox"))
                    .containsExactlyInAnyOrder(
                            "cloud e1",
                            "plain e1",
                            "binary AQIDBAUGBwgJCgsMDQ4PgA==",
                            "binary AQIDBAUGBwgJCgsMDQ4PgQ==");
        }
    }

    private static void publishConverted(Postgres postgres, KafkaBroker kafka) throws Exception {
        Map<String, String> withSchema = new HashMap<>(CLOUD_EVENTS);
        // The converter rejects a payload that is a string.
        withSchema.put("transforms.outbox.table.expand.json.payload", "true");
        Map<String, String> plain = new HashMap<>(withSchema);
        plain.put("transforms.outbox.route.topic.replacement", "plain");
        plain.put("value.converter.json.schemas.enable", "false");
        Map<String, String> binary = Map.of(
                "table.include.list", "public.binary_outbox",
                "transforms.outbox.route.topic.replacement", "binary",
                "header.converter", JSON_CONVERTER);
        Map<String, Map<String, String>> topics = Map.of("cloud", withSchema, "plain", plain, "binary", binary);
        try (ConnectWorker connect = ConnectWorker.withDefaults(kafka)) {
            connect.awaitReady();
            for (var topic : topics.entrySet()) {
                kafka.createTopic(topic.getKey(), 1);
                Map<String, String> config = connector(postgres, topic.getKey() + "_slot", topic.getValue());
                config.put("publication.name", topic.getKey() + "_publication");
                connect.put(config);
            }
            await().atMost(TIMEOUT)
                    .until(() -> kafka.records("cloud").size() == 1
                            && kafka.records("plain").size() == 1
                            && kafka.records("binary").size() == 2);
        }
        assertThat(kafka.records("cloud").get(0).headers().lastHeader("content-type"))
                .isNull();
    }

    /** Ends with a new event of the same key, which is therefore delivered after all duplicates. */
    private static void publishTwice(Postgres postgres, KafkaBroker kafka) throws Exception {
        kafka.createTopic(TOPIC, 1);
        kafka.createTopic("typed", 1);
        try (ConnectWorker connect = ConnectWorker.withDefaults(kafka)) {
            connect.awaitReady();
            connect.put(connector(postgres, "lost", Map.of()));
            await().atMost(TIMEOUT).until(() -> kafka.records(TOPIC).size() == 2);
            connect.delete("lost");
            connect.put(connector(postgres, "again", Map.of()));
            connect.put(connector(postgres, "typed", WITH_TYPES));
            await().atMost(TIMEOUT).until(() -> kafka.records(TOPIC).size() == 4);
            append(postgres, "42", "OrderPlaced", "'{\"customer\": \"Al\", \"total\": 7}'");
            await().atMost(TIMEOUT)
                    .until(() -> kafka.records(TOPIC).size() >= 5
                            && kafka.records("typed").size() == 3);
        }
    }

    private static Map<String, String> connector(Postgres postgres, String name, Map<String, String> more) {
        Map<String, String> config = new HashMap<>(Manual.database(postgres));
        config.putAll(Map.of(
                "name", name,
                "topic.prefix", name,
                "slot.name", name,
                "connector.class", "io.debezium.connector.postgresql.PostgresConnector",
                "plugin.name", "pgoutput",
                "table.include.list", "public.outbox",
                "publication.autocreate.mode", "filtered",
                "transforms", "outbox",
                "transforms.outbox.type", "io.debezium.transforms.outbox.EventRouter"));
        config.putAll(more);
        return config;
    }

    private PayaraMicro consumer(Postgres postgres, KafkaBroker kafka) throws IOException {
        War war = War.create(directory.resolve("billing.war"))
                .withClass(Billing.class)
                .withLibrary(Classpath.connectorSupport())
                .withResource("META-INF/persistence.xml", UNIT)
                .withResource("META-INF/outbox-orm.xml", mapping())
                .withResource("META-INF/microprofile-config.properties", CONFIG.formatted(kafka.bootstrapServers()));
        for (String type : LIBRARIES) {
            war.withLibrary(Classpath.jar(type));
        }
        return PayaraMicro.builder()
                .quickStart()
                .directory(Path.of("target", "default-router"))
                .library(postgres.product().driverJar())
                .jdbcResource(JdbcResource.of("jdbc/billing", postgres))
                .deploy(war.path(), "/billing")
                .start();
    }

    private static String mapping() throws IOException {
        try (var in = DefaultRouterIT.class.getResourceAsStream("/META-INF/outbox-orm.xml")) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private static void append(Postgres postgres, String order, String type, String payload) throws SQLException {
        OutboxDatabase.execute(
                postgres,
                "INSERT INTO outbox VALUES (gen_random_uuid(), 'order', '%s', '%s', %s)"
                        .formatted(order, type, payload));
    }

    private static List<String> invoices(Postgres postgres, String channel) throws SQLException {
        return OutboxDatabase.texts(postgres, "SELECT line FROM invoice WHERE channel = '" + channel + "' ORDER BY n");
    }
}
