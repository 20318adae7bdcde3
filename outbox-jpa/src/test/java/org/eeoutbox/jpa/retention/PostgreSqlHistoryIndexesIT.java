package org.eeoutbox.jpa.retention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.eeoutbox.jpa.PostgreSqlRoles;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.jpa.schema.Migrations;
import org.eeoutbox.jpa.schema.Scripts;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A BRIN index while a partition is open, and B-trees once it has closed. */
class PostgreSqlHistoryIndexesIT {

    private static final int LATEST = Integer.MAX_VALUE;
    private static final int ROWS = 60_000;
    private static final Duration YEAR = Duration.ofDays(365);

    @AutoClose
    private static Postgres postgres;

    private final DataSource owner = postgres.dataSource();
    private TableNames names = TableNames.DEFAULT;

    @BeforeAll
    static void start() {
        postgres = Postgres.startNonDurable("autovacuum=off");
    }

    @BeforeEach
    void empty() throws SQLException {
        execute("DROP SCHEMA IF EXISTS public, \"My Shop\" CASCADE; CREATE SCHEMA public; CREATE SCHEMA \"My Shop\";"
                + " GRANT USAGE ON SCHEMA public TO public");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyClosedPartitionsGetBTreesTheNewestFirst(boolean renamed) throws SQLException {
        names = renamed ? new TableNames("My Shop", "outbox_Own-") : names;
        migrate(1, LATEST);
        partition("older", -3);
        partition("old", -2);
        partition("open", 0);
        List.of(-3, -2, 0).forEach(hours -> publish(10, hours));

        retention(owner).run();
        assertThat(indexes("old", "btree")).hasSize(2);
        assertThat(indexes("older", "btree")).isEmpty();

        retention(owner).run();
        retention(owner).run();
        assertThat(indexes("old", "btree")).hasSize(2);
        assertThat(indexes("older", "btree")).hasSize(2);
        assertThat(indexes("open", "btree")).isEmpty();
    }

    @Test
    void anOperatorsLookUpsAndErasuresReadLittleOfTheOpenPartition() throws SQLException {
        migrate(1, LATEST);
        partition("open", 0);
        publish(ROWS, 0);
        execute("ANALYZE outbox_published");
        retention(owner).run();

        assertLookUpsReadLittleOf("open");
    }

    @Test
    void aRelayThatOwnsNothingKeepsTheBTreesOfTheDefaultPartition() throws SQLException {
        migrate(1, 3);
        publish(ROWS, 0);
        partition("old", -2);
        publish(10, -2);
        List<String> before = indexes("default", "btree");

        migrate(4, LATEST);
        retention(PostgreSqlRoles.as("outbox_relay", postgres)).run();

        assertThat(indexes("default", "btree")).hasSize(3).isEqualTo(before);
        assertThat(indexes("default", "brin")).hasSize(1);
        assertLookUpsReadLittleOf("default");
    }

    @Test
    void captureContinuesWhileAMigrationFromVersionTwoWaitsForAReaderOfTheHistory() throws SQLException {
        migrate(1, 2);
        CompletableFuture<Void> migration;
        try (Connection reader = owner.getConnection();
                Connection application = owner.getConnection()) {
            reader.setAutoCommit(false);
            Sql.verbatim(reader).exists("SELECT 1 FROM outbox_published");
            migration = CompletableFuture.runAsync(this::migrateInOneTransaction);
            await().until(() ->
                    !strings("SELECT pid FROM pg_locks WHERE NOT granted").isEmpty());

            Sql.verbatim(application).execute("SET lock_timeout = 100");
            // As the capture of the last release does, which runs on these tables.
            Sql.verbatim(application)
                    .execute(
                            "INSERT INTO outbox_aggregate (channel, aggregatetype, aggregateid, last_sequence)"
                                    + " VALUES ('orders', 'order', 'a', 1);"
                                    + " INSERT INTO outbox_event (channel, shard, id, aggregatetype, aggregateid, sequence, type,"
                                    + " schema_version, content_type, occurred_at)"
                                    + " VALUES ('orders', 0, gen_random_uuid(), 'order', 'a', 1, 'placed', 1, 'text/plain', now())");
        }
        migration.join();

        assertThat(strings("SELECT sequence FROM outbox_event")).containsExactly("1");
        assertThat(strings("SELECT version FROM outbox_schema")).contains("4");
    }

    private void migrateInOneTransaction() {
        try (Connection connection = owner.getConnection()) {
            connection.setAutoCommit(false);
            assertThat(new Migrations(connection, Dialect.of(connection), names).check(true, "."))
                    .isEmpty();
            connection.commit();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void aReplayDoesNotReadLaterHistory() throws SQLException {
        migrate(1, LATEST);
        partition("old", -2);
        partition("open", 0);
        publish(500, -2);
        publish(1_000, 0);
        execute("INSERT INTO outbox_channel (channel, shards) VALUES ('orders', 1); ANALYZE outbox_published");
        long before = rowsRead("open");

        Instant now = Instant.now();
        new OperationsDatabase(owner, schema(owner))
                .as("ada")
                .replay(
                        EventCriteria.in(EventState.PUBLISHED)
                                .between(now.minus(Duration.ofHours(3)), now.minus(Duration.ofHours(1))),
                        Intent.because("asked"),
                        progress -> {});

        assertThat(strings("SELECT id FROM outbox_waiting")).hasSize(500);
        assertThat(rowsRead("open")).isEqualTo(before);
    }

    private void assertLookUpsReadLittleOf(String partition) throws SQLException {
        execute("INSERT INTO outbox_channel (channel, shards) VALUES ('orders', 1)");
        UUID id = UUID.fromString(strings("SELECT id FROM outbox_published WHERE position = 30000")
                .get(0));
        AggregateKey aggregate = new AggregateKey(
                "orders", "order", strings("SELECT md5('1234')").get(0));
        PostgreSqlRoles.as("outbox_operator", postgres);
        execute("GRANT outbox_operator TO outbox_eraser");
        DataSource operator = PostgreSqlRoles.as("outbox_eraser", postgres);
        OperationsDatabase database = new OperationsDatabase(operator, schema(operator));
        long before = rowsRead(partition);

        assertThat(database.as("ada").show(id)).isPresent();
        assertThat(database.inspectAs("ada")
                        .timeline(aggregate, 50, Optional.empty())
                        .events()
                        .items())
                .hasSize(4);
        assertThat(database.as("ada")
                        .find(EventCriteria.in(EventState.PUBLISHED).aggregateId(aggregate.id()), 50, Optional.empty())
                        .events())
                .hasSize(4);
        assertThat(database.as("ada").erase(id, Intent.because("asked")).done()).isTrue();
        assertThat(database.as("ada")
                        .erase(aggregate, false, Intent.because("asked"))
                        .done())
                .isTrue();

        assertThat(rowsRead(partition) - before)
                .as("rows read by a dozen statements")
                .isBetween(1L, ROWS / 2L);
        assertThat(strings("SELECT COUNT(*) FROM outbox_published_" + partition))
                .containsExactly(Integer.toString(ROWS - 5));
    }

    /** A session reports its statistics when it ends. */
    private long rowsRead(String partition) throws SQLException {
        await().until(() -> strings("SELECT pid FROM pg_stat_activity WHERE backend_type = 'client backend'")
                        .size()
                == 1);
        return Long.parseLong(strings("SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_user_tables"
                        + " WHERE relid = to_regclass('outbox_published_" + partition + "')")
                .get(0));
    }

    private void migrate(int from, int to) throws SQLException {
        try (Connection connection = owner.getConnection()) {
            connection.setAutoCommit(false);
            Scripts scripts = new Scripts(Dialect.of(connection), names);
            for (int version = from; version <= Math.min(to, scripts.latest()); version++) {
                for (String statement : scripts.statements(version)) {
                    Sql.verbatim(connection).execute(statement);
                }
            }
            connection.commit();
        }
    }

    private Schema schema(DataSource source) {
        return new Schema(source, Schema.Mode.VALIDATE, names);
    }

    private Retention retention(DataSource source) {
        return new Retention(
                source, schema(source), new RetentionPeriods(YEAR, YEAR, YEAR), List.of(), System::nanoTime);
    }

    /** From half an hour before a time to half an hour after it, as a DBA would create it. */
    private void partition(String suffix, int hours) throws SQLException {
        List<String> bounds = strings("SELECT date_trunc('second', now()) + (" + hours
                + " + half) * interval '1 hour' FROM (VALUES (-0.49), (0.49)) v (half)");
        execute("CREATE TABLE outbox_published_" + suffix + " PARTITION OF outbox_published FOR VALUES FROM ('"
                + bounds.get(0) + "') TO ('" + bounds.get(1) + "')");
    }

    /** Four events per aggregate, with ids that are in no order. They are fixed, since a rare one matches many Bloom filters. */
    private void publish(int rows, int hours) {
        try {
            execute("INSERT INTO outbox_published (channel, shard, position, id, aggregatetype, aggregateid, type,"
                    + " schema_version, content_type, payload, occurred_at, published_at) SELECT 'orders', 0, i,"
                    + " CAST(md5('" + hours + " ' || i) AS uuid), 'order',"
                    + " md5(CAST(i / 4 AS text)), 'placed', 1, 'text/plain', convert_to(repeat('x', 200), 'UTF8'), now(),"
                    + " now() + interval '" + hours + " hours' - i * interval '1 ms' FROM generate_series(1, " + rows
                    + ") i");
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private List<String> indexes(String partition, String method) throws SQLException {
        return strings("SELECT indexrelid FROM pg_index WHERE indrelid = to_regclass('outbox_published_" + partition
                + "') AND pg_get_indexdef(indexrelid) LIKE '%USING " + method + "%' ORDER BY 1");
    }

    private List<String> strings(String query) throws SQLException {
        try (Connection connection = owner.getConnection()) {
            return Sql.verbatim(connection).strings(names.in(query));
        }
    }

    private void execute(String statement) throws SQLException {
        try (Connection connection = owner.getConnection()) {
            Sql.verbatim(connection).execute(names.in(statement));
        }
    }
}
