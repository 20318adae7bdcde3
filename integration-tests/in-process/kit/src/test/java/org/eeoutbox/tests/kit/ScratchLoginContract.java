package org.eeoutbox.tests.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import javax.sql.DataSource;
import org.eeoutbox.jpa.jdbc.Sql;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** On MySQL and MariaDB, any statement can name the developer's database, here {@code shop}. */
abstract class ScratchLoginContract extends ScratchDatabaseContract {
    private static final String DEFAULTS = "outbox.defaults";

    @BeforeEach
    void createTheDevelopersDatabase() throws SQLException {
        execute("CREATE DATABASE shop");
        execute("CREATE TABLE shop.customer AS SELECT 'Ann' AS name");
        execute("CREATE USER shop IDENTIFIED BY 's3cret'");
        execute("GRANT ALL ON shop.* TO shop");
        execute("GRANT ALL ON `outbox\\_test\\_%`.* TO shop");
    }

    @AfterEach
    void itsDataRemainsAndNoUserIsLeft() throws SQLException {
        try (Connection connection = server.dataSource().getConnection()) {
            Sql sql = Sql.verbatim(connection);
            assertThat(sql.strings("SELECT name FROM shop.customer")).containsExactly("Ann");
            assertThat(sql.strings("SELECT user FROM mysql.user")).noneMatch(user -> user.startsWith("outbox_test_"));
        } finally {
            execute("DROP DATABASE shop");
            execute("DROP USER shop");
        }
    }

    @Test
    void aDumpCannotReachItWithAnAdministratorsLogin() {
        for (String set : List.of("4", "5")) {
            assertThatThrownBy(() -> placeAnOrder(Map.of(DEFAULTS, set), RestoresADump.class))
                    .hasStackTraceContaining("Access denied for user 'outbox_test_");
        }
    }

    @Test
    void flywayCannotCleanItWithALoginInTheUrl() {
        String url = server.jdbcUrl() + "?user=" + server.user() + "&password=" + server.password();

        assertThatThrownBy(() -> placeAnOrder(Map.of(DEFAULTS, "5", URL, url, USER, "", PASSWORD, ""), Cleans.class))
                .hasStackTraceContaining("Access denied for user 'outbox_test_");
    }

    @Test
    void theApplicationsLoginIsRefusedAndTheAdviceWorks() throws Exception {
        Throwable refusal = catchThrowable(() -> placeAnOrder(asTheApplication("5"), RestoresADump.class));

        assertThat(refusal).hasMessageContaining("can reach the databases [shop]");
        followTheAdvice(refusal);
    }

    @Test
    void aLoginThatCanCreateAUserButNotGrantIsRefused() throws SQLException {
        execute("GRANT CREATE USER ON *.* TO shop");

        assertThatThrownBy(() -> placeAnOrder(asTheApplication("5"))).hasMessageContaining("can reach the databases");
    }

    @Test
    void anOlderSetWarnsOfTheApplicationsLoginAndStillChecksTheMapping() throws Exception {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        StreamHandler handler = new StreamHandler(log, new SimpleFormatter());
        Logger logger = Logger.getLogger("org.eeoutbox");
        logger.addHandler(handler);
        try {
            placeAnOrder(asTheApplication("4"));
        } finally {
            logger.removeHandler(handler);
            handler.close();
        }

        assertThat(log.toString(Charset.defaultCharset())).contains("OUTBOX-608", "[shop]");
        assertThatThrownBy(() -> placeAnOrder(asTheApplication("4"), Archived.class))
                .hasMessageContaining("Archived maps a table to 'test'");
    }

    @Test
    void anAdministratorsMigrationStillGrantsRoles() throws Exception {
        placeAnOrder(Map.of(DEFAULTS, "5"), GrantsARole.class);
    }

    @Test
    void onAnOlderSetAnAdministratorsMigrationStillNamesADefiner() throws Exception {
        placeAnOrder(Map.of(DEFAULTS, "4"), NamesADefiner.class);
    }

    Map<String, String> asTheApplication(String set) {
        String url = server.jdbcUrl().replace("/test", "/shop");
        return Map.of(DEFAULTS, set, URL, url, USER, "shop", PASSWORD, "s3cret");
    }

    @ApplicationScoped
    public static class RestoresADump {
        @Resource
        DataSource source;

        void migrate(@Observes @Initialized(ApplicationScoped.class) Object start) {
            Flyway.configure().dataSource(source).locations("db/dump").load().migrate();
        }
    }

    @ApplicationScoped
    public static class Cleans {
        @Resource
        DataSource source;

        void migrate(@Observes @Initialized(ApplicationScoped.class) Object start) {
            Flyway flyway = Flyway.configure()
                    .dataSource(source)
                    .schemas("shop")
                    .cleanDisabled(false)
                    .load();
            flyway.clean();
            flyway.migrate();
        }
    }

    @ApplicationScoped
    public static class GrantsARole {
        @Resource
        DataSource source;

        void migrate(@Observes @Initialized(ApplicationScoped.class) Object start) throws SQLException {
            try (Connection connection = source.getConnection()) {
                Sql sql = Sql.verbatim(connection);
                sql.execute("CREATE TABLE report (id integer)");
                sql.execute("CREATE ROLE IF NOT EXISTS reader");
                sql.execute("GRANT SELECT ON report TO reader");
            }
        }
    }

    @ApplicationScoped
    public static class NamesADefiner {
        @Resource
        DataSource source;

        void migrate(@Observes @Initialized(ApplicationScoped.class) Object start) throws SQLException {
            try (Connection connection = source.getConnection()) {
                Sql.verbatim(connection).execute("CREATE DEFINER = root@localhost VIEW answer AS SELECT 42");
            }
        }
    }
}
