package org.eeoutbox.tests.kit;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import jakarta.annotation.Resource;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Runs users' test classes, and checks which database they get. */
@Tag("smoke")
class DatabaseChoiceIT {
    private static final Logger KIT = Logger.getLogger("org.eeoutbox");
    private static final List<String> LOG = new CopyOnWriteArrayList<>();
    private static final Handler HANDLER = new StreamHandler() {
        @Override
        public synchronized void publish(LogRecord logged) {
            LOG.add(logged.getMessage());
        }
    };

    private static Postgres postgres;
    private static String product;

    @TempDir
    Path testResources;

    @BeforeAll
    static void start() {
        postgres = Postgres.startNonDurable();
        System.setProperty("shop.url", postgres.jdbcUrl() + "?user=" + postgres.user());
        KIT.addHandler(HANDLER);
    }

    @AfterAll
    static void stop() {
        KIT.removeHandler(HANDLER);
        System.clearProperty("shop.url");
        postgres.close();
    }

    @ParameterizedTest
    @ValueSource(classes = {BelowStarted.class, BelowConfigured.class, WithInterface.class, BesideItsAnnotation.class})
    void aSubclassWithItsOwnAnnotationInheritsTheDatabase(Class<?> test) throws Throwable {
        assertThat(databaseOf(test)).isEqualTo("PostgreSQL");
    }

    @Test
    void aSubclassCanReturnToH2() throws Throwable {
        assertThat(databaseOf(BackOnH2.class)).isEqualTo("H2");
    }

    @Test
    void theTestsOwnProfileFileIsRead() throws Throwable {
        write("microprofile-config-test.properties", "outbox.testing.database.url=${shop.url}");

        assertThat(databaseOf(Plain.class)).isEqualTo("PostgreSQL");
    }

    @Test
    void theDatabaseIsLoggedOnceWithoutItsParameters() throws Throwable {
        databaseOf(Started.class);
        databaseOf(Started.class);

        assertThat(LOG)
                .filteredOn(line -> line.matches("OUTBOX-117 .*:" + postgres.port() + ".*"))
                .singleElement()
                .asString()
                .doesNotContain("user=");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "outbox.testing.db.url",
                "outbox.test.database.url",
                "outbox.tesing.database.url",
                "outbox.testing.databse.url"
            })
    void aMisspeltKeyFails(String key) throws IOException {
        write("microprofile-config.properties", "%test." + key + "=${shop.url}");

        assertThatThrownBy(() -> databaseOf(Plain.class)).hasMessageContainingAll(key, "did you mean 'outbox.testing.");
    }

    static Stream<Arguments> damagedFiles() {
        String line = "outbox.testing.database.url=${shop.url}";
        List<byte[]> contents = List.of(
                ("\uFEFF" + line).getBytes(UTF_8),
                ("\u00A0" + line.replace("=", "\u00A0=\u00A0")).getBytes(UTF_8),
                ("# The tests' database\r" + line + "\r").getBytes(UTF_8),
                ("test." + line).getBytes(UTF_8),
                "OUTBOX_TESTING_DATABASE_URL=${shop.url}".getBytes(UTF_8));
        return Stream.of("microprofile-config.properties", "microprofile-config-test.properties")
                .flatMap(file -> contents.stream().map(content -> Arguments.of(file, content)));
    }

    @ParameterizedTest
    @MethodSource("damagedFiles")
    void aDamagedFileLeadsToItsDatabaseOrFails(String file, byte[] content) throws Throwable {
        Files.write(Files.createDirectories(testResources.resolve("META-INF")).resolve(file), content);
        String outcome;
        try {
            outcome = databaseOf(Plain.class);
        } catch (OutboxConfigurationException refusal) {
            outcome = refusal.getMessage();
        }

        assertThat(outcome).matches("PostgreSQL|.*'outbox.testing.database.url'.*");
    }

    @ParameterizedTest
    @ValueSource(strings = {"microprofile-config.properties", "microprofile-config-test.properties"})
    void aFileInUtf16Fails(String file) throws IOException {
        Path path = Files.createDirectories(testResources.resolve("META-INF")).resolve(file);
        for (var charset : List.of(UTF_16, UTF_16LE)) {
            Files.writeString(path, "outbox.testing.database.url=${shop.url}", charset);

            assertThatThrownBy(() -> databaseOf(Plain.class)).hasMessageContainingAll(file, "Save it as UTF-8");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "#outbox.testing.database.url=${shop.url}",
                "%ci.outbox.testing.database.url=${shop.url}",
                "outbox.testing.database.url=${DATABASE_OF_CI:}"
            })
    void aUrlThatIsMeantToBeOffLeavesH2(String line) throws Throwable {
        write("microprofile-config.properties", line);

        assertThat(databaseOf(Plain.class)).isEqualTo("H2");
    }

    @Test
    void aTestcontainersUrlLeadsToTestDatabase() throws IOException {
        write("microprofile-config.properties", "outbox.testing.database.url=jdbc:tc:postgresql:17:///shop");

        assertThatThrownBy(() -> databaseOf(Plain.class)).hasMessageContaining("TestDatabase");
    }

    private void write(String file, String line) throws IOException {
        Files.writeString(
                Files.createDirectories(testResources.resolve("META-INF")).resolve(file), line);
    }

    private String databaseOf(Class<?> test) throws Throwable {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        ClassLoader previous = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {testResources.toUri().toURL()}, previous)) {
            Thread.currentThread().setContextClassLoader(loader);
            LauncherFactory.create(LauncherConfig.builder()
                            .enableTestExecutionListenerAutoRegistration(false)
                            .build())
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(selectClass(test))
                                    .build(),
                            listener);
        } finally {
            Thread.currentThread().setContextClassLoader(previous);
        }
        if (listener.getSummary().getTotalFailureCount() > 0) {
            throw listener.getSummary().getFailures().get(0).getException();
        }
        assertThat(listener.getSummary().getTestsSucceededCount()).isOne();
        return product;
    }

    static class Running implements TestDatabase {
        @Override
        public String jdbcUrl() {
            return System.getProperty("shop.url");
        }
    }

    @OutboxTest(beans = Shop.class)
    static class Plain {
        @Resource
        DataSource source;

        @Test
        void notesItsDatabase() throws SQLException {
            try (Connection connection = source.getConnection()) {
                product = connection.getMetaData().getDatabaseProductName();
            }
        }
    }

    @OutboxTest(beans = Shop.class, database = Running.class)
    static class Started extends Plain {}

    @OutboxTest(beans = Shop.class, config = "outbox.attempts.max=1")
    static class BelowStarted extends Started {}

    @OutboxTest(beans = Shop.class, config = "outbox.testing.database.url=")
    static class BackOnH2 extends Started {}

    @OutboxTest(config = "outbox.testing.database.url=${shop.url}")
    abstract static class Configured extends Plain {}

    @OutboxTest(beans = Shop.class)
    static class BelowConfigured extends Configured {}

    @Retention(RetentionPolicy.RUNTIME)
    @OutboxTest(database = Running.class)
    @interface PostgresTest {}

    @PostgresTest
    interface OnPostgres {}

    @OutboxTest(beans = Shop.class)
    static class WithInterface extends Plain implements OnPostgres {}

    @PostgresTest
    @OutboxTest(beans = Shop.class, config = "outbox.attempts.max=1")
    static class BesideItsAnnotation extends Plain {}
}
