package org.eeoutbox.tests.consumer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.tests.Server;
import org.eeoutbox.tests.TestWar;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A plain producer's keys, places and tombstones reach a typed consumer, directly and after parking. */
@NullMarked
@ArquillianTest
class ForeignRecordsIT {

    private static final String INCOMING = "mp.messaging.incoming.";

    @Deployment
    static WebArchive war() {
        TestWar war = new TestWar()
                .outbox()
                .classes(Catalogue.class)
                .unit(Server.current().dataSource())
                .config("outbox.schema", "create")
                .config("outbox.attempts.min-delay", "10ms")
                .config(INCOMING + "products-own.connector", "outbox-kafka")
                .config(
                        INCOMING + "products-server.connector",
                        requireNonNull(Server.current().kafkaChannel().get("connector")))
                .config(INCOMING + "products-server.key.deserializer", ByteArrayDeserializer.class.getName());
        for (String channel : List.of("products-own", "products-server")) {
            war.config(INCOMING + channel + ".bootstrap.servers", "${kafka.bootstrap.servers}")
                    .config(INCOMING + channel + ".group.id", channel);
        }
        return war.build()
                .addAsLibraries(
                        Classpath.jar("org.eeoutbox.kafka.OutboxKafkaConnector").toFile(),
                        Classpath.connectorSupport().toFile());
    }

    @Test
    void onOutboxKafka() throws Exception {
        consume("products-own");
    }

    @Test
    void onTheServersConnector() throws Exception {
        consume("products-server");
    }

    private static void consume(String topic) throws Exception {
        sql("CREATE TABLE IF NOT EXISTS foreign_product (topic varchar(40), hex_key varchar(40), seen varchar(80))");
        List<String> expected = new ArrayList<>();
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", System.getProperty("kafka.bootstrap.servers")),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            for (boolean parked : List.of(false, true)) {
                String kept = "é " + parked;
                byte[] deleted = {-1, 0, (byte) (parked ? 1 : 0)};
                send(producer, topic, deleted, "jam", false);
                send(producer, topic, deleted, null, parked);
                expected.add(kept + " tea " + send(producer, topic, kept.getBytes(UTF_8), "tea", parked));
            }
        }

        await().pollInSameThread().atMost(Duration.ofSeconds(90)).untilAsserted(() -> {
            assertThat(sql("SELECT seen FROM foreign_product WHERE topic = '" + topic + "'"))
                    .containsExactlyInAnyOrderElementsOf(expected);
            assertThat(sql("SELECT id FROM outbox_published WHERE channel LIKE '" + topic + "@%'"))
                    .as("the parked copies")
                    .hasSize(2);
        });
    }

    /** Returns the record's place. All go to one partition, so the last one is processed last. */
    private static String send(
            KafkaProducer<byte[], byte[]> producer, String topic, byte[] key, @Nullable String name, boolean fails)
            throws Exception {
        int partition = producer.partitionsFor(topic).size() - 1;
        byte[] value = name == null ? null : ("{\"name\":\"" + name + "\"}").getBytes(UTF_8);
        var record = new ProducerRecord<>(topic, partition, key, value);
        if (fails) {
            record.headers().add("fail", new byte[] {'1'});
        }
        return partition + "@" + producer.send(record).get().offset();
    }

    private static List<String> sql(String text) throws SQLException, NamingException {
        DataSource source = InitialContext.doLookup("java:comp/env/jdbc/outbox-test");
        List<String> values = new ArrayList<>();
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            if (statement.execute(text)) {
                try (ResultSet rows = statement.getResultSet()) {
                    while (rows.next()) {
                        values.add(rows.getString(1));
                    }
                }
            }
        }
        return values;
    }
}
