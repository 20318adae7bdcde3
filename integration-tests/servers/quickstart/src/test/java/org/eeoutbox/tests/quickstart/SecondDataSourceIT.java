package org.eeoutbox.tests.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.PayaraMicroBuilder;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.War;
import org.h2.tools.Server;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Consumers on Payara that use a second data source. The outbox is in {@code shop}. {@code legacy}, {@code xa} and
 * {@code auto} lead to another PostgreSQL database, and {@code h2} to one whose driver ignores {@code setReadOnly}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SecondDataSourceIT {
    /** The circuit breaker would delay the last attempt of each failing event by 15 seconds. */
    private static final String CONFIG = """
            outbox.schema=create
            outbox.payara.auto-commit=jdbc/shop, jdbc/auto
            outbox.consumer.circuit-breaker=false
            outbox.consumer.inbox.attempts.max=1
            outbox.consumer.plain.attempts.max=1
            outbox.consumer.batch.attempts.max=1
            outbox.consumer.batch.batch-size=50
            outbox.channel.batch.on-quarantine=skip
            """;

    private Postgres postgres;
    private Server h2Server;
    private AppServer server;
    private ShopClient client;
    private Connection shop;
    private Connection legacy;
    private Connection h2;
    private String pools;

    private String id;

    @BeforeAll
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        postgres = Postgres.builder().config("max_prepared_transactions", "10").start();
        shop = postgres.dataSource().getConnection();
        execute(shop, "CREATE DATABASE legacy");
        String url = "jdbc:postgresql://localhost:" + postgres.port() + "/legacy";
        legacy = DriverManager.getConnection(url, postgres.user(), postgres.password());
        execute(legacy, "CREATE TABLE effect (id text)");
        execute(
                legacy,
                "CREATE FUNCTION add_effect(text) RETURNS void AS 'INSERT INTO effect VALUES ($1)' LANGUAGE sql");
        h2 = DriverManager.getConnection("jdbc:h2:mem:second", "sa", "sa");
        execute(h2, "CREATE TABLE effect (id varchar)");
        h2Server = Server.createTcpServer("-tcpPort", "0").start();

        Map<String, String> second = Map.of("URL", url, "user", postgres.user(), "password", postgres.password());
        String driver = postgres.product().dataSourceClass();
        server = startServer(
                directory,
                war(directory),
                postgres.product().driverJar(),
                List.of(
                        JdbcResource.of("jdbc/shop", postgres),
                        new JdbcResource("jdbc/legacy", driver, second, TwoDatabases.POOL),
                        new JdbcResource("jdbc/auto", driver, second, TwoDatabases.POOL),
                        new JdbcResource("jdbc/xa", "org.postgresql.xa.PGXADataSource", second, 8),
                        JdbcResource.h2(
                                "jdbc/h2",
                                "jdbc:h2:tcp://localhost:" + h2Server.getPort() + "/mem:second",
                                "sa",
                                "sa")));
        client = server instanceof PayaraMicro micro
                ? ShopClient.of(micro)
                : new ShopClient(server.uri().resolve("shop/api/"));
        pools = pools();
    }

    AppServer startServer(Path directory, Path war, Path driver, List<JdbcResource> resources) throws IOException {
        PayaraMicroBuilder payara =
                PayaraMicro.builder().quickStart().directory(directory).library(driver);
        resources.forEach(payara::jdbcResource);
        return payara.deploy(war, "/shop").start();
    }

    @BeforeEach
    void chooseAnId() {
        id = UUID.randomUUID().toString();
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable each : new AutoCloseable[] {server, h2, legacy, shop, postgres}) {
            if (each != null) {
                each.close();
            }
        }
        if (h2Server != null) {
            h2Server.stop();
        }
    }

    @AfterEach
    void everyConnectionIsBackInItsPoolAsItWas() throws Exception {
        assertThat(pools()).isEqualTo(pools);
        assertThat(column(legacy, "SELECT id FROM effect WHERE id LIKE 'rolled-back%'"))
                .isEmpty();
        assertThat(Files.readString(server.log()).lines()).noneMatch(line -> line.matches(".*OUTBOX-(174|31[15]).*"));
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
            inbox | read:legacy write:shop                               | 1  | 0
            inbox | persist read:legacy read:h2 read:legacy              | 1  | 0
            inbox | misread:legacy write:shop                            | 1  | 0
            inbox | hold:legacy new:write:shop read:legacy write:shop    | 2  | 0
            inbox | new:read:legacy,write:shop read:legacy               | 1  | 0
            inbox | read:legacy new:write:legacy read:legacy write:shop  | 1  | 1
            inbox | task:write:legacy read:legacy write:shop             | 1  | 1
            inbox | write:xa read:legacy write:shop                      | 1  | 1
            inbox | write:auto write:shop                                | 1  | 1
            plain | write:shop read:legacy                               | 1  | 0
            plain | read:legacy write:shop read:legacy                   | 1  | 0
            plain | read:legacy read:legacy native                       | 1  | 0
            plain | read:h2 read:legacy persist                          | 1  | 0
            plain | hold:legacy read:legacy native read:legacy           | 1  | 0
            plain | read:legacy lock:legacy write:legacy function:legacy | 0  | 2
            plain | write:legacy read:h2 write:xa                        | 0  | 2
            plain | write:auto persist                                   | 1  | 1
            batch | write:auto write:shop                                | 20 | 20
            """)
    void commits(String channel, String steps, int inShop, int inSecond) throws Exception {
        assertThat(deliver(channel, steps)).isEmpty();
        assertRows(inShop, inSecond);
    }

    /** A failing event gets two calls, since the one that parks it uses no attempt. Auto-commit keeps the writes of both. */
    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
            inbox | read:legacy write:shop fail                          | 0 | 0
            inbox | write:shop new:read:legacy,write:shop,fail           | 0 | 0
            inbox | new:write:legacy,fail                                | 0 | 0
            inbox | write:xa write:shop fail                             | 0 | 0
            inbox | write:auto write:shop fail                           | 0 | 2
            plain | read:legacy write:shop fail                          | 0 | 0
            plain | read:legacy native fail                              | 0 | 0
            plain | hold:legacy read:legacy write:shop fail              | 0 | 0
            plain | function:legacy write:legacy fail                    | 0 | 0
            plain | write:auto write:shop fail                           | 0 | 2
            batch | read:legacy write:shop fail                          | 0 | 0
            """)
    void rollsBack(String channel, String steps, int inShop, int inSecond) throws Exception {
        assertThat(deliver(channel, steps)).isNotEmpty().allMatch(error -> error.contains("IllegalArgumentException"));
        assertRows(inShop, inSecond);
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
            inbox | write:shop write:legacy                              | legacy
            inbox | write:shop write:h2                                  | h2
            inbox | write:shop function:legacy                           | legacy
            inbox | write:shop lock:legacy                               | legacy
            inbox | new:write:legacy,write:shop                          | legacy
            plain | read:legacy write:shop write:legacy                  | legacy
            plain | read:legacy write:legacy write:shop                  | legacy
            plain | returning:legacy native                              | legacy
            plain | lock:legacy native                                   | legacy
            plain | write:h2 persist                                     | h2
            plain | hold:legacy read:legacy native write:legacy          | legacy
            batch | write:shop write:legacy                              | legacy
            """)
    void refusesTheWriteAndNamesTheFixes(String channel, String steps, String source) throws Exception {
        assertThat(deliver(channel, steps))
                .isNotEmpty()
                .allSatisfy(error -> assertThat(error)
                        .contains("an XA data source", "REQUIRES_NEW", "outbox.payara.auto-commit=jdbc/" + source));
        assertRows(0, 0);
    }

    @Test
    void readsDoNotBreakUpABatch() throws Exception {
        assertThat(deliver("batch", "read:legacy write:shop")).isEmpty();

        assertRows(TwoDatabases.BATCH, 0);
        assertThat(column(shop, "SELECT DISTINCT xmin::text FROM effect WHERE id LIKE '" + id + "%'"))
                .hasSizeLessThan(TwoDatabases.BATCH);
    }

    /** Returns the errors of the quarantined events. A failure that counted as an outage would be retried forever. */
    private List<String> deliver(String channel, String steps) throws Exception {
        client.post("jobs/" + channel + "/" + id, "text/plain", steps);
        String ofJob = " WHERE aggregateid = '" + id + "'";
        await().atMost(Duration.ofMinutes(1))
                .until(() -> column(
                                shop,
                                "SELECT id FROM outbox_event" + ofJob + " UNION SELECT id FROM outbox_waiting" + ofJob)
                        .isEmpty());
        return column(shop, "SELECT error FROM outbox_quarantine" + ofJob);
    }

    private void assertRows(int inShop, int inSecond) throws SQLException {
        String rows = "SELECT id FROM effect WHERE id LIKE '" + id + "%'";
        assertThat(column(shop, rows)).as("rows in the outbox's database").hasSize(inShop);
        assertThat(column(legacy, rows)).as("rows in the second database").hasSize(inSecond);
        assertThat(column(h2, rows)).as("rows in H2").isEmpty();
    }

    private String pools() throws Exception {
        return client.get("jobs/legacy") + "\n" + client.get("jobs/auto");
    }

    private static Path war(Path directory) throws IOException {
        String unit = GettingStarted.files()
                .get("src/main/resources/META-INF/persistence.xml")
                .replace("<mapping-file>", "<jta-data-source>jdbc/shop</jta-data-source><mapping-file>");
        return War.copy(GettingStarted.LOCAL_WAR, directory)
                .withClass(TwoDatabases.class)
                .withResource("META-INF/persistence.xml", unit)
                .withResource(GettingStarted.CONFIG, CONFIG)
                .path();
    }

    private static void execute(Connection connection, String statement) throws SQLException {
        try (Statement sql = connection.createStatement()) {
            sql.execute(statement);
        }
    }

    private static List<String> column(Connection connection, String query) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Statement sql = connection.createStatement();
                ResultSet rows = sql.executeQuery(query)) {
            while (rows.next()) {
                values.add(rows.getString(1));
            }
        }
        return values;
    }
}
