package org.eeoutbox.jpa.db.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.eeoutbox.jpa.DatabaseServer.execute;
import static org.eeoutbox.jpa.DatabaseServer.strings;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.eeoutbox.jpa.PostgreSqlServer;
import org.eeoutbox.jpa.dialect.RetentionDialect.Runner;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.Sql.Work;
import org.eeoutbox.jpa.store.TableNames;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Creates partitions at chosen times of the database's clock. The relay's role owns the history, but not its default partition. */
class PostgreSqlPartitionsIT {

    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration WEEK = Duration.ofDays(7);
    private static final Instant MORNING = Instant.parse("2030-06-01T09:30:00Z");

    @AutoClose
    private static final PostgreSqlServer SERVER = PostgreSqlServer.start("autovacuum=off");

    private DataSource relay;
    private UnaryOperator<String> statements = UnaryOperator.identity();

    @BeforeEach
    void install() {
        SERVER.reset();
        SERVER.install();
        relay = SERVER.as("outbox_relay");
    }

    @ParameterizedTest
    @ValueSource(strings = {"00:00:00", "09:30:00", "20:30:00", "22:59:57", "23:59:57"})
    void changingTheRetentionLeavesNoTimeWithoutAPartition(String time) throws SQLException {
        Instant start = Instant.parse("2030-06-01T" + time + "Z");
        rotate(start, DAY);
        rotate(start.plusSeconds(60), WEEK);
        assertThat(uncovered(start.plusSeconds(5), Duration.ofHours(71))).isEmpty();

        Instant later = start.plus(Duration.ofHours(70));
        for (int hours = 0; hours <= 30; hours += 3) {
            rotate(later.plus(Duration.ofHours(hours)), DAY);
        }
        assertThat(uncovered(later, Duration.ofHours(33))).isEmpty();
    }

    @Test
    void theHoleThatAnEarlierReleaseLeftIsFilledAroundOtherPartitions() throws SQLException {
        execute(
                SERVER.superuser(),
                partition("outbox_published_p2030060109", "'2030-06-01 09:00Z'", "'2030-06-01 10:00Z'"),
                partition("outbox_published_p20300602", "'2030-06-02 00:00Z'", "'2030-06-03 00:00Z'"),
                partition("early", "MINVALUE", "'2030-01-01 00:00Z'"),
                partition("afternoon", "'2030-06-01 13:20Z'", "'2030-06-01 15:40Z'"),
                partition("late", "'2030-06-04 12:00Z'", "MAXVALUE"));

        rotate(MORNING, WEEK);

        assertThat(uncovered(MORNING, Duration.ofDays(5))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"outbox_relay", "user_relay"})
    void partitionsBelongToTheRelaysRoleIfThatMayCreateTables(String creator) throws SQLException {
        execute(
                SERVER.owner(),
                "REVOKE CREATE ON SCHEMA public FROM outbox_relay",
                "GRANT CREATE ON SCHEMA public TO " + creator);

        rotate(MORNING, DAY);

        assertThat(strings(relay, "SELECT tableowner FROM pg_tables WHERE tablename ~ '^outbox_published_p'"))
                .hasSize(4)
                .containsOnly(creator);
    }

    @Test
    void aNewPartitionSamplesNoPayloadOrHeader() throws SQLException {
        rotate(MORNING, DAY);

        assertThat(partitions()).hasSize(4);
        assertThat(sampledContent()).isEmpty();
    }

    @Test
    void aPartitionThatRelease13HasCreatedSinceTheMigrationSamplesNoPayloadOrHeader() throws SQLException {
        rotate(MORNING, DAY);
        execute(relay, "ALTER TABLE outbox_published_p2030060110 ALTER payload SET STATISTICS -1");

        try (Connection connection = relay.getConnection()) {
            connection.setAutoCommit(false);
            new HistoryIndexes(new OneNode(new Sql(connection, new PostgreSqlDialect(), statements, 0)))
                    .update(MORNING);
        }

        assertThat(sampledContent()).isEmpty();
    }

