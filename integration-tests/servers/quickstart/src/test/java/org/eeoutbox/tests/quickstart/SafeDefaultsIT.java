package org.eeoutbox.tests.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.War;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The tutorial's application with its own settings and a second consumer, locally and on Kafka. Both run at once, since the outage takes nine minutes. */
class SafeDefaultsIT {

    /** Ten attempts have delays of at most 511 seconds between them. */
    private static final Duration OUTAGE = Duration.ofMinutes(9);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void afterARestartAndAnOutageOnlyAPoisonEventNeedsAnOperator() throws Exception {
        try (KafkaBroker kafka = KafkaBroker.builder().fast().start();
                Installation local =
                        new Installation(GettingStarted.files().get("src/main/resources/" + GettingStarted.CONFIG));
                Installation remote = new Installation(GettingStarted.kafkaConfig(kafka.bootstrapServers()))) {
            kafka.createTopic("orders", 3);
            List<Installation> both = List.of(local, remote);
            for (Installation shop : both) {
                restartWithABacklog(shop);
                shop.order(Courier.POISON, Courier.POISON);
                shop.sql("INSERT INTO outage VALUES (now())");
                shop.order(21, 40);
            }
            for (Installation shop : both) {
                await().atMost(OUTAGE.multipliedBy(2))
                        .pollInterval(Duration.ofSeconds(2))
                        .until(() -> shop.sql("SELECT extract(epoch FROM now() - since) FROM outage")
                                        .get(0)
                                > OUTAGE.toSeconds());
                assertThat(shop.sql("SELECT total FROM invoice"))
                        .as("the other consumer's effects")
                        .hasSize(41)
                        .doesNotHaveDuplicates();
                shop.sql("DELETE FROM outage");
                shop.awaitParcels(40);
                assertOnlyThePoisonKeepsFailing(shop);
            }
        }
    }

    private static void restartWithABacklog(Installation shop) throws Exception {
        shop.start();
        shop.order(1, 10);
        shop.awaitParcels(10);
        shop.sql("INSERT INTO outage VALUES (now())");
        shop.order(11, 20);
        shop.server.close();
        assertThat(shop.sql("SELECT 1 FROM outbox_node"))
                .as("a clean stop leaves no row")
                .isEmpty();

        shop.sql("DELETE FROM outage");
        shop.start();
        shop.awaitParcels(20);
    }

    /** Ends the delays between the attempts that the outage has spared it. */
    private static void assertOnlyThePoisonKeepsFailing(Installation shop) throws SQLException {
        await().atMost(ShopClient.TIMEOUT).until(() -> {
            shop.sql("UPDATE outbox_waiting SET available_at = now() WHERE reason = 'retry' AND available_at > now()");
            return !shop.sql("SELECT 1 FROM outbox_waiting WHERE attempts > 10").isEmpty();
        });
        assertThat(shop.sql("SELECT 1 FROM outbox_quarantine")).isEmpty();
        assertThat(
                        shop.sql(
                                "SELECT convert_from(payload, 'UTF8')::json ->> 'total' FROM outbox_waiting WHERE attempts > 10"))
                .containsExactly(Courier.POISON);
        shop.awaitParcels(40);
    }

    private final class Installation implements AutoCloseable {
        final Postgres postgres = Postgres.start();
        final String settings;
        PayaraMicro server;
        ShopClient client;

        Installation(String settings) throws SQLException {
            this.settings = settings;
            sql("CREATE TABLE parcel (total int); CREATE TABLE outage (since timestamptz)");
        }

        void start() throws IOException {
            Path folder = Files.createTempDirectory(directory, "shop");
            String unit = GettingStarted.files()
                    .get("src/main/resources/META-INF/persistence.xml")
                    .replace("<mapping-file>", "<jta-data-source>jdbc/shop</jta-data-source><mapping-file>")
                    .replace("drop-and-create", "create");
            War war = War.copy(GettingStarted.LOCAL_WAR, folder)
                    .withLibrariesOf(
                            GettingStarted.WAR,
                            jar -> jar.matches("(outbox-kafka|outbox-connector-support|kafka-clients|slf4j).*"))
                    .withClass(Courier.class)
                    .withResource("META-INF/persistence.xml", unit)
                    .withResource(GettingStarted.CONFIG, settings);
            server = PayaraMicro.builder()
                    .quickStart()
                    .directory(folder)
                    .library(postgres.product().driverJar())
                    .jdbcResource(JdbcResource.of("jdbc/shop", postgres))
                    .deploy(war.path(), "/shop")
                    .start();
            client = ShopClient.of(server);
        }

        void order(int firstTotal, int lastTotal) throws IOException, InterruptedException {
            for (int total = firstTotal; total <= lastTotal; total++) {
                client.post("orders", "application/x-www-form-urlencoded", "total=" + total);
            }
        }

        void awaitParcels(int count) {
            await().atMost(ShopClient.TIMEOUT)
                    .untilAsserted(() -> assertThat(sql("SELECT total FROM parcel ORDER BY total"))
                            .isEqualTo(IntStream.rangeClosed(1, count).boxed().toList()));
        }

        /** Returns the first column of a query. */
        List<Integer> sql(String text) throws SQLException {
            List<Integer> values = new ArrayList<>();
            try (Connection connection = postgres.dataSource().getConnection();
                    Statement statement = connection.createStatement()) {
                if (statement.execute(text)) {
                    try (ResultSet rows = statement.getResultSet()) {
                        while (rows.next()) {
                            values.add(rows.getInt(1));
                        }
                    }
                }
            }
            return values;
        }

        @Override
        public void close() {
            try (postgres) {
                if (server != null) {
                    server.close();
                }
            }
        }
    }
}
