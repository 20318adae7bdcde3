package org.eeoutbox.tests.tenants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.eeoutbox.tests.tenants.Application.await;
import static org.eeoutbox.tests.tenants.Databases.SHARED;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowingConsumer;
import org.eeoutbox.examples.tenants.TenantSchemas;
import org.eeoutbox.lab.War;
import org.eeoutbox.tests.tenants.app.CatalogueTenants;
import org.eeoutbox.tests.tenants.app.TenantLogins;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One tenant fails on WildFly and PostgreSQL, and the others go on. A single attempt would quarantine an event. */
abstract class TenantFailures {
    private static final String SETTINGS = "META-INF/microprofile-config.properties";
    private static final String ATTEMPTS = "SELECT attempts FROM outbox_waiting WHERE error IS NOT NULL";

    @SuppressWarnings("InlineFormatString") // A long template.
    private static final String DATA_SOURCE = """
            <datasource jndi-name="java:/jdbc/%1$s" pool-name="own-%1$s">
              <connection-url>%2$s</connection-url>
              <driver>postgresql</driver>
              <security><user-name>%3$s</user-name><password>%4$s</password></security>
              <validation>
                <valid-connection-checker class-name="org.jboss.jca.adapters.jdbc.extensions.novendor.JDBC4ValidConnectionChecker"/>
                <validate-on-match>true</validate-on-match>
              </validation>
            </datasource>
            """;

    static Server server;
    private Application app;

    @AfterAll
    static void stop() {
        server.close();
    }

    @AfterEach
    void undeploy() throws IOException {
        if (app != null) {
            app.call("reset", Map.of());
            app.undeploy();
        }
    }

    private void deploy(String name, Setup setup, String tenants, ThrowingConsumer<War> addition) throws IOException {
        app = new Application(name, server, setup, war -> {
            change(war, SETTINGS, text -> text + "\noutbox.attempts.max=1\nshop.tenants=" + tenants + "\n");
            change(war, SETTINGS, text -> text.replace("outbox.consumer.imports.slow-after=1min", ""));
            addition.accept(war);
        });
    }

    private static void change(War war, String resource, UnaryOperator<String> change) throws IOException {
        try (FileSystem files = FileSystems.newFileSystem(war.path())) {
            Path file = files.getPath("WEB-INF/classes", resource);
            Files.writeString(file, change.apply(Files.readString(file)));
        }
    }

    private static String dataSource(String name, String database, String user) {
        return DATA_SOURCE.formatted(name, Databases.url(server.postgres, database), user, server.postgres.password());
    }

    private static void addDataSources(War war, String definitions) throws IOException {
        war.withFile(
                "WEB-INF/own-ds.xml",
                "<datasources xmlns=\"http://www.jboss.org/ironjacamar/schema\">" + definitions + "</datasources>");
    }

    private static void administer(String database, String sql) {
        new Databases(server.postgres, Style.COLUMN).execute(database, sql);
    }

    private static void disconnect(String condition) {
        administer("postgres", "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE " + condition);
    }

    private void fire(String channel, String tenant, int events) {
        IntStream.range(0, events).forEach(i -> app.fire(channel, tenant, app.newOrder(), 1));
    }

    /** Counts the invoices by the place in which they are. */
    private void awaitInvoices(Map<String, Integer> expected) {
        await().untilAsserted(() -> {
            List<String> found = app.databases().invoices("''", "true");
            assertThat(found)
                    .hasSize(expected.values().stream().mapToInt(count -> count).sum());
            expected.forEach((tenant, count) ->
                    assertThat(found).filteredOn((tenant + " ")::equals).hasSize(count));
        });
    }

    private void awaitLog(String... parts) {
        await().untilAsserted(() ->
                assertThat(app.log()).anySatisfy(line -> assertThat(line).contains(parts)));
    }

    @Test
    void aMissingDataSourceAtTheStartStopsOnlyItsTenant() throws IOException {
        deploy("MissingSource", Setup.of(Style.DATABASE), "acme,misspelt,globex", war -> {});

        fire("orders", "acme", 1);
        fire("orders", "globex", 2);

        awaitInvoices(Map.of("acme", 1, "globex", 2));
        assertThatThrownBy(() -> fire("orders", "misspelt", 1)).hasMessageContaining("has no data source");
        awaitLog("OUTBOX-271 Store 'misspelt'");
    }

    @Test
    void aRecreatedDatabaseIsServedAgain() throws IOException {
        deploy("Recreated", Setup.of(Style.DATABASE), "acme,globex", war -> {});
        fire("orders", "acme", 1);
        awaitInvoices(Map.of("acme", 1));
        await().until(() ->
                app.databases().strings("acme", DatabaseContract.UNPUBLISHED).isEmpty());

        administer("postgres", "CREATE DATABASE blank TEMPLATE initech");
        app.databases().createOutbox("blank");
        administer("postgres", "DROP DATABASE acme WITH (FORCE)");
        administer("postgres", "ALTER DATABASE blank RENAME TO acme");
        await().ignoreException(Application.Failure.class).untilAsserted(() -> fire("orders", "acme", 1));
        fire("orders", "acme", 2);
        fire("orders", "globex", 1);

        awaitInvoices(Map.of("acme", 3, "globex", 1));
    }

