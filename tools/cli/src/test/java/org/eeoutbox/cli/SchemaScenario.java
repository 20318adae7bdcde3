package org.eeoutbox.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.eeoutbox.cli.OutboxctlIT.Answer;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.lab.DatabaseProduct;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.MySql;

/** The schema commands on a real server, with names that need quoting. */
record SchemaScenario(DatabaseServer server) {

    void verify() throws Exception {
        concurrentMigrationsApplyEachVersionOnce();
        assertThat(run(admin(), "Mistyped", "status").err()).contains("--schema Migrated");
        printedScriptsInstallAndUpgrade();
        printedRolesAdmitAnOperator();
    }

    private void concurrentMigrationsApplyEachVersionOnce() throws Exception {
        Callable<Answer> migrate = () -> ok("Migrated", "schema", "migrate");
        ExecutorService threads = Executors.newFixedThreadPool(3);
        try {
            List<String> outputs = new ArrayList<>();
            for (Future<Answer> run : threads.invokeAll(Collections.nCopies(3, migrate))) {
                outputs.add(run.get().out());
            }
            assertThat(outputs).filteredOn(out -> out.contains("Applied")).hasSize(1);
        } finally {
            threads.shutdown();
        }
    }

    private void printedScriptsInstallAndUpgrade() throws SQLException {
        execute("CREATE SCHEMA " + quoted("My shop"));
        execute(ok("My shop", "schema", "print", "--to-version=1").out());
        assertThat(run(admin(), "My shop", "schema", "status").exitCode()).isEqualTo(1);
        execute(ok("My shop", "schema", "print", "--from-version=1", "--to-version=2")
                .out());
        assertThat(run(admin(), "My shop", "find").err()).contains("outboxctl schema migrate");
        assertThat(run(admin(), "My shop", "schema", "status").out()).contains("this release needs 10");
        assertThat(run(admin(), "My shop", "restart-sequences", "--reason=restore", "--yes")
                        .err())
                .contains("outboxctl schema migrate");
        execute(ok("My shop", "schema", "print", "--from-version=2").out());
        assertThat(ok("My shop", "schema", "status").out()).contains("up to date");
    }

    private void printedRolesAdmitAnOperator() throws SQLException {
        execute(ok("My shop", "schema", "print", "--roles").out());
        String role = quoted("Order operator");
        if (server.product() == DatabaseProduct.POSTGRESQL) {
            execute("CREATE USER olga PASSWORD 'p@ss/w+rd%' IN ROLE " + role);
        } else {
            String user = "olga@'127.0.0.1'";
            execute("CREATE USER " + user + " IDENTIFIED BY 'p@ss/w+rd%'; GRANT " + role + " TO " + user
                    + "; GRANT SELECT ON test.* TO " + user
                    + "; SET DEFAULT ROLE " + role + (server.product() == DatabaseProduct.MYSQL ? " TO " : " FOR ")
                    + user);
        }
        Answer found = run("olga:p%40ss%2Fw+rd%25", "My shop", "find");
        assertThat(found.out()).as(found.err()).contains("No quarantined events");
        assertThat(run(admin(), "My shop", "restart-sequences", "--reason=restore")
                        .err())
                .contains("--yes");
        Answer restarted = run("olga:p%40ss%2Fw+rd%25", "My shop", "restart-sequences", "--reason=restore", "--yes");
        assertThat(restarted.out()).as(restarted.err()).contains("continues at sequence");
        Answer denied = run("olga:p%40ss%2Fw+rd%25", "Other", "schema", "migrate");
        assertThat(denied.exitCode()).isEqualTo(3);
        assertThat(denied.err()).contains("owns the schema").doesNotContain("w+rd");
    }

    private Answer ok(String schema, String... command) {
        Answer answer = run(admin(), schema, command);
        assertThat(answer.exitCode()).as(answer.toString()).isZero();
        return answer;
    }

    private Answer run(String credentials, String schema, String... command) {
        String uri = url().replace("jdbc:", "").replace("//", "//" + credentials + "@");
        return InProcess.run(
                Map.of("OUTBOX_URL", uri),
                Stream.concat(Stream.of(command), Stream.of("--schema", schema, "--prefix", "Order "))
                        .toArray(String[]::new));
    }

    private String admin() {
        return server.user() + ":" + server.password();
    }

    /** The drivers ignore the parameters that they do not know. */
    private String url() {
        return server.jdbcUrl() + "?allowMultiQueries=true&" + MySql.NO_CLIENT_CERTIFICATE;
    }

    private String quoted(String name) {
        char quote = server.product() == DatabaseProduct.POSTGRESQL ? '"' : '`';
        return quote + name + quote;
    }

    private void execute(String script) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url(), server.user(), server.password())) {
            Sql.verbatim(connection).execute(script);
        }
    }
}
