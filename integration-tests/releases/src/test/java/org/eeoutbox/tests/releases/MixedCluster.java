package org.eeoutbox.tests.releases;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.core.ConditionFactory;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.War;
import org.eeoutbox.tests.quickstart.GettingStarted;
import org.eeoutbox.tests.quickstart.ParcelApi;
import org.eeoutbox.tests.quickstart.ShopClient;

/**
 * Runs {@link Payments} twice on one database: with the jars of a release, and with today's. Each WAR has its own class loader,
 * relay and Kafka consumer group. It reads a topic of its own and {@link #BOTH}, so a test chooses who receives a record.
 */
final class MixedCluster extends ReleaseCluster {

    enum Node {
        OLD,
        NEW;

        Node other() {
            return this == OLD ? NEW : OLD;
        }

        /** With equal intervals, one node could win every retry. Payara's timers fire at most once a second. */
        String heartbeat() {
            return this == OLD ? "1000ms" : "1300ms";
        }

        /** Of its WAR, its topic and its group. */
        String id() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static final String BOTH = "both";

    private static final String CONFIG = """
            node=%1$s
            outbox.schema=%2$s
            outbox.attempts.max=1000
            outbox.attempts.min-delay=100ms
            outbox.attempts.max-delay=300ms
            outbox.relay.heartbeat=%4$s
            outbox.consumer.payments.on-failure=quarantine
            outbox.consumer.charges.on-failure=quarantine
            outbox.inbox.billing.order=reject
            kafka.bootstrap.servers=%3$s
            mp.messaging.incoming.payments.connector=smallrye-kafka
            mp.messaging.incoming.payments.topics=%1$s,both
            mp.messaging.incoming.payments.group.id=%1$s
            mp.messaging.incoming.payments.auto.commit.interval.ms=100
            """;

    private final String release;
    private Admin admin;

    MixedCluster(Path directory, String release) {
        super(directory);
        this.release = release;
    }

    static ConditionFactory eventually() {
        return await().atMost(ShopClient.TIMEOUT).pollInterval(Duration.ofMillis(50));
    }

    @Override
    void start(DatabaseServer started) throws SQLException {
        super.start(started);
        execute("CREATE TABLE effect (id serial, consumer text, account text, number int, node text)");
        execute("CREATE TABLE failure (node text, account text, number int)");
        execute("CREATE TABLE poison (consumer text, account text, number int)");
        List.of(Node.OLD.id(), Node.NEW.id(), BOTH).forEach(topic -> kafka.createTopic(topic, 1));
        admin = Admin.create(Map.of("bootstrap.servers", kafka.bootstrapServers()));
    }

    void deploy(Node node, String schemaMode) throws IOException {
        War war = node == Node.NEW ? currentWar(node.id()) : releasedWar(node.id(), release);
        war.withClass(ParcelApi.class)
                .withClass(Payments.class)
                .withResource(
                        GettingStarted.CONFIG,
                        CONFIG.formatted(node.id(), schemaMode, kafka.bootstrapServers(), node.heartbeat()));
        server.deploy(war.path());
    }

    void undeploy(Node node) throws IOException {
        server.undeploy(warOf(node.id()));
    }

    void post(Node node, String path) throws IOException, InterruptedException {
        new ShopClient(server.uri().resolve(node.id() + "/api/payments/")).post(path, "text/plain", "");
    }

    /** Sends an account's payment as another application's outbox does. Its number is its sequence. */
    RecordMetadata send(String topic, String account, int number) throws InterruptedException, ExecutionException {
        ProducerRecord<String, String> record = payment(topic, account, number);
        record.headers().add("ce_time", Instant.now().toString().getBytes(UTF_8));
        return producer.send(record).get();
    }

    /** Waits until the node has processed or parked the record, and committed its offset. */
    void awaitAck(Node node, RecordMetadata record) {
        eventually().until(() -> {
            OffsetAndMetadata committed = admin.listConsumerGroupOffsets(node.id())
                    .partitionsToOffsetAndMetadata()
                    .get()
                    .get(new TopicPartition(record.topic(), record.partition()));
            return committed != null && committed.offset() > record.offset();
        });
    }

    @Override
    void close() throws Exception {
        if (admin != null) {
            admin.close();
        }
        super.close();
    }
}
