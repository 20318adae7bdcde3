package org.eeoutbox.tests.serverdefaults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.OpenLiberty;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.War;
import org.eeoutbox.lab.WildFly;
import org.eeoutbox.tests.serverdefaults.hooks.EjbHooks;
import org.eeoutbox.tests.serverdefaults.hooks.Hooks;
import org.eeoutbox.tests.serverdefaults.ledger.Bookkeeper;
import org.eeoutbox.tests.serverdefaults.ledger.FirstCharges;
import org.eeoutbox.tests.serverdefaults.ledger.Ledger;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Which of an application's hooks run without consumers, at a start with a backlog and at a SIGTERM under load. A second application,
 * which has no hook for its stop, must lose no effect at that SIGTERM or at an undeployment.
 */
@NullMarked
class LifecycleIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final int UNDEPLOYMENTS = Integer.getInteger("outbox.tests.undeployments", 1);

    private Path directory;
    private Path hooks;
    private DatabaseServer postgres;
    private Database database;
    private Database ledger;

    @BeforeEach
    void prepare() throws IOException, SQLException {
        directory = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "LifecycleIT");
        hooks = Files.createFile(directory.resolve("hooks.txt"));
        postgres = Postgres.builder().fsync(false).start();
        database = new Database(postgres, "hooks");
        ledger = new Database(postgres, "ledger");
        try (Connection connection = DriverManager.getConnection(ledger.url(), postgres.user(), postgres.password());
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE booking (account text)");
        }
    }

    @AfterEach
    void stopDatabase() {
        postgres.close();
    }

    @Test
    void onPayara() throws IOException {
        try (AppServer server = PayaraMicro.builder()
                .quickStart()
                .directory(directory)
                .library(postgres.product().driverJar())
                .systemProperty("hooks.file", hooks.toString())
                .jdbcResource(JdbcResource.of("jdbc/hooks", postgres).with("URL", database.url()))
                .jdbcResource(JdbcResource.of("jdbc/ledger", postgres).with("URL", ledger.url()))
                .autodeploy()
                .deploy(hooksWar("jdbc/hooks"))
                .start()) {
            server.awaitLog(0, " ready in ");
            redeployUnderLoad(server);
            terminateUnderLoad(server);
        }
    }

    @Test
    void onWildFly() throws IOException {
        try (AppServer server = WildFly.in(directory)
                .systemProperty("hooks.file", hooks.toString())
                .scanOften()
                .dataSource("java:/jdbc/ledger", ledger.url(), postgres.user(), postgres.password())
                .dataSource("java:/jdbc/hooks", database.url(), postgres.user(), postgres.password())
                .deploy(hooksWar("java:/jdbc/hooks"))
                .start()) {
            redeployUnderLoad(server);
            terminateUnderLoad(server);
        }
    }

    @Test
    void onLiberty() throws IOException {
        try (AppServer server = OpenLiberty.in(directory)
                .serverXml(Servers.LIBERTY)
                .systemProperty("hooks.file", hooks.toString())
                .dataSource("jdbc/ledger", ledger.url(), postgres.user(), postgres.password())
                .dataSource("jdbc/hooks", database.url(), postgres.user(), postgres.password())
                .deploy(hooksWar("jdbc/hooks"))
                .start()) {
            redeployUnderLoad(server);
            terminateUnderLoad(server);
        }
    }

    private War war(String name, String dataSource) throws IOException {
        return War.create(directory.resolve(name))
                .withLibrariesOf(Path.of("target/libraries.war"), jar -> true)
                .withResource("META-INF/persistence.xml", Application.UNIT.formatted(dataSource, ""));
    }

    private Path hooksWar(String dataSource) throws IOException {
        return war("hooks.war", dataSource)
                .withClass(Hooks.class)
                .withClass(EjbHooks.class)
                .path();
    }

    private void redeployUnderLoad(AppServer server) throws IOException {
        Path war = war("ledger.war", "jdbc/ledger")
                // A stop has to wait for each of the running calls.
                .withResource("META-INF/microprofile-config.properties", "outbox.consumer.charges.concurrency=4")
                .withClass(Bookkeeper.class)
                .withClass(Ledger.class)
                .withClass(FirstCharges.class)
                .path();
        deployAndAwaitBookings(server, war);
        for (int i = 0; i < UNDEPLOYMENTS; i++) {
            server.undeploy(war);
            assertNoBookingIsMissing(server);
            deployAndAwaitBookings(server, war);
        }
    }

    private void deployAndAwaitBookings(AppServer server, Path war) throws IOException {
        int before = bookings();
        server.deploy(war);
        await().atMost(TIMEOUT).until(() -> bookings() > before + 10);
    }

    private int bookings() {
        return ledger.rows("SELECT account FROM booking").size();
    }

    private void assertNoBookingIsMissing(AppServer server) throws IOException {
        assertThat(bookings())
                .as("bookings of the processed events")
                .isEqualTo(ledger.rows("SELECT consumer FROM outbox_inbox").size());
        assertThat(server.logText().lines()).noneMatch(line -> line.contains(Bookkeeper.FAILED));
    }

    private void terminateUnderLoad(AppServer server) throws IOException {
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(hooks).content().contains("Startup", "contextInitialized", "EJB PostConstruct"));
        await().atMost(TIMEOUT)
                .until(() -> database.rows("SELECT id FROM outbox_published").size() > 8);

        // WildFly's start script does not pass the signal on to its JVM.
        ProcessHandle started = ProcessHandle.of(server.pid()).orElseThrow();
        ProcessHandle process = started.children().findFirst().orElse(started);
        process.destroy();
        await().atMost(TIMEOUT).until(() -> !process.isAlive());

        assertThat(Files.readAllLines(hooks))
                .contains(
                        "Initialized alone",
                        "Startup alone",
                        "Shutdown alone",
                        "BeforeDestroyed alone",
                        "contextDestroyed alone",
                        "EJB PreDestroy alone",
                        "PreDestroy alone")
                .containsSubsequence("Migration alone", "Startup alone");
        assertNoBookingIsMissing(server);
        assertThat(server.logText()).doesNotContain("OUTBOX-209", "OUTBOX-226");
        assertThat(database.rows("SELECT aggregateid FROM outbox_event")).contains("farewell-0");
        assertThat(database.rows("SELECT id FROM outbox_waiting WHERE attempts > 0"))
                .isEmpty();
    }
}
