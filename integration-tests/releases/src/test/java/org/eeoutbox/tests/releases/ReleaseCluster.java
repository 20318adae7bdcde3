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
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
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

/** Payara Micro, a database and Kafka, for WARs with the jars of different releases on one database. */
abstract class ReleaseCluster {

    private static final String UNIT = """
            <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
              <persistence-unit name="payments">
                <jta-data-source>jdbc/payments</jta-data-source>
                <mapping-file>META-INF/outbox-orm.xml</mapping-file>
              </persistence-unit>
            </persistence>
            """;

    KafkaBroker kafka;
    KafkaProducer<String, String> producer;
    PayaraMicro server;

    private final Path directory;
    DatabaseServer database;

    ReleaseCluster(Path directory) {
        this.directory = directory;
    }

    /** Starts the servers, with PostgreSQL and without an application. */
    void start() throws SQLException {
        start(Postgres.builder().fsync(false).start());
    }

    /** Starts the other servers, and closes the database with them. */
    void start(DatabaseServer started) throws SQLException {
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
        kafka = KafkaBroker.builder().fast().start();
        Map<String, Object> client = Map.of("bootstrap.servers", kafka.bootstrapServers());
        producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer());
    }

    Path warOf(String name) {
        return directory.resolve(name + ".war");
    }

    War currentWar(String name) throws IOException {
        return War.create(warOf(name))
                .withLibrariesOf(GettingStarted.WAR, jar -> true)
                .withResource("META-INF/persistence.xml", UNIT);
    }

    War releasedWar(String name, String release) throws IOException {
        War war = War.create(warOf(name))
                .withLibrariesOf(
                        GettingStarted.WAR, jar -> !jar.matches("outbox-(api|jpa|ejb-relay|hibernate|kafka)-\\d.*"))
                .withResource("META-INF/persistence.xml", UNIT);
        for (String module : List.of("api", "jpa", "ejb-relay")) {
            war.withLibrary(ReleasedJars.of(release, module));
        }
        return war;
    }

    /** An account's payment as another application's outbox sends it, without a time. Its number is its sequence. */
    static ProducerRecord<String, String> payment(String topic, String account, int number) {
        String json = "{\"account\":\"" + account + "\",\"number\":" + number + "}";
        var record = new ProducerRecord<>(topic, account, json);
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
        return record;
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
        for (AutoCloseable each : new AutoCloseable[] {server, producer, kafka, database}) {
            if (each != null) {
                each.close();
            }
        }
    }
}
