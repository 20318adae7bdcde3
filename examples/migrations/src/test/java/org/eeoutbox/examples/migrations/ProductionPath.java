package org.eeoutbox.examples.migrations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import javax.sql.DataSource;
import org.eeoutbox.cli.Outboxctl;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.lab.DatabaseProduct;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Markdown;
import org.eeoutbox.lab.MySql;
import org.eeoutbox.operations.Intent;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.FluentConfiguration;

/** Follows docs/guide/08-production.md and the hardening with roles from an empty server, with the pages' own SQL and commands. */
record ProductionPath(DatabaseServer server) {

    private static final Path PAGE = Path.of("../../docs/guide/08-production.md");
    private static final Path ROLES = Path.of("../../docs/operations/tables.md");

    private interface Migration {
        void run(DataSource owner) throws Exception;
    }

    void verify() throws Exception {
        String migrate = commands(PAGE, "outboxctl schema migrate").get(0);
        followWithOneUser(owner -> {
            ownFlyway(owner).load().migrate();
            outboxctl(migrate);
            startWithBaseline(owner);
        });
        followWithOneUser(owner -> {
            outboxctl(migrate);
            assertThatThrownBy(ownFlyway(owner).load()::migrate).hasMessageContaining("Found non-empty schema(s)");
            startWithBaseline(owner);
        });
        followWithOneUser(owner -> {
            ownFlyway(owner).load().migrate();
            OutboxFlyway.migrateTables(owner, server.product().id(), 0);
        });
        followWithOneUser(owner -> {
            Samples.earlierSample(owner, server.product().id())
                    .target("8")
                    .load()
                    .migrate();
            assertThat(outboxctl("outboxctl schema status --user shop", 1)).contains("If Flyway or Liquibase");
            assertThat(outboxctl(migrate)).contains("Flyway manages these tables", "OutboxFlyway");
            OutboxFlyway.migrateTables(owner, server.product().id(), 0);
        });
        // The order of the Kubernetes sample: the init containers, and then the application.
        follow(owner -> {
            migrateFromTwoPods();
            startWithBaseline(owner);
        });
        follow(owner -> OutboxFlyway.migrate(owner, server.product().id(), 0));
        follow(Samples::liquibase);
    }

    private static FluentConfiguration ownFlyway(DataSource owner) {
        return Flyway.configure().dataSource(owner).locations("classpath:shop");
    }

    /** Migrates as an application that has followed the advice, and checks that its first script has run. */
    private static void startWithBaseline(DataSource owner) throws SQLException {
        assertThat(PAGE.resolveSibling("existing-application.md"))
                .content(UTF_8)
                .contains(".baselineOnMigrate(true).baselineVersion(\"0\")");
        ownFlyway(owner).baselineOnMigrate(true).baselineVersion("0").load().migrate();
        execute(owner, "DELETE FROM customer;");
    }

    private void followWithOneUser(Migration migration) throws Exception {
        boolean postgres = server.product() == DatabaseProduct.POSTGRESQL;
        execute(server.dataSource(), block(PAGE, postgres ? "-- postgresql" : "-- mysql or mariadb"));
        migration.run(as("shop"));

        assertThat(outboxctl(commands(PAGE, "outboxctl doctor").get(0)))
                .contains("ok       schema", "ok       privileges", "ok       timeouts");
        assertThat(outboxctl("outboxctl schema migrate --roles --user shop", 3))
                .as("this user may not create roles")
                .contains("The tables are up to date", "schema print --roles");
        execute(server.dataSource(), "DROP DATABASE shop; DROP USER shop;");
    }

    private void migrateFromTwoPods() throws Exception {
        String command = commands(ROLES, "outboxctl schema migrate").get(0);
        FutureTask<String> other = new FutureTask<>(() -> outboxctl(command));
        new Thread(other).start();
        assertThat(outboxctl(command)).contains("Granted the roles");
        assertThat(other.get()).contains("Granted the roles");
    }

    private static List<String> commands(Path page, String start) throws IOException {
        return Files.readAllLines(page).stream()
                .filter(line -> line.startsWith(start))
                .toList();
    }

