package org.eeoutbox.tests.releases;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import javax.sql.DataSource;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.core.ConditionFactory;
import org.eeoutbox.lab.DatabaseProduct;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.MySql;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.ReleasedJars;
import org.eeoutbox.lab.War;
import org.eeoutbox.tests.quickstart.GettingStarted;
import org.eeoutbox.tests.quickstart.ParcelApi;
import org.eeoutbox.tests.quickstart.ShopClient;

/**
 * Runs {@link Payments} twice on Payara Micro and one database: with the jars of the last release, and with today's. Each WAR has its own class loader,
 * relay and Kafka consumer group. It reads a topic of its own and {@link #BOTH}, so a test chooses who receives a record.
 */
final class MixedCluster {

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

    private static final String LAST_RELEASE = "5d10e40fd";

    private static final String UNIT = """
            <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
              <persistence-unit name="payments">
                <jta-data-source>jdbc/payments</jta-data-source>
                <mapping-file>META-INF/outbox-orm.xml</mapping-file>
              </persistence-unit>
            </persistence>
            """;

    @SuppressWarnings("InlineFormatString") // A long template.
    private static final String CONFIG = """
            node=%1$s
            outbox.schema=%2$s
            outbox.attempts.max=1000
            outbox.attempts.min-delay=100ms
            outbox.attempts.max-delay=300ms
            outbox.relay.heartbeat=%3$s
            """;

    @SuppressWarnings("InlineFormatString") // A long template.
    private static final String PAYMENTS_CONFIG = """
            outbox.consumer.payments.on-failure=quarantine
            outbox.consumer.charges.on-failure=quarantine
            outbox.inbox.billing.order=reject
            kafka.bootstrap.servers=%2$s
            mp.messaging.incoming.payments.connector=smallrye-kafka
            mp.messaging.incoming.payments.topics=%1$s,both
            mp.messaging.incoming.payments.group.id=%1$s
            mp.messaging.incoming.payments.auto.commit.interval.ms=100
            """;

    private final Path directory;
    private DatabaseServer database;
    private PayaraMicro server;
    private KafkaBroker kafka;
    private KafkaProducer<String, String> producer;
    private Admin admin;

    MixedCluster(Path directory) {
        this.directory = directory;
    }

    static ConditionFactory eventually() {
        return await().atMost(ShopClient.TIMEOUT).pollInterval(Duration.ofMillis(50));
    }

    static DatabaseServer startDatabase(DatabaseProduct product) {
        return product == DatabaseProduct.MYSQL
                ? MySql.start("--skip-log-bin", "--innodb-flush-log-at-trx-commit=0")
                : Postgres.builder().fsync(false).start();
    }

