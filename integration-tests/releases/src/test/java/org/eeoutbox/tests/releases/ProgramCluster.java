package org.eeoutbox.tests.releases;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.ReleasedJars;
import org.eeoutbox.lab.War;
import org.eeoutbox.tests.quickstart.GettingStarted;

/** Runs the {@link ReleasedPrograms} on several releases' jars and one database. Each has its own topics, so a test chooses who receives. */
final class ProgramCluster {

    enum Jars {
        RELEASE_5("b5f81a92"),
        RELEASE_6("fa31292d"),
        TODAY("today");

        private final String id;

        Jars(String id) {
            this.id = id;
        }
    }

    /** The topic of each channel. */
    private static final Map<String, String> TOPICS = Map.of(
            "search", "events",
            "reports", "events",
            "payments", "payments",
            "template", "template",
            "headings", "headings");

    private static final String UNIT = """
            <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
              <persistence-unit name="programs">
                <jta-data-source>jdbc/programs</jta-data-source>
                <mapping-file>META-INF/outbox-orm.xml</mapping-file>
              </persistence-unit>
            </persistence>
            """;

    private static final String CONFIG = """
            outbox.schema=create
            outbox.attempts.min-delay=100ms
            outbox.attempts.max-delay=1s
            outbox.consumer.payments.on-failure=park
            outbox.inbox.projection.order=reject
            kafka.bootstrap.servers=%s
            """;

    private static final String CHANNEL = """
            mp.messaging.incoming.%1$s.connector=smallrye-kafka
            mp.messaging.incoming.%1$s.topic=%2$s-%3$s
            mp.messaging.incoming.%1$s.group.id=%2$s-%1$s
            """;

    private final Path directory;
    private Postgres postgres;
    private KafkaBroker kafka;
    private KafkaProducer<String, String> producer;
    private PayaraMicro server;

    ProgramCluster(Path directory) {
        this.directory = directory;
    }

    /** Starts the servers, without an application. */
    void start() throws SQLException {
        postgres = Postgres.builder().fsync(false).start();
        execute("CREATE TABLE effect (id bigserial, name text); CREATE TABLE poison (effect text)");
        server = PayaraMicro.builder()
                .quickStart()
                .directory(directory.resolve("payara"))
                .library(postgres.product().driverJar())
                .jdbcResource(JdbcResource.of("jdbc/programs", postgres))
                .autodeploy()
                .start();
        kafka = KafkaBroker.builder().fast().start();
        Map<String, Object> client = Map.of("bootstrap.servers", kafka.bootstrapServers());
        producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer());
    }

    void deploy(Jars jars, String settings) throws IOException {
        TOPICS.values().stream().distinct().forEach(topic -> kafka.createTopic(jars.id + "-" + topic, 1));
        StringBuilder config = new StringBuilder(CONFIG.formatted(kafka.bootstrapServers()));
        TOPICS.forEach((channel, topic) -> {
            if (jars != Jars.RELEASE_6 || !channel.equals("template")) {
                config.append(CHANNEL.formatted(channel, jars.id, topic));
            }
        });
        War war = War.create(warOf(jars))
                .withLibrariesOf(
                        GettingStarted.WAR,
                        jar -> jars == Jars.TODAY || !jar.matches("outbox-(api|jpa|ejb-relay|hibernate|kafka)-\\d.*"))
                .withClass(ReleasedPrograms.class)
                .withResource("META-INF/persistence.xml", UNIT)
                .withResource(GettingStarted.CONFIG, config + settings);
        if (jars != Jars.RELEASE_6) {
            war.withClass(TemplateProgram.class);
        }
        if (jars != Jars.TODAY) {
            for (String module : List.of("api", "jpa", "ejb-relay")) {
                war.withLibrary(ReleasedJars.of(jars.id, module));
            }
        }
        server.deploy(war.path());
    }

    void undeploy(Jars jars) throws IOException {
        server.undeploy(warOf(jars));
    }

    private Path warOf(Jars jars) {
        return directory.resolve(jars.id + ".war");
    }

    /** Sends an account's payments as another application's outbox does. Their numbers are their sequences. */
    void pay(Jars receiver, String topic, String account, int... numbers)
            throws InterruptedException, ExecutionException {
        for (int number : numbers) {
            String json = "{\"account\":\"" + account + "\",\"number\":" + number + "}";
            var record = new ProducerRecord<>(receiver.id + "-" + topic, account, json);
            Map.ofEntries(
                            Map.entry("content-type", "application/json"),
                            Map.entry("ce_specversion", "1.0"),
                            Map.entry("ce_id", UUID.nameUUIDFromBytes(json.getBytes(UTF_8))),
                            Map.entry("ce_source", "/bank"),
                            Map.entry("ce_type", "paid"),
                            Map.entry("ce_schemaversion", 1),
                            Map.entry("ce_channel", "payments"),
                            Map.entry("ce_aggregatetype", "account"),
                            Map.entry("ce_subject", account),
                            Map.entry("ce_sequence", number),
                            Map.entry("ce_previoussequence", number - 1))
                    .forEach((name, value) ->
                            record.headers().add(name, value.toString().getBytes(UTF_8)));
            producer.send(record).get();
        }
    }

    /** Sends a record without headers. */
    void send(Jars receiver, String topic, String value) throws InterruptedException, ExecutionException {
        producer.send(new ProducerRecord<>(receiver.id + "-" + topic, value)).get();
    }

    void execute(String statement) throws SQLException {
        try (Connection connection = postgres.dataSource().getConnection();
                Statement sql = connection.createStatement()) {
            sql.execute(statement);
        }
    }

    List<String> column(String query) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Connection connection = postgres.dataSource().getConnection();
                Statement sql = connection.createStatement();
                ResultSet rows = sql.executeQuery(query)) {
            while (rows.next()) {
                values.add(rows.getString(1));
            }
        }
        return values;
    }

    void close() throws Exception {
        for (AutoCloseable each : new AutoCloseable[] {server, producer, kafka, postgres}) {
            if (each != null) {
                each.close();
            }
        }
    }
}
