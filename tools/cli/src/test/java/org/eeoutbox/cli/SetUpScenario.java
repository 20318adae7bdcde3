package org.eeoutbox.cli;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import jakarta.json.JsonObject;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.cli.OutboxctlIT.Answer;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.Scripts;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.lab.OlderRoles;

/** Installations that lack a step: the rows of outbox_schema, or a grant. Each uses tables with a prefix of its own. */
record SetUpScenario(Map<String, String> environment, Connection owner) {

    private static final String NODE = "node";

    void migrateRestoresTheRowsOfEveryVersion() throws SQLException {
        for (int version = 1; version <= latest(); version++) {
            String prefix = "dump" + version + "_";
            execute(run(prefix, "schema print --to-version " + version).out());
            execute("DELETE FROM " + table(prefix));
            // Version 4 changes nothing but on PostgreSQL.
            int visible = version == 4 && !is("postgresql") ? 3 : version;

            assertThat(findings(prefix, "schema", ""))
                    .startsWith("error The outbox tables exist, with schema version " + visible + ", but")
                    .contains("records no version", "dump without rows", "outboxctl schema migrate");
            Answer migrated = run(prefix, "schema migrate --output json");

            assertThat(migrated.exitCode()).as(migrated.toString()).isZero();
            assertThat(migrated.json().getJsonArray("applied")).hasSize(latest() - visible);
            assertAllRows(prefix);
        }
    }

    void everyModeOfTheStartHasAWayOut() throws SQLException {
        String prefix = "outbox_";
        run(prefix, "schema migrate");
        execute("DELETE FROM outbox_schema");
        assertThatThrownBy(() -> start(prefix, Schema.Mode.AWAIT))
                .isInstanceOf(OutboxStoreException.class)
                .hasMessageContaining("outbox_schema records no version");
        Throwable refusal = catchThrowable(() -> start(prefix, Schema.Mode.VALIDATE));
        assertThat(refusal)
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContaining("outbox_schema records no version");
        String advice = String.valueOf(refusal.getMessage());
        execute(advice.substring(advice.indexOf("INSERT INTO")).replace("; ", ";\n"));
        assertAllRows(prefix);

        execute("DELETE FROM outbox_schema");
        start(prefix, Schema.Mode.CREATE);
        assertAllRows(prefix);

        // The last script has run on a dump of the version before it. Such an application has always started.
        execute("DELETE FROM outbox_schema WHERE version < " + latest());
        start(prefix, Schema.Mode.VALIDATE);
        assertThat(findings(prefix, "schema", "")).startsWith("warning").contains("lacks some of its rows");
        assertThat(run(prefix, "schema migrate").exitCode()).isZero();
        assertAllRows(prefix);
    }

    void doctorNamesTheGrantsThatAMigrationAndTheConsoleNeed() throws SQLException {
        String prefix = "late_";
        String asNode = " --user " + NODE + " --role application,relay";
        execute(run(prefix, "schema print --to-version 5").out());
        execute(OlderRoles.forVersion(run(prefix, "schema print --roles").out(), 5));
        createNode();
        assertThat(run(prefix, "schema migrate").err()).contains("schema print --roles");

        assertThat(findings(prefix, "privileges", asNode).lines())
                .hasSize(is("postgresql") ? 3 : 2) // PostgreSQL also shows what the operator's role lacks.
                .allMatch(finding -> finding.startsWith("advice"))
                .anyMatch(
                        finding -> finding.matches(
                                ".*INSERT on late_consumer.*UPDATE on late_subscription, needed for reprocessing and pausing.*"))
                .anyMatch(finding -> finding.matches(".*console.*grant this user the role late_operator.*"));
        assertThat(run(prefix, "doctor" + asNode).exitCode()).isZero();
        if (is("postgresql")) {
            assertThat(findings(prefix, "privileges", ""))
                    .contains("advice The role late_relay lacks", "advice The role late_operator lacks");
        }

        execute(run(prefix, "schema print --roles").out());
        assertThat(findings(prefix, "privileges", asNode)).hasLineCount(1).contains("late_operator");
        assertThat(findings(prefix, "privileges", " --user " + NODE + " --role application"))
                .isEmpty();
        execute("GRANT late_operator TO node_role");
        assertThat(findings(prefix, "privileges", asNode)).isEmpty();
        assertThat(findings(prefix, "privileges", "")).isEmpty();

        execute("REVOKE late_relay FROM node_role;\nREVOKE late_operator FROM node_role");
        execute("REVOKE SELECT (available_at) ON late_waiting FROM late_application");
        assertThat(findings(prefix, "privileges", " --user " + NODE + " --role application"))
                .startsWith("advice This user lacks SELECT (available_at) on late_waiting, needed for cancelling");

        execute("DELETE FROM late_schema");
        assertThatThrownBy(() -> start(NODE, prefix, Schema.Mode.CREATE))
                .as("a user who may not restore the rows")
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContainingAll("schema version " + latest(), "records no version");
    }

