package org.eeoutbox.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.awaitility.core.ConditionFactory;
import org.eeoutbox.cli.OutboxctlIT.Answer;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlContext;
import org.eeoutbox.jpa.retention.Application;
import org.eeoutbox.jpa.retention.Registration;
import org.eeoutbox.jpa.retention.RetentionPeriods;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Provokes the findings that all databases share, on tables with a prefix. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class DoctorContract {

    Sql sql;
    private Dialect dialect;
    private Map<String, String> environment;

    void install(String url, String user, String password) throws SQLException {
        environment = Map.of("OUTBOX_URL", url, "OUTBOX_USER", user, "OUTBOX_PASSWORD", password);
        sql = connect();
        assertThat(run("doctor").out())
                .contains("error    schema: The database lacks")
                .doesNotContain("failed");
        script(run("schema print --to-version 2").out());
        assertThat(findings("schema")).startsWith("error").contains("schema version 2", "schema migrate");
        assertThat(run("status").err()).contains("schema version 2", "schema migrate");
        assertThat(run("schema migrate").exitCode()).isZero();
        assertThat(run("status").out()).startsWith("No channels");
    }

    Sql connect() throws SQLException {
        Connection connection = DriverManager.getConnection(
                environment.get("OUTBOX_URL"), environment.get("OUTBOX_USER"), environment.get("OUTBOX_PASSWORD"));
        dialect = Dialect.of(connection);
        return new SqlContext(dialect, new TableNames(null, "shop_")).on(connection);
    }

    void script(String text) throws SQLException {
        for (String statement : text.replaceAll("(?m)^--.*", "").split(";\n", -1)) {
            if (!statement.isBlank()) {
                sql.execute(statement);
            }
        }
    }

    Answer run(String command) {
        return InProcess.run(environment, (command + " --prefix shop_").split(" "));
    }

    /** One check's findings, a line each. */
    String findings(String check, String... options) {
        JsonObject json = run(("doctor --output json " + String.join(" ", options)).strip())
                .json();
        assertThat(json.getJsonArray("checks")).contains(Json.createValue(check));
        return json.getJsonArray("findings").getValuesAs(JsonObject.class).stream()
                .filter(finding -> finding.getString("check").equals(check))
                .map(finding -> finding.getString("severity") + " " + finding.getString("problem") + " "
                        + finding.getString("fix"))
                .collect(Collectors.joining("\n"));
    }

    /** Runs the SQL at the end of a fix. */
    void apply(String finding) throws SQLException {
        sql.execute(finding.substring(finding.lastIndexOf(": ") + 2));
    }

    /** The user olga has the operator's role only. */
    void assertOperatorPrivileges() throws SQLException {
        Answer healthy = run("doctor --user olga");
        assertThat(healthy.out())
                .contains("ok       privileges", "ok       unread", "ok       retention", "skipped  transactions");
        assertThat(healthy.exitCode()).as(healthy.out()).isZero();
        assertThat(findings("privileges", "--role application,relay,operator,eraser"))
                .isEmpty();
        assertThat(findings("privileges", "--user olga --role relay"))
                .contains("INSERT on shop_published", "shop_relay");
        assertThat(findings("privileges", "--user olga --role eraser")).contains("UPDATE (reason) on shop_audit");

        sql.execute("REVOKE UPDATE, DELETE ON outbox_quarantine FROM outbox_operator");
        assertThat(findings("privileges", "--user olga"))
                .startsWith("error This user lacks DELETE on shop_quarantine, UPDATE on shop_quarantine. Run");
    }

    @AfterEach
    void emptyTables() throws SQLException {
        script("DELETE FROM outbox_event;\nDELETE FROM outbox_waiting;\nDELETE FROM outbox_channel");
        script("DELETE FROM outbox_inbox_sequence");
    }

    @Test
    void findsAStoppedApplicationThatKeepsOldRows() throws SQLException {
        register("running", 14);
        register("previous", 14);
        register("outbox_legacy", 90);
        assertThat(findings("retention")).isEmpty();

        sql.update("UPDATE outbox_inbox_sequence SET sequence_before = 0 WHERE source <> 'running'");
        String finding = findings("retention");
        assertThat(finding)
                .hasLineCount(1)
                .contains("warning The application 'outbox_legacy'", "outbox.inbox.retention=90d")
                .doesNotContain("audit");

        Sql.verbatim(sql.connection()).execute(finding.substring(finding.lastIndexOf(": ") + 2));
        assertThat(findings("retention")).isEmpty();
        assertThat(sql.strings("SELECT DISTINCT source FROM outbox_inbox_sequence"))
                .containsExactlyInAnyOrder("running", "previous");
    }

    /** The script sets the catalog's estimate of the counters to ROWS. */
    void assertFindsCountersThatNeverExpire(String estimate, String... options) throws SQLException {
        register("shop", 14);
        assertThat(findings("retention", options)).isEmpty();
        script(estimate.replace("ROWS", "2000000"));
        assertThat(findings("retention", options))
                .contains(
                        "warning shop_aggregate has about 2000000", "[orders]", "[shop]", "outbox.aggregate.retention")
                .doesNotContain("release");
        register("shop", 14, Optional.of(Duration.ofDays(30)));
        assertThat(findings("retention", options)).isEmpty();
        script(estimate.replace("ROWS", "0"));
    }

    private void register(String name, int inboxDays) throws SQLException {
        register(name, inboxDays, Optional.empty());
    }

    private void register(String name, int inboxDays, Optional<Duration> counters) throws SQLException {
        DataSource source = dataSource();
        RetentionPeriods periods =
                new RetentionPeriods(Duration.ofDays(1), Duration.ofDays(1), Duration.ofDays(inboxDays), counters);
        new Registration(
                        new Application(name, Set.of("orders"), periods, List.of(), "", true),
                        Optional.of(source),
                        new Schema(source, Schema.Mode.VALIDATE, new TableNames(null, "shop_")))
                .renew();
    }

    private DataSource dataSource() throws SQLException {
        String url = environment.get("OUTBOX_URL");
        Properties login = new Properties();
        login.setProperty("user", environment.get("OUTBOX_USER"));
        login.setProperty("password", environment.get("OUTBOX_PASSWORD"));
        return DriverDataSource.of(DriverManager.getDriver(url), url, login);
    }

    @Test
    void findsEventsThatNoRelayReads() throws SQLException {
        UUID id = insert(sql);
        assertThat(findings("unread")).contains("error Channel 'orders': No relay has registered");
        sql.update("INSERT INTO outbox_channel (channel, shards) VALUES ('orders', 2)");
        assertThat(findings("unread")).contains("outside the channel's 2 shards", "behind");
        assertThat(run("doctor").exitCode()).isEqualTo(1);

        JsonObject channel =
                run("status --output json").json().getJsonArray("channels").getJsonObject(0);
        assertThat(channel.getString("state")).isEqualTo("lagging");
        assertThat(channel.get("pending")).hasToString("{\"value\":1,\"capped\":false}");
        assertThat(channel.getJsonObject("oldest").getString("id")).isEqualTo(id.toString());

        sql.update("UPDATE outbox_channel SET shards = -8");
        assertThat(findings("unread")).contains("connector").doesNotContain("shards");
        sql.update("INSERT INTO outbox_waiting (" + Schema.EVENT_COLUMNS + ", reason, error_kind) SELECT "
                + Schema.EVENT_COLUMNS + ", 'retry', 'newer-format' FROM outbox_event");
        run("pause orders --as bob --reason up\033grade");
        assertThat(findings("unread")).contains("outboxctl resume", "newer release");
        assertThat(run("status").out())
                .containsPattern("orders +paused +1 +1 +0 +0 +\\d+ s +Paused at")
                .contains("by bob: up\\u001Bgrade");
    }

    @Test
    void findsAndEndsALongTransaction() throws SQLException {
        Sql other = connect();
        try (Connection connection = other.connection()) {
            connection.setAutoCommit(false);
            insert(other);
            // InnoDB refreshes its list of transactions only after 100 ms without a reader.
            ConditionFactory soon = await().pollInterval(Duration.ofMillis(150)).atMost(Duration.ofMinutes(1));
            String finding = soon.until(
                    () -> findings("transactions", "--older-than 0s"), text -> text.matches("warning Session .*"));
            assertThat(findings("transactions", "--older-than 30m")).isEmpty();
            apply(finding);
            soon.until(() -> !connection.isValid(30));
        }
    }

    SetUpScenario setUp() {
        return new SetUpScenario(environment, sql.connection());
    }

    @Test
    void migrateRestoresAnEmptyVersionTable() throws SQLException {
        setUp().migrateRestoresTheRowsOfEveryVersion();
    }

    @Test
    void theStartExplainsAnEmptyVersionTable() throws SQLException {
        setUp().everyModeOfTheStartHasAWayOut();
    }

    @Test
    void findsAMissingIndex() throws SQLException {
        assertThat(findings("indexes")).isEmpty();
        boolean perTable = List.of("mariadb", "mysql").contains(dialect.name());
        String index = dialect.name().equals("postgresql") ? "published_lookup" : "published_id";
        sql.execute("DROP INDEX outbox_" + index + (perTable ? " ON outbox_published" : ""));
        assertThat(findings("indexes")).contains("shop_" + index + " is missing");
        sql.execute("CREATE INDEX outbox_" + index + " ON outbox_published (id)");
    }

    private static UUID insert(Sql into) throws SQLException {
        UUID id = UUID.randomUUID();
        into.update(
                "INSERT INTO outbox_event (channel, shard, id, aggregatetype, aggregateid, type, schema_version,"
                        + " content_type, occurred_at) VALUES ('orders', 3, ?, 'order', '1', 'placed', 1, 'text/plain', ?)",
                id,
                Instant.parse("2020-01-01T00:00:00Z"));
        return id;
    }
}
