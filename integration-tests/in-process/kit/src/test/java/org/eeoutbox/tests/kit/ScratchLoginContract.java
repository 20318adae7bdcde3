package org.eeoutbox.tests.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import javax.sql.DataSource;
import org.eeoutbox.jpa.jdbc.Sql;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** On MySQL and MariaDB, any statement can name the developer's database, here {@code shop}. */
abstract class ScratchLoginContract extends ScratchDatabaseContract {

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
        assertThatThrownBy(() -> placeAnOrder(Map.of(), RestoresADump.class))
                .hasStackTraceContaining("Access denied for user 'outbox_test_");
    }

    @Test
    void flywayCannotCleanItWithALoginInTheUrl() {
        String url = server.jdbcUrl() + "?user=" + server.user() + "&password=" + server.password();

        assertThatThrownBy(() -> placeAnOrder(Map.of(URL, url, USER, "", PASSWORD, ""), Cleans.class))
                .hasStackTraceContaining("Access denied for user 'outbox_test_");
    }

    @Test
    void theApplicationsLoginIsRefusedAndTheAdviceWorks() throws Exception {
        Throwable refusal = catchThrowable(() -> placeAnOrder(asTheApplication(), RestoresADump.class));

        assertThat(refusal).hasMessageContaining("can reach the databases [shop]");
        followTheAdvice(refusal);
    }

    @Test
    void aLoginThatCanCreateAUserButNotGrantIsRefused() throws SQLException {
        execute("GRANT CREATE USER ON *.* TO shop");

        assertThatThrownBy(() -> placeAnOrder(asTheApplication())).hasMessageContaining("can reach the databases");
    }

    @Test
    void anAdministratorsMigrationStillGrantsRoles() throws Exception {
        placeAnOrder(Map.of(), GrantsARole.class);
    }

    /** Its view would run with the administrator's privileges. */
    @Test
    void aMigrationCannotNameAnAdministratorAsDefiner() {
        assertThatThrownBy(() -> placeAnOrder(Map.of(), NamesADefiner.class)).hasStackTraceContaining("Access denied");
    }

    Map<String, String> asTheApplication() {
        String url = server.jdbcUrl().replace("/test", "/shop");
        return Map.of(URL, url, USER, "shop", PASSWORD, "s3cret");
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
