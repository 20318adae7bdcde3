package org.eeoutbox.jpa.db.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.eeoutbox.jpa.DatabaseServer.execute;
import static org.eeoutbox.jpa.DatabaseServer.strings;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.eeoutbox.jpa.PostgreSqlServer;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.Migrations;
import org.eeoutbox.jpa.schema.Scripts;
import org.eeoutbox.jpa.store.TableNames;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The planner's statistics hold no payload, header or error, which would outlast erasure and retention there. */
@NullMarked
class PostgreSqlSamplesIT {

    private static final String COLUMNS =
            "channel, shard, position, id, aggregatetype, aggregateid, type, schema_version, content_type, headers,"
                    + " payload, occurred_at";
    private static final String VALUES =
            "'orders', 0, n, gen_random_uuid(), 'order', 'id-' || n, 'placed', 1, 'text/plain', 'secret', 'secret', now()";

    @AutoClose
    private static final PostgreSqlServer SERVER = PostgreSqlServer.start("autovacuum=off");

    @BeforeEach
    void installVersion10() {
        SERVER.reset();
        SERVER.install(10);
        SERVER.as("outbox_relay");
        execute(
                SERVER.owner(),
                "CREATE TABLE outbox_published_p20300601 PARTITION OF outbox_published"
                        + " FOR VALUES FROM ('2030-06-01 00:00Z') TO ('2030-06-02 00:00Z')",
                "ALTER TABLE outbox_published_p20300601 OWNER TO outbox_relay");
    }

    @Test
    void aBacklogIsSampledWithoutItsContent() throws SQLException {
        migrate();

        analyzeABacklog();

        assertThat(secrets()).isEmpty();
        assertThat(strings(SERVER.superuser(), "SELECT tablename FROM pg_stats WHERE attname = 'aggregateid'"))
                .as("the samples that the plans need")
                .contains("outbox_event", "outbox_waiting", "outbox_quarantine", "outbox_published_default");
    }

    @Test
    void theMigrationClearsTheSamplesAndCanBeRepeated() throws SQLException {
        analyzeABacklog();
        assertThat(secrets()).hasSize(18);

        migrate();
        assertThat(secrets()).isEmpty();
        runScript(SERVER.owner());
        analyzeABacklog();

        assertThat(secrets()).isEmpty();
        assertThat(strings(SERVER.owner(), "SELECT COUNT(*) FROM outbox_event")).containsExactly("20");
    }

    @Test
    void theOwnersViewsAndColumnSettingsSurvive() throws SQLException {
        execute(
                SERVER.owner(),
                "CREATE VIEW \"Our events\" WITH (security_barrier) AS SELECT id, headers COLLATE \"C\" AS headers,"
                        + " encode(payload, 'escape') AS body FROM outbox_published WHERE type LIKE 'pl%'"
                        + " UNION ALL SELECT id, error, 'failed' FROM outbox_quarantine",
                "CREATE VIEW bodies AS SELECT DISTINCT body FROM \"Our events\"",
                "GRANT SELECT ON \"Our events\" TO outbox_application",
                "ALTER TABLE outbox_event ALTER payload SET STORAGE EXTERNAL, ALTER headers SET COMPRESSION pglz");
        String settings = "SELECT CONCAT(pg_get_viewdef(oid), reloptions, relacl) FROM pg_class"
                + " WHERE relname = 'Our events' UNION ALL SELECT CONCAT(attname, attstorage, attcompression)"
                + " FROM pg_attribute WHERE attrelid = to_regclass('outbox_event') ORDER BY 1";
        List<String> before = strings(SERVER.owner(), settings);
        analyzeABacklog();

        migrate();

        assertThat(secrets()).isEmpty();
        assertThat(strings(SERVER.owner(), settings)).isEqualTo(before);
        assertThat(strings(SERVER.owner(), "SELECT body FROM bodies")).containsOnly("secret", "failed");
    }

