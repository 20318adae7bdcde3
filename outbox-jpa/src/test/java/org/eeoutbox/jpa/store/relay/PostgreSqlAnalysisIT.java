package org.eeoutbox.jpa.store.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.eeoutbox.jpa.DatabaseServer.execute;
import static org.eeoutbox.jpa.DatabaseServer.strings;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import org.eeoutbox.jpa.PostgreSqlServer;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.lab.PgBouncer;
import org.h2.jdbcx.JdbcConnectionPool;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

/** When a store analyzes its tables, and what happens if it cannot. */
@NullMarked
class PostgreSqlAnalysisIT {

    private static final Set<String> CHANNELS = Set.of("orders");

    @AutoClose
    private static final PostgreSqlServer SERVER = PostgreSqlServer.start("autovacuum=off");

    private final AtomicLong clock = new AtomicLong();

    @BeforeEach
    void install() {
        SERVER.reset();
        SERVER.install();
    }

    private JdbcOutboxStore open(DataSource source) {
        return open(source, new Schema(source, Schema.Mode.VALIDATE, TableNames.DEFAULT));
    }

    private JdbcOutboxStore open(DataSource source, Schema schema) {
        JdbcOutboxStore store = new JdbcOutboxStore(source, schema, 2, (sql, channel) -> false, clock::get);
        store.open(CHANNELS);
        return store;
    }

    /** A poll a few seconds later. */
    private boolean isDue(JdbcOutboxStore store) {
        clock.addAndGet(Duration.ofSeconds(3).toNanos());
        assertThat(store.pending(CHANNELS)).isEmpty();
        return store.isAnalysisDue();
    }

    /** Runs statements whose changes count in the server's statistics at once. */
    private static void write(String statements) {
        execute(SERVER.superuser(), statements + "; SELECT pg_stat_force_next_flush()", "SELECT 1");
    }

    private static String block(String table, int rows) {
        return "INSERT INTO " + table
                + " SELECT 'orders', 'order', gen_random_uuid(), 0, gen_random_uuid(), 2, 1, TRUE,"
                + " now() FROM generate_series(1, " + rows + ")";
    }

    private static int knownRows(String table) {
        String query = "SELECT CAST(reltuples AS integer) FROM pg_class WHERE oid = CAST('" + table + "' AS regclass)";
        return Integer.parseInt(strings(SERVER.superuser(), query).get(0));
    }

    @Test
    void aGrowingTableIsAnalyzedEachTimeItHasDoubled() {
        JdbcOutboxStore store = open(SERVER.owner());
        assertThat(isDue(store)).isFalse();
        int analyses = 0;

        for (int step = 0; step < 20; step++) {
            write(block("outbox_blocked", 500));
            if (isDue(store)) {
                store.analyze();
                analyses++;
            }
        }

        assertThat(analyses).isEqualTo(4);
        assertThat(knownRows("outbox_blocked")).isEqualTo(7_500);
    }

    @ParameterizedTest
    @ValueSource(strings = {"outbox_blocked", "outbox_event"})
    void aTableOfDeadRowsIsAnalyzedOnceAlsoBesideAnOldSnapshot(String table) throws SQLException {
        JdbcOutboxStore store = open(SERVER.owner());
        String events =
                "INSERT INTO outbox_event (channel, shard, id, aggregatetype, aggregateid, type, schema_version,"
                        + " content_type, occurred_at) SELECT 'orders', 0, gen_random_uuid(), 'order', n, 'placed', 1, 'text/plain',"
                        + " now() FROM generate_series(1, 10000) n";
        try (Connection report = SERVER.superuser().getConnection()) {
            Sql.verbatim(report).execute("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1");
            write((table.equals("outbox_event") ? events : block(table, 10_000)) + "; DELETE FROM " + table);

            assertThat(isDue(store)).isTrue();
            store.analyze();

            assertThat(isDue(store)).isFalse();
        }
    }

    @Test
    void theRelaysRoleAnalyzesWhereItCanBeGranted() {
        JdbcOutboxStore store = open(SERVER.as("outbox_relay"));
        int version = Integer.parseInt(
                strings(SERVER.superuser(), "SHOW server_version_num").get(0));
        write(block("outbox_blocked", 1_000));

        assertThat(isDue(store)).isEqualTo(version >= 170_000);
        store.analyze();

        assertThat(knownRows("outbox_blocked")).isEqualTo(version >= 170_000 ? 1_000 : -1);
    }

    @Test
    void aRoleWithoutTheRightNeverTries() {
        JdbcOutboxStore store = open(SERVER.as("outbox_relay"));
        write("REVOKE ALL ON outbox_blocked FROM outbox_relay; GRANT SELECT ON outbox_blocked TO outbox_relay;"
                + block("outbox_blocked", 1_000));

        assertThat(isDue(store)).isFalse();
    }