    private List<String> sampledContent() {
        return strings(
                relay,
                "SELECT CAST(attrelid AS regclass) || '.' || attname FROM pg_attribute"
                        + " WHERE attrelid IN (SELECT relid FROM pg_partition_tree('outbox_published'))"
                        + " AND attname IN ('payload', 'headers') AND attstattarget IS DISTINCT FROM 0");
    }

    /** pg_dump locks and reads each partition by its own name. */
    @Test
    void whoeverMayReadTheHistoryMayReadItsNewPartitions() throws SQLException {
        execute(
                SERVER.superuser(),
                "CREATE ROLE \"Nightly outbox_event?\"; CREATE ROLE ids_only",
                "GRANT SELECT ON ALL TABLES IN SCHEMA public TO \"Nightly outbox_event?\"",
                "GRANT SELECT (id), DELETE ON outbox_published TO ids_only");

        rotate(MORNING, DAY);

        assertThat(readableBy("Nightly outbox_event?")).hasSize(4).isEqualTo(partitions());
        assertThat(readableBy("ids_only")).isEmpty();
    }

    @Test
    void aGrantToEveryoneReachesNewPartitions() throws SQLException {
        execute(SERVER.superuser(), "GRANT SELECT ON outbox_published TO PUBLIC");

        rotate(MORNING, DAY);

        assertThat(readableBy("public")).hasSize(4);
    }

    @Test
    void partitionsAreNoWayAroundRowSecurity() throws SQLException {
        execute(
                SERVER.superuser(),
                "CREATE ROLE restricted; CREATE ROLE exempt BYPASSRLS",
                "GRANT SELECT ON outbox_published TO restricted, exempt, PUBLIC",
                "ALTER TABLE outbox_published ENABLE ROW LEVEL SECURITY");

        rotate(MORNING, DAY);

        assertThat(readableBy("exempt")).hasSize(4);
        assertThat(readableBy("restricted")).isEmpty();
    }

    @Test
    void aLargeDefaultPartitionPausesSettlementsOnceAndKeepsItsRows() throws Exception {
        fillDefault();
        Instant start = Instant.parse("2030-06-01T09:00:00Z");
        // Stands for a scan that outlasts both timeouts.
        execute(SERVER.superuser(), "ALTER ROLE user_relay SET statement_timeout = '2s'");
        relay = SERVER.as(Duration.ofSeconds(2), "outbox_relay");
        statements = text -> text.contains("ATTACH") ? text + "; SELECT pg_sleep(2.5)" : text;
        try {
            rotate(start, DAY);
        } finally {
            execute(SERVER.superuser(), "ALTER ROLE user_relay RESET statement_timeout");
        }
        relay = SERVER.as("outbox_relay");
        statements = UnaryOperator.identity();
        rotate(start.plusSeconds(1), DAY);
        assertThat(partitions()).as("before the first has begun").containsExactly("outbox_published_p2030060109");

        settleDuringTheNextScan(start.plusSeconds(60));
        rotate(start.plusSeconds(120), DAY);
        rotate(start.plusSeconds(180), DAY);

        assertThat(strings(relay, "SELECT count(*) FROM outbox_published")).containsExactly("33001");
        assertThat(uncovered(start.plusSeconds(60), Duration.ofMinutes(238))).isEmpty();
    }