    @Test
    void whatTheOwnerCannotClearIsReportedAndClearedByASuperuser() throws SQLException {
        execute(
                SERVER.superuser(),
                "CREATE VIEW failures AS SELECT error FROM outbox_quarantine",
                "CREATE MATERIALIZED VIEW backlog AS SELECT length(payload) FROM outbox_event");
        analyzeABacklog();

        migrate();

        assertThat(secrets()).allMatch(column -> column.matches("outbox_(event|quarantine)\\..*"));
        assertThat(findings()).contains("outbox_event, outbox_quarantine", "--from-version 10");
        runScript(SERVER.superuser());
        assertThat(secrets()).isEmpty();
        assertThat(findings()).doesNotContain("pg_stats");
    }

    @Test
    void anOwnerWhoMayNotAlterTheHistoryIsToldWhatToGrant() {
        execute(SERVER.superuser(), "CREATE ROLE historian", "ALTER TABLE outbox_published OWNER TO historian");

        assertThatThrownBy(PostgreSqlSamplesIT::migrate).hasMessageContaining("GRANT historian TO dba");
    }

    /** The claim needs outbox_event after the script has begun to wait, which is how a deadlock would begin. */
    @Test
    void plainSqlWaitsForAClaimWithoutADeadlock() throws Exception {
        analyzeABacklog();
        FutureTask<Boolean> script = new FutureTask<>(() -> {
            runScript(SERVER.owner());
            return true;
        });
        try (Connection claim = SERVER.as("outbox_relay").getConnection()) {
            claim.setAutoCommit(false);
            Sql.verbatim(claim).execute("SELECT 1 FROM outbox_published");
            new Thread(script).start();
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> !strings(SERVER.superuser(), "SELECT pid FROM pg_locks WHERE NOT granted")
                            .isEmpty());
            Sql.verbatim(claim).execute("DELETE FROM outbox_event");
            claim.commit();
        }

        assertThat(script.get(30, TimeUnit.SECONDS)).isTrue();
        assertThat(secrets()).isEmpty();
    }

    private static void migrate() throws SQLException {
        try (Connection connection = SERVER.owner().getConnection()) {
            assertThat(new Migrations(connection, Dialect.of(connection), TableNames.DEFAULT).check(true, ""))
                    .isEmpty();
        }
    }

    /** In one transaction, as Flyway does. */
    private static void runScript(DataSource user) throws SQLException {
        try (Connection connection = user.getConnection()) {
            execute(
                    user,
                    new Scripts(Dialect.of(connection), TableNames.DEFAULT)
                            .source("v11")
                            .orElseThrow());
        }
    }

    private static String findings() throws SQLException {
        try (Connection connection = SERVER.as("outbox_relay").getConnection()) {
            return new PostgreSqlDiagnostics()
                    .statistics(Sql.verbatim(connection))
                    .toString();
        }
    }

    private static void analyzeABacklog() {
        execute(
                SERVER.superuser(),
                fill("outbox_event", "", ""),
                fill("outbox_waiting", ", reason, error, stack_trace", ", 'retry', 'secret', 'secret'"),
                fill(
                        "outbox_quarantine",
                        ", quarantined_at, attempts, error_kind, error, stack_trace",
                        ", now(), 1, 'Broken', 'secret', 'secret'"),
                fill("outbox_published", ", published_at", ", '2020-01-01 00:00Z'"),
                fill("outbox_published", ", published_at", ", '2030-06-01 12:00Z'"),
                "INSERT INTO outbox_audit (id, at, actor, action, reason, detail) SELECT gen_random_uuid(), now(),"
                        + " 'olga', 'discard', 'secret', 'secret' FROM generate_series(1, 10)",
                "ANALYZE");
    }

    private static String fill(String table, String columns, String values) {
        return "INSERT INTO " + table + " (" + COLUMNS + columns + ") SELECT " + VALUES + values
                + " FROM generate_series(1, 10) n";
    }

    /** The columns whose samples have the word, as text or as bytes. */
    private static List<String> secrets() {
        return strings(
                SERVER.superuser(),
                "SELECT tablename || '.' || attname FROM pg_stats WHERE tablename LIKE 'outbox%'"
                        + " AND CONCAT(most_common_vals, histogram_bounds) ~ 'secret|736563726574'");
    }
}