    /** Waiting would end in the connection's read timeout. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "LOCK outbox_blocked IN SHARE UPDATE EXCLUSIVE MODE",
                "ALTER TABLE outbox_blocked ADD COLUMN note text",
                "ALTER INDEX outbox_blocked_shard SET TABLESPACE pg_default"
            })
    void maintenanceDelaysNeitherThePollNorTheAnalysis(String maintenance) throws SQLException {
        JdbcOutboxStore store = open(SERVER.owner());
        write(block("outbox_blocked", 1_000));
        try (Connection administrator = SERVER.superuser().getConnection()) {
            Sql.verbatim(administrator).execute("BEGIN; " + maintenance);
            int attempts = 0;

            for (int poll = 0; poll < 10; poll++) {
                if (isDue(store)) {
                    store.analyze();
                    attempts++;
                }
            }

            assertThat(attempts).isEqualTo(4);
            assertThat(knownRows("outbox_blocked")).isEqualTo(-1);
        }
    }

    /** An index on a slow function stands for a table that takes long to read. */
    @Test
    void aSlowAnalysisLetsWritesPassAndAMigrationFollow() {
        JdbcOutboxStore store = open(SERVER.owner(Duration.ZERO));
        String slow = "CREATE OR REPLACE FUNCTION slow(integer) RETURNS integer IMMUTABLE LANGUAGE plpgsql AS 'BEGIN"
                + " IF current_query() LIKE ''ANALYZE%'' THEN PERFORM pg_sleep(3600); END IF; RETURN $1; END'";
        write(slow + "; CREATE INDEX ON outbox_blocked (slow(shard)); " + block("outbox_blocked", 1_000));
        assertThat(isDue(store)).isTrue();

        CompletableFuture<Void> analysis = CompletableFuture.runAsync(store::analyze);
        String sleeping = "SELECT 1 FROM pg_stat_activity WHERE wait_event = 'PgSleep'";
        await().atMost(Duration.ofMinutes(1))
                .until(() -> analysis.isDone()
                        || !strings(SERVER.superuser(), sleeping).isEmpty());

        write("SET lock_timeout = 1; DELETE FROM outbox_blocked; " + block("outbox_blocked", 1));
        write("SET lock_timeout = '1min'; ALTER TABLE outbox_blocked ADD COLUMN note text");
        analysis.join();
        assertThat(knownRows("outbox_blocked")).isNotEqualTo(1_000);
    }

    @Test
    void aPoolOfOneConnectionGetsItBackUnchanged() {
        JdbcConnectionPool pool = JdbcConnectionPool.create(SERVER.embedded().poolSource());
        pool.setMaxConnections(1);
        try {
            JdbcOutboxStore store = open(pool);
            write(block("outbox_blocked", 1_000));

            assertThat(isDue(store)).isTrue();
            store.analyze();

            assertThat(knownRows("outbox_blocked")).isEqualTo(1_000);
            assertThat(strings(pool, "SHOW statement_timeout")).containsExactly("0");
        } finally {
            pool.dispose();
        }
    }

    @Test
    void twoNodesAnalyzeThroughPgBouncer(@TempDir Path directory) throws IOException {
        String settings = "[pgbouncer]\npool_mode = transaction\nignore_startup_parameters = extra_float_digits\n";
        try (PgBouncer pooler = new PgBouncer(SERVER.embedded(), directory, settings, 2)) {
            PGSimpleDataSource source = new PGSimpleDataSource();
            source.setUrl("jdbc:postgresql://127.0.0.1:" + pooler.port()
                    + "/postgres?user=postgres&password=postgres&prepareThreshold=0");
            List<JdbcOutboxStore> nodes = List.of(open(source), open(source));
            write(block("outbox_blocked", 1_000));
            assertThat(nodes).allMatch(this::isDue);

            CompletableFuture<Void> other = CompletableFuture.runAsync(nodes.get(0)::analyze);
            nodes.get(1).analyze();
            other.join();

            assertThat(knownRows("outbox_blocked")).isEqualTo(1_000);
            assertThat(nodes).noneMatch(this::isDue);
            for (int connection = 0; connection < 2; connection++) {
                assertThat(strings(source, "SHOW lock_timeout")).containsExactly("0");
            }
        }
    }

    @Test
    void aStoreAnalyzesOnlyTheTablesOfItsSchemaAndPrefix() {
        execute(SERVER.owner(), "CREATE SCHEMA \"Sales EU\"");
        DataSource owner = SERVER.owner();
        JdbcOutboxStore store = open(owner, new Schema(owner, Schema.Mode.CREATE, new TableNames("Sales EU", "Shop_")));
        String own = "\"Sales EU\".\"Shop_blocked\"";
        write(block("outbox_blocked", 1_000));
        assertThat(isDue(store)).isFalse();
        write(block(own, 1_000));

        assertThat(isDue(store)).isTrue();
        store.analyze();

        assertThat(knownRows(own)).isEqualTo(1_000);
        assertThat(knownRows("outbox_blocked")).isEqualTo(-1);
    }
}