    /** Starts Payara Micro and Kafka, without an application. The database is closed with them. */
    void start(DatabaseServer started) throws SQLException {
        startWithoutKafka(started);
        kafka = KafkaBroker.builder().fast().start();
        Map<String, Object> client = Map.of("bootstrap.servers", kafka.bootstrapServers());
        producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer());
        List.of(Node.OLD.id(), Node.NEW.id(), BOTH).forEach(topic -> kafka.createTopic(topic, 1));
        admin = Admin.create(client);
    }

    void startWithoutKafka(DatabaseServer started) throws SQLException {
        database = started;
        String url = database.jdbcUrl()
                + (database.product() == DatabaseProduct.MYSQL ? "?" + MySql.NO_CLIENT_CERTIFICATE : "");
        server = PayaraMicro.builder()
                .quickStart()
                .directory(directory.resolve("payara"))
                .library(database.product().driverJar())
                .jdbcResource(JdbcResource.of("jdbc/payments", database).with("URL", url))
                .autodeploy()
                .start();
        execute("CREATE TABLE effect (id serial, consumer text, account text, number int, node text)");
        execute("CREATE TABLE failure (node text, account text, number int)");
        execute("CREATE TABLE poison (consumer text, account text, number int)");
    }

    void deploy(Node node, String schemaMode) throws IOException {
        String config = PAYMENTS_CONFIG.formatted(node.id(), kafka.bootstrapServers());
        deploy(node.id(), node, schemaMode, config, List.of(Payments.class));
    }

    /** Deploys any application under a name, with the jars of the given node. */
    void deploy(String name, Node jars, String schemaMode, String config, List<Class<?>> classes) throws IOException {
        War war = (jars == Node.NEW ? currentWar(name) : releasedWar(name))
                .withClass(ParcelApi.class)
                .withClass(Effects.class)
                .withResource("META-INF/persistence.xml", UNIT)
                .withResource(GettingStarted.CONFIG, CONFIG.formatted(name, schemaMode, jars.heartbeat()) + config);
        for (Class<?> each : classes) {
            war.withClass(each);
        }
        server.deploy(war.path());
    }

    private War currentWar(String name) throws IOException {
        return War.create(warOf(name)).withLibrariesOf(GettingStarted.WAR, _ -> true);
    }

    private War releasedWar(String name) throws IOException {
        War war = War.create(warOf(name))
                .withLibrariesOf(
                        GettingStarted.WAR,
                        jar -> !jar.matches("outbox-(api|jpa|ejb-relay|hibernate|kafka|connector-support)-\\d.*"));
        for (String module : List.of("api", "jpa", "ejb-relay")) {
            war.withLibrary(ReleasedJars.of(LAST_RELEASE, module));
        }
        return war;
    }

    private Path warOf(String name) {
        return directory.resolve(name + ".war");
    }

    void undeploy(Node node) throws IOException {
        undeploy(node.id());
    }

    void undeploy(String name) throws IOException {
        server.undeploy(warOf(name));
    }

    void post(Node node, String path) throws IOException, InterruptedException {
        post(node.id(), "payments/" + path);
    }

    void post(String name, String path) throws IOException, InterruptedException {
        new ShopClient(server.uri().resolve(name + "/api/")).post(path, "text/plain", "");
    }

    /** Sends an account's payment as another application's outbox does. Its number is its sequence. */
    RecordMetadata send(String topic, String account, int number) throws InterruptedException, ExecutionException {
        String json = "{\"account\":\"" + account + "\",\"number\":" + number + "}";
        var record = new ProducerRecord<>(topic, account, json);
        Map.ofEntries(
                        Map.entry("content-type", "application/json"),
                        Map.entry("ce_specversion", "1.0"),
                        Map.entry("ce_id", UUID.nameUUIDFromBytes(json.getBytes(UTF_8))),
                        Map.entry("ce_source", "/bank"),
                        Map.entry("ce_type", "paid"),
                        Map.entry("ce_time", Instant.now()),
                        Map.entry("ce_schemaversion", 1),
                        Map.entry("ce_channel", "payments"),
                        Map.entry("ce_aggregatetype", "account"),
                        Map.entry("ce_subject", account),
                        Map.entry("ce_sequence", number),
                        Map.entry("ce_previoussequence", number - 1))
                .forEach((name, value) ->
                        record.headers().add(name, value.toString().getBytes(UTF_8)));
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

    DataSource dataSource() {
        return database.dataSource();
    }

    void execute(String statement) throws SQLException {
        try (Connection connection = database.dataSource().getConnection();
                Statement sql = connection.createStatement()) {
            sql.execute(statement);
        }
    }

    List<String> column(String query) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Connection connection = database.dataSource().getConnection();
                Statement sql = connection.createStatement();
                ResultSet rows = sql.executeQuery(query)) {
            while (rows.next()) {
                values.add(rows.getString(1));
            }
        }
        return values;
    }

    void close() throws Exception {
        for (AutoCloseable each : new AutoCloseable[] {admin, server, producer, kafka, database}) {
            if (each != null) {
                each.close();
            }
        }
    }
}
