package org.eeoutbox.tests.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.lab.DatabaseProduct;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Deployment;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The kit on a configured server, whose own database has data that must survive. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ScratchDatabaseContract {
    static final String URL = "outbox.testing.database.url";
    static final String USER = "outbox.testing.database.user";
    static final String PASSWORD = "outbox.testing.database.password";

    DatabaseServer server;

    abstract DatabaseServer startServer();

    private boolean isPostgres() {
        return server.product() == DatabaseProduct.POSTGRESQL;
    }

    @BeforeAll
    void start() throws SQLException {
        server = startServer();
        execute("CREATE TABLE invoice (item varchar(20))");
        execute("INSERT INTO invoice VALUES ('precious')");
        execute("CREATE DATABASE outbox_test_of_a_colleague");
    }

    @AfterAll
    void stop() {
        server.close();
    }

    @AfterEach
    void theServerIsAsBefore() throws SQLException {
        try (Connection connection = server.dataSource().getConnection()) {
            Sql sql = Sql.verbatim(connection);
            assertThat(sql.strings("SELECT item FROM invoice")).containsExactly("precious");
            assertThat(sql.strings("SELECT table_name FROM information_schema.tables WHERE table_name LIKE 'outbox%'"))
                    .isEmpty();
            assertThat(sql.strings(isPostgres() ? "SELECT datname FROM pg_database" : "SHOW DATABASES"))
                    .filteredOn(name -> name.startsWith("outbox"))
                    .containsExactly("outbox_test_of_a_colleague");
        }
    }

    @Test
    void aNamedSchemaAndADroppingProviderStayInTheTestsDatabase() throws Exception {
        placeAnOrder(Map.of(
                "outbox.table.schema",
                "test",
                "jakarta.persistence.provider",
                "org.hibernate.jpa.HibernatePersistenceProvider",
                "hibernate.hbm2ddl.auto",
                "create-drop",
                "hibernate.default_catalog",
                "test"));
    }

    @Test
    void aMappingToAnotherDatabaseIsRefused() throws Exception {
        if (isPostgres()) {
            placeAnOrder(Map.of(), Archived.class);
        } else {
            assertThatThrownBy(() -> placeAnOrder(Map.of(), Archived.class))
                    .hasMessageContaining("Archived maps a table to 'test'");
        }
    }

    @Test
    void aParameterCannotLeadToAnotherDatabase() throws Exception {
        switch (server.product()) {
            case POSTGRESQL -> assertRefused("?PGDBNAME=postgres");
            case MYSQL -> assertRefused("?dbname=test");
            case MARIADB -> assertRefused("?initSql=USE test");
        }
    }

    private void assertRefused(String parameter) {
        assertThatThrownBy(() -> placeAnOrder(Map.of(URL, server.jdbcUrl() + parameter)))
                .hasMessageContaining("instead of the one that the test kit has created");
    }

    @Test
    void aUserWhoCannotCreateDatabasesIsAdvisedASeparateUser() throws Exception {
        execute(isPostgres() ? "CREATE USER tester PASSWORD 's3cret'" : "CREATE USER tester IDENTIFIED BY 's3cret'");
        Map<String, String> login =
                Map.of(USER, "tester", PASSWORD, "s3cret", URL, server.jdbcUrl().replace("/test", "/"));

        Throwable denied = catchThrowable(() -> placeAnOrder(login));
        assertThat(denied).hasMessageContaining("cannot create a database");

        followTheAdvice(denied);
    }

    void followTheAdvice(Throwable refusal) throws Exception {
        String script = refusal.getMessage().replaceFirst("(?s).*administrator: (.*?); Then.*", "$1");
        for (String statement : script.split(";", 0)) {
            assertThat(statement).contains("outbox_tester");
            execute(statement.replace("<password>", "s3cret"));
        }
        String url = server.jdbcUrl().replace("/test", "/");
        placeAnOrder(Map.of(URL, url, USER, "outbox_tester", PASSWORD, "s3cret"));
        execute("DROP USER outbox_tester");
    }

    @Test
    void aFailedConnectionGivesTheFixAndNoPassword() throws IOException {
        // MySQL chooses one of three login methods at random for each unknown user, and their errors differ.
        for (int i = 0; i < 20; i++) {
            String unknown = "nobody" + i;
            assertThatThrownBy(() -> placeAnOrder(Map.of(USER, unknown)))
                    .hasMessageContaining("Correct the user and password");
        }
        assertThatThrownBy(() -> placeAnOrder(Map.of(URL, server.jdbcUrl() + "_missing")))
                .hasMessageContaining("Name an existing database");
        assertThatThrownBy(() -> placeAnOrder(Map.of(URL, server.jdbcUrl().replace("//", "//ann:s3cret@"))))
                .hasMessageContaining("Write it as jdbc:postgresql://host:port/database")
                .hasMessageNotContaining("s3cret");
        try (Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            int port = notListening.getLocalPort();
            assertThatThrownBy(() -> placeAnOrder(Map.of(URL, server.product().jdbcUrl(port) + "?password=s3cret")))
                    .hasMessageContaining(port + ". Start the server")
                    .hasMessageNotContaining("s3cret");
        }
    }

    void placeAnOrder(Map<String, String> overrides, Class<?>... more) throws Exception {
        Map<String, String> config =
                new HashMap<>(Map.of(URL, server.jdbcUrl(), USER, server.user(), PASSWORD, server.password()));
        config.putAll(overrides);
        try (Container container = new Container()) {
            container.start(
                    Deployment.of(getClass())
                            .change(List.of(Shop.class), List.of())
                            .change(List.of(more), List.of()),
                    config);
            container.beans().select(Shop.Orders.class).get().place("tea");
            assertThat(container.beans().select(Shop.Billing.class).get().billed())
                    .isEmpty();
            try (Connection connection = container.dataSource().getConnection()) {
                assertThat(connection.getCatalog()).startsWith("outbox_test_");
            }
        }
    }

    void execute(String statement) throws SQLException {
        try (Connection connection = server.dataSource().getConnection()) {
            Sql.verbatim(connection).execute(statement);
        }
    }

    @Entity(name = "Archived")
    @Table(schema = "test", name = "outbox_archived")
    public static class Archived {
        @Id
        String item;
    }
}
