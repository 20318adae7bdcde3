package org.eeoutbox.tests.ordinary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.OpenLiberty;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.War;
import org.eeoutbox.lab.WildFly;
import org.eeoutbox.tests.ordinary.hooks.EjbHooks;
import org.eeoutbox.tests.ordinary.hooks.Hooks;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which of an application's hooks run without consumers, at a start with a backlog and at a SIGTERM under load. */
@NullMarked
class LifecycleIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private Path directory;
    private Path hooks;
    private DatabaseServer postgres;
    private Database database;

    @BeforeEach
    void prepare() throws IOException, SQLException {
        directory = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "LifecycleIT");
        hooks = Files.createFile(directory.resolve("hooks.txt"));
        postgres = Postgres.builder().fsync(false).start();
        database = new Database(postgres, "hooks");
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
                .deploy(war("jdbc/hooks"))
                .start()) {
            server.awaitLog(0, " ready in ");
            terminateUnderLoad(server);
        }
    }

    @Test
    void onWildFly() throws IOException {
        try (AppServer server = WildFly.in(directory)
                .systemProperty("hooks.file", hooks.toString())
                .dataSource("java:/jdbc/hooks", database.url(), postgres.user(), postgres.password())
                .deploy(war("java:/jdbc/hooks"))
                .start()) {
            terminateUnderLoad(server);
        }
    }

    @Test
    void onLiberty() throws IOException {
        try (AppServer server = OpenLiberty.in(directory)
                .serverXml(Servers.LIBERTY)
                .systemProperty("hooks.file", hooks.toString())
                .dataSource("jdbc/hooks", database.url(), postgres.user(), postgres.password())
                .deploy(war("jdbc/hooks"))
                .start()) {
            terminateUnderLoad(server);
        }
    }

    private Path war(String dataSource) throws IOException {
        return War.create(directory.resolve("hooks.war"))
                .withLibrariesOf(Path.of("target/libraries.war"), jar -> true)
                .withResource("META-INF/persistence.xml", Application.UNIT.formatted(dataSource, ""))
                .withClass(Hooks.class)
                .withClass(EjbHooks.class)
                .path();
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
                        "PreDestroy alone");
        assertThat(server.logText()).doesNotContain("OUTBOX-209");
        assertThat(database.rows("SELECT aggregateid FROM outbox_event")).contains("farewell-0");
        assertThat(database.rows("SELECT id FROM outbox_waiting WHERE attempts > 0"))
                .isEmpty();
    }
}