    @Test
    void aLockedUserOfOneSchemaStopsNoOtherTenant() throws IOException {
        deploy("LockedUser", Setup.of(Style.SCHEMA), "acme,globex", war -> {
            for (String user : List.of("acme", "globex")) {
                administer(
                        SHARED,
                        "CREATE ROLE " + user + " SUPERUSER LOGIN PASSWORD '" + server.postgres.password() + "'");
            }
            addDataSources(war, dataSource("acme", SHARED, "acme") + dataSource("globex", SHARED, "globex"));
            change(
                    war,
                    "META-INF/persistence.xml",
                    unit -> unit.replace(TenantSchemas.class.getName(), TenantLogins.class.getName()));
            war.withClass(TenantLogins.class);
        });
        List<String> channels = List.of("orders", "imports"); // With parking, and with batches.
        channels.forEach(channel -> app.databases().pause(SHARED, channel, true));
        channels.forEach(channel -> fire(channel, "acme", 150));
        administer(SHARED, "ALTER ROLE acme NOLOGIN");
        disconnect("usename = 'acme'");
        channels.forEach(channel -> app.databases().pause(SHARED, channel, false));

        channels.forEach(channel -> fire(channel, "globex", 50));

        awaitInvoices(Map.of("globex", 100));
        await().untilAsserted(() -> assertThat(app.databases().strings(SHARED, ATTEMPTS))
                .hasSize(300)
                .containsOnly("0"));
        awaitLog("OUTBOX-340", "'acme'");

        administer(SHARED, "ALTER ROLE acme LOGIN");
        awaitInvoices(Map.of("acme", 300, "globex", 100));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void tableLocksInTwoDatabasesLeaveThreadsForAThirdTenant(int concurrency) throws IOException, SQLException {
        deploy(
                "TableLocks" + concurrency,
                Setup.of(Style.DATABASE),
                "acme,globex,initech",
                war -> change(war, SETTINGS, text -> text.replace("concurrency=4", "concurrency=" + concurrency)));
        try (Connection acme = lock("acme");
                Connection globex = lock("globex")) {
            fire("orders", "acme", 40);
            fire("orders", "globex", 40);
            awaitLog("OUTBOX-352", "'acme'");
            awaitLog("OUTBOX-352", "'globex'");

            fire("orders", "initech", 20);

            awaitInvoices(Map.of("initech", 20));
            acme.rollback();
            globex.rollback();
        }
        awaitInvoices(Map.of("acme", 40, "globex", 40, "initech", 20));
    }

    private static Connection lock(String database) throws SQLException {
        Connection connection = DriverManager.getConnection(
                Databases.url(server.postgres, database), server.postgres.user(), server.postgres.password());
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement()) {
            statement.execute("LOCK TABLE invoice IN EXCLUSIVE MODE");
        }
        return connection;
    }

    private static void addCatalogue(War war) throws IOException {
        administer("postgres", "DROP DATABASE IF EXISTS catalogue WITH (FORCE)");
        administer("postgres", "CREATE DATABASE catalogue");
        administer(
                "catalogue",
                "CREATE TABLE tenant (name text, store text, retired date);"
                        + " INSERT INTO tenant VALUES ('acme', 'acme'), ('globex', 'globex')");
        addDataSources(war, dataSource("catalogue", "catalogue", server.postgres.user()));
        war.withClass(CatalogueTenants.class);
    }

    @Test
    void theCatalogueIsReadOutsideTransactionsAndItsOutageCostsNoAttempt() throws IOException {
        deploy("Catalogue", Setup.of(Style.DATABASE), "acme,globex", TenantFailures::addCatalogue);
        fire("orders", "globex", 1);
        awaitInvoices(Map.of("globex", 1));

        List<String> channels = List.of("orders", "imports");
        channels.forEach(channel -> app.databases().pause("globex", channel, true));
        channels.forEach(channel -> fire(channel, "globex", 3));
        administer("postgres", "ALTER DATABASE catalogue ALLOW_CONNECTIONS false");
        disconnect("datname = 'catalogue'");
        channels.forEach(channel -> app.databases().pause("globex", channel, false));
        await().untilAsserted(() -> assertThat(app.databases().strings("globex", ATTEMPTS))
                .hasSize(6)
                .containsOnly("0"));

        administer("postgres", "ALTER DATABASE catalogue ALLOW_CONNECTIONS true");
        fire("orders", "acme", 1);
        awaitInvoices(Map.of("acme", 1, "globex", 7));
    }

    @Test
    void othersPassARemovedTenantsRecordOnceItIsRetired() throws IOException {
        deploy("Removed", Setup.of(Style.DATABASE, Setup.Option.KAFKA), "acme,globex", war -> {
            addCatalogue(war);
            change(war, SETTINGS, text -> text.replace("orders.concurrency=4", "orders.on-failure=retry"));
        });
        app.produce(app.newOrder(), 1, Map.of("ce_outboxtenant", "initech"));
        fire("orders", "acme", 2);
        awaitLog("OUTBOX-350", "'initech' is unknown", "Tenants.isRetired", "on-failure=park");
        assertThat(app.databases().invoices("''", "true")).isEmpty();

        administer("catalogue", "INSERT INTO tenant VALUES ('initech', NULL, current_date)");

        awaitInvoices(Map.of("acme", 2));
        awaitLog("OUTBOX-339", "'initech'");
    }
}