    private void dropDatabaseAndRoles() throws SQLException {
        execute(server.dataSource(), "DROP DATABASE shop; DROP USER dba, shop, olga;");
        execute(server.dataSource(), "DROP ROLE outbox_application, outbox_relay, outbox_operator, outbox_eraser;");
        if (server.product() == DatabaseProduct.MARIADB) {
            execute(server.dataSource(), "DROP ROLE shop_role, olga_role;");
        }
    }

    private void follow(Migration migration) throws Exception {
        execute(server.dataSource(), block(ROLES, "-- " + server.product().id() + ", as an administrator"));
        execute(as("dba"), "CREATE TABLE invoice (id bigint PRIMARY KEY);");
        migration.run(as("dba"));
        execute(as("dba"), block(ROLES, "-- as dba, for each"));
        if (server.product() == DatabaseProduct.POSTGRESQL) {
            execute(as("dba"), block(ROLES, "-- postgresql, as dba"));
        }
        // Every later deployment migrates again.
        migration.run(as("dba"));

        List<String> commands = commands(ROLES, "outboxctl doctor");
        assertThat(commands).hasSize(2);
        for (String command : commands) {
            assertThat(outboxctl(command)).contains("ok       schema", "ok       privileges", "ok       timeouts");
        }
        useAsTheApplication();
        dropDatabaseAndRoles();
    }

    /** The console pauses a channel in the same way. */
    private void useAsTheApplication() throws SQLException {
        DataSource shop = as("shop");
        execute(
                shop,
                "INSERT INTO invoice VALUES (1); INSERT INTO outbox_channel (channel, shards) VALUES ('orders', 1);");
        execute(shop, "INSERT INTO outbox_shard (channel, shard) VALUES ('orders', 0);");
        new OperationsDatabase(shop, new Schema(shop, Schema.Mode.VALIDATE, TableNames.DEFAULT))
                .as("admin")
                .pause("orders", Intent.because("OPS-17"));

        try (Connection connection = as("olga").getConnection()) {
            assertThat(Sql.verbatim(connection)
                            .strings("SELECT channel FROM outbox_channel WHERE paused_since IS NOT NULL"))
                    .containsExactly("orders");
        }
        assertThatThrownBy(() -> execute(shop, "UPDATE outbox_audit SET reason = 'forged';"))
                .hasMessageContaining("denied");
    }

    private String outboxctl(String command) throws IOException, InterruptedException {
        return outboxctl(command, 0);
    }

    private String outboxctl(String command, int exitCode) throws IOException, InterruptedException {
        List<String> words = List.of(command.replace(" --password", "").split(" ", -1));
        List<String> line = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Outboxctl.class.getName()));
        line.addAll(words.subList(1, words.size()));
        ProcessBuilder builder = new ProcessBuilder(line).redirectErrorStream(true);
        builder.environment().put("OUTBOX_URL", url());
        builder.environment().put("OUTBOX_PASSWORD", words.get(words.indexOf("--user") + 1) + "-secret");
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as("%s%n%s", command, output).isEqualTo(exitCode);
        return output;
    }

    /** The page's code block with this beginning, in any case. */
    private static String block(Path page, String start) {
        return Markdown.read(page).code().stream()
                .filter(text -> text.regionMatches(true, 0, start, 0, start.length()))
                .findFirst()
                .orElseThrow(() -> new AssertionError("No block begins with " + start));
    }

    private static void execute(DataSource source, String script) throws SQLException {
        try (Connection connection = source.getConnection()) {
            for (String statement : script.replaceAll("--.*", "").strip().split(";", 0)) {
                Sql.verbatim(connection).execute(statement);
            }
        }
    }

    /** Flyway's data source works with every driver. */
    private DataSource as(String user) {
        return Flyway.configure().dataSource(url(), user, user + "-secret").getDataSource();
    }

    private String url() {
        return server.jdbcUrl().replaceFirst("\\w+$", "shop") + "?" + MySql.NO_CLIENT_CERTIFICATE;
    }
}