    private void createNode() throws SQLException {
        String password = environment.get("OUTBOX_PASSWORD");
        String account = is("postgresql") ? NODE : NODE + "@'127.0.0.1'";
        execute("CREATE USER " + account + (is("postgresql") ? " PASSWORD '" : " IDENTIFIED BY '") + password + "'");
        execute("CREATE ROLE node_role;\nGRANT late_application TO node_role;\nGRANT late_relay TO node_role");
        execute("GRANT node_role TO " + account);
        if (!is("postgresql")) {
            execute("SET DEFAULT ROLE node_role " + (is("mysql") ? "TO " : "FOR ") + account);
        }
    }

    private void assertAllRows(String prefix) throws SQLException {
        List<Integer> rows = Sql.verbatim(owner).list(row -> row.getInt(1), "SELECT version FROM " + table(prefix));
        assertThat(rows)
                .containsExactlyInAnyOrderElementsOf(IntStream.rangeClosed(-2, latest())
                        .filter(version -> version != 0)
                        .boxed()
                        .toList());
        assertThat(findings(prefix, "schema", "")).isEmpty();
        start(prefix, Schema.Mode.VALIDATE);
    }

    private void start(String prefix, Schema.Mode mode) throws SQLException {
        start(environment.get("OUTBOX_USER"), prefix, mode);
    }

    private void start(String user, String prefix, Schema.Mode mode) throws SQLException {
        String url = environment.get("OUTBOX_URL");
        Properties login = new Properties();
        login.setProperty("user", user);
        login.setProperty("password", environment.get("OUTBOX_PASSWORD"));
        DataSource source = DriverDataSource.of(DriverManager.getDriver(url), url, login);
        new Schema(source, mode, new TableNames(null, prefix)).dialect();
    }

    private String findings(String prefix, String check, String options) {
        return run(prefix, "doctor --output json" + options)
                .json()
                .getJsonArray("findings")
                .getValuesAs(JsonObject.class)
                .stream()
                .filter(finding -> finding.getString("check").equals(check))
                .map(finding -> finding.getString("severity") + " " + finding.getString("problem") + " "
                        + finding.getString("fix"))
                .collect(joining("\n"));
    }

    private Answer run(String prefix, String command) {
        return InProcess.run(environment, (command + " --prefix " + prefix).split(" "));
    }

    private void execute(String script) throws SQLException {
        String plain = script.replaceAll("(?m)^--.*", "").strip();
        for (String statement : is("postgresql") ? List.of(plain) : List.of(plain.split(";\n", 0))) {
            Sql.verbatim(owner).execute(statement);
        }
    }

    private String table(String prefix) throws SQLException {
        return Dialect.of(owner).text(new TableNames(null, prefix), "outbox_schema");
    }

    private int latest() throws SQLException {
        return new Scripts(Dialect.of(owner), TableNames.DEFAULT).latest();
    }

    private boolean is(String database) throws SQLException {
        return Dialect.of(owner).name().equals(database);
    }
}
