package org.eeoutbox.tests.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import liquibase.Liquibase;
import liquibase.command.CommandScope;
import liquibase.database.jvm.JdbcConnection;
import liquibase.resource.ClassLoaderResourceAccessor;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Deployment;
import org.flywaydb.core.Flyway;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("full")
class RefusedDeploymentsTest {
    private static final String REAL = "jdbc:h2:mem:real";

    @ParameterizedTest
    @ValueSource(
            classes = {
                FlywayUrl.class,
                FlywaySettings.class,
                DriversSource.class,
                LiquibaseUrl.class,
                OwnConnection.class
            })
    void aMigrationOfAnotherDatabaseNeverRuns(Class<?> bean) throws SQLException {
        try (Connection real = DriverManager.getConnection(REAL)) {
            assertThatThrownBy(() -> deploy(bean))
                    .hasMessageStartingWith(bean.getName() + " migrates through a connection of its own")
                    .hasMessageContaining("@Resource");
            assertThat(hasTables(real)).isFalse();
        }
    }

    @Test
    void withADatabaseServerItIsRefusedBeforeConnecting() {
        Map<String, String> settings = Map.of("outbox.testing.database.url", "jdbc:postgresql://127.0.0.1:1/shop");

        assertThatThrownBy(() -> deploy(settings, FlywayUrl.class)).hasMessageContaining("a connection of its own");
    }

    @Test
    void aMainMethodAndOtherClassesMayConnect() {
        assertThatCode(() -> deploy(Correct.class)).doesNotThrowAnyException();
    }

    @Test
    void anUnregisteredRestClientIsRefused() {
        assertThatThrownBy(() -> deploy(Mailer.class)).hasMessageContaining("Add @RegisterRestClient to Mail.");
    }

    @Test
    void aProducedRestClientNeedsNoRegistration() {
        assertThatCode(() -> deploy(Mailer.class, OwnClient.class)).doesNotThrowAnyException();
    }

    @Test
    void aBeanThatIsNotReplacedNeedsItsSettings() {
        assertThatThrownBy(() -> deploy(MocksTest.PartnerCatalogue.class)).hasMessageContaining("partner.title");
    }

    private static boolean hasTables(Connection connection) throws SQLException {
        try (var tables = connection.getMetaData().getTables(null, "PUBLIC", "%", null)) {
            return tables.next();
        }
    }

    private void deploy(Class<?>... beans) throws Exception {
        deploy(Map.of(), beans);
    }

    private void deploy(Map<String, String> settings, Class<?>... beans) throws Exception {
        System.setProperty("liquibase.analytics.enabled", "false");
        try (Container container = new Container()) {
            container.start(
                    Deployment.of(getClass())
                            .change(List.of(Shop.class), List.of())
                            .change(List.of(beans), List.of()),
                    settings);
        }
    }

    @Dependent
    public static class FlywayUrl {
        @Resource
        DataSource source;

        void migrate(@Observes Startup start) throws Exception {
            Flyway.configure().dataSource(REAL, "", "").load().migrate();
        }
    }

    @Dependent
    public static class FlywaySettings {

        void migrate(@Observes Startup start) throws Exception {
            Flyway.configure().configuration(Map.of("flyway.url", REAL)).load().migrate();
        }
    }

    @Dependent
    public static class DriversSource {

        void migrate(@Observes Startup start) throws Exception {
            JdbcDataSource source = new JdbcDataSource();
            source.setURL(REAL);
            Migrations.Scripts.ofShop(source);
        }
    }

    @Dependent
    public static class LiquibaseUrl {

        void migrate(@Observes Startup start) throws Exception {
            new CommandScope("update")
                    .addArgumentValue("url", REAL)
                    .addArgumentValue("changelogFile", "db/changelog.yaml")
                    .execute();
        }
    }

    @Dependent
    public static class OwnConnection {

        void migrate(@Observes Startup start) throws Exception {
            try (Connection connection = DriverManager.getConnection(REAL)) {
                new Liquibase("db/changelog.yaml", new ClassLoaderResourceAccessor(), new JdbcConnection(connection))
                        .update();
            }
        }
    }

    @Dependent
    public static class Correct {
        @Resource
        DataSource source;

        public static void main(String[] arguments) {
            Flyway.configure().dataSource(REAL, "", "").load().migrate();
        }

        void migrate(@Observes Startup start) throws Exception {
            Flyway.configure()
                    .configuration(Map.of("flyway.table", "history"))
                    .dataSource(source)
                    .load()
                    .info();
            Archive.ping();
        }
    }

    static final class Archive {
        private Archive() {}

        static void ping() throws SQLException {
            DriverManager.getConnection(REAL).close();
        }
    }

    public interface Mail {
        void send();
    }

    @Dependent
    public static class Mailer {
        @Inject
        @RestClient
        Mail mail;
    }

    @Dependent
    public static class OwnClient {
        @Produces
        @RestClient
        Mail mail() {
            return () -> {};
        }
    }
}