    private void settleDuringTheNextScan(Instant time) throws Exception {
        statements = text ->
                text.contains("ATTACH") ? text + "; SET LOCAL lock_timeout = 0; SELECT pg_advisory_xact_lock(1)" : text;
        FutureTask<Void> rotation = new FutureTask<>(() -> {
            rotate(time, DAY);
            return null;
        });
        try (Connection gate = SERVER.superuser().getConnection()) {
            Sql.verbatim(gate).execute("SELECT pg_advisory_lock(1)");
            new Thread(rotation).start();
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> !strings(relay, "SELECT pid FROM pg_locks WHERE NOT granted")
                            .isEmpty());
            execute(relay, "SET lock_timeout = 1000", insert("CAST('" + time + "' AS timestamptz)", "(SELECT 1) one"));
        }
        rotation.get(1, TimeUnit.MINUTES);
        statements = UnaryOperator.identity();
    }

    @Test
    void theFirstPartitionBesideALargeDefaultOneIsNotAboutToEndAndAvoidsItsRows() throws SQLException {
        fillDefault();
        execute(relay, insert("CAST('2030-06-01 10:30Z' AS timestamptz)", "(SELECT 1) one"));
        statements = text -> {
            assertThat(text).as("a scan that must fail").doesNotContain("ATTACH");
            return text;
        };
        rotate(Instant.parse("2030-06-01T09:59:00Z"), DAY);

        statements = UnaryOperator.identity();
        rotate(Instant.parse("2030-06-01T10:59:00Z"), DAY);
        assertThat(partitions()).containsExactly("outbox_published_p2030060111");
    }

    /** 33,000 pages with a row each. */
    private void fillDefault() {
        execute(
                SERVER.superuser(),
                "ALTER TABLE outbox_published_default SET (fillfactor = 10)",
                insert("CAST('2030-06-01 08:00Z' AS timestamptz)", "generate_series(1, 33000)")
                        .replace("'text/plain', NULL", "'text/plain', repeat('x', 500)"));
        assertThat(strings(relay, "SELECT pg_relation_size('outbox_published_default') >> 20"))
                .containsExactly("257");
    }

    private List<String> readableBy(String role) {
        return strings(
                SERVER.superuser(),
                "SELECT relname FROM pg_class WHERE relkind = 'r' AND relname ~ '_p[0-9]' AND has_table_privilege('"
                        + role + "', oid, 'SELECT') ORDER BY 1");
    }

    private List<String> partitions() {
        return strings(relay, "SELECT relname FROM pg_class WHERE relkind = 'r' AND relname ~ '_p[0-9]' ORDER BY 1");
    }

    /** Publishes an event every ten minutes, and returns the times of those that are in the default partition. */
    private List<String> uncovered(Instant from, Duration length) {
        String times = "generate_series(CAST('" + from + "' AS timestamptz), '" + from.plus(length) + "', '10 min') t";
        execute(relay, insert("t", times));
        return strings(relay, "SELECT published_at FROM outbox_published_default WHERE published_at >= '" + from + "'");
    }

    private static String insert(String time, String from) {
        return "INSERT INTO outbox_published (channel, shard, position, id, aggregatetype, aggregateid, type,"
                + " schema_version, content_type, headers, occurred_at, published_at) SELECT 'orders', 0, 1,"
                + " gen_random_uuid(), 'order', 'a', 'placed', 1, 'text/plain', NULL, now(), " + time + " FROM " + from;
    }

    private static String partition(String name, String from, String to) {
        return "CREATE TABLE " + name + " PARTITION OF outbox_published FOR VALUES FROM (" + from + ") TO (" + to + ")";
    }

    private void rotate(Instant now, Duration retention) throws SQLException {
        UnaryOperator<String> clock =
                text -> statements.apply(text.replace("CURRENT_TIMESTAMP", "CAST('" + now + "' AS timestamptz)"));
        try (Connection connection = relay.getConnection()) {
            connection.setAutoCommit(false);
            new HistoryPartitions(
                            new OneNode(new Sql(connection, new PostgreSqlDialect(), clock, 0)), TableNames.DEFAULT)
                    .rotate(retention, Instant.EPOCH, (sql, table, until) -> {});
        }
    }

    private record OneNode(Sql sql) implements Runner {
        @Override
        public <T> T run(Work<T> work) throws SQLException {
            try {
                return work.in(sql);
            } finally {
                // After an error, PostgreSQL rolls back instead.
                sql.execute("COMMIT");
            }
        }

        @Override
        public <T> Optional<T> alone(Work<T> work) throws SQLException {
            return Optional.of(run(work));
        }
    }
}
