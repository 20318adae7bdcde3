package org.eeoutbox.jpa.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.jpa.operations.OperationsContract.WHY;

import java.sql.SQLException;
import java.time.Instant;
import java.util.Map;
import org.eeoutbox.jpa.PostgreSqlServer;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.operations.Erasure;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.OutboxOperations;
import org.h2.jdbcx.JdbcConnectionPool;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Counts the statements and buffers of operations on many events, with {@code pg_stat_statements}. */
@NullMarked
class PostgreSqlOperationCostIT {

    private static final EventCriteria HISTORY = EventCriteria.in(EventState.PUBLISHED)
            .channel("orders")
            .between(Instant.EPOCH, Instant.parse("2021-01-01T00:00:00Z"));

    @AutoClose
    private static final PostgreSqlServer SERVER =
            PostgreSqlServer.start("autovacuum=off", "shared_preload_libraries=pg_stat_statements");

    private final JdbcConnectionPool pool =
            JdbcConnectionPool.create(SERVER.embedded().poolSource());
    private final OutboxTables tables;
    private final OutboxOperations operations;

    PostgreSqlOperationCostIT() throws SQLException {
        SERVER.reset();
        tables = new OutboxTables(pool);
        operations =
                new OperationsDatabase(pool, new Schema(pool, Schema.Mode.VALIDATE, TableNames.DEFAULT)).as("alice");
        tables.execute("CREATE EXTENSION pg_stat_statements");
        // Like the partition that receives today's events, it has no B-tree.
        tables.execute(
                "CREATE TABLE history PARTITION OF outbox_published FOR VALUES FROM ('2019-12-01') TO ('2020-02-01')");
    }

    @AfterEach
    void closePool() {
        pool.dispose();
    }

    @Test
    @Tag("smoke")
    void erasingATenantDoesNotScanTheBacklogForEachAggregate() throws SQLException {
        insert("outbox_event", 4_000, "CASE WHEN n % 4 = 0 THEN 'acme/' ELSE 'globex/' END || n");
        tables.execute("INSERT INTO outbox_aggregate SELECT channel, aggregatetype, aggregateid, 1 FROM outbox_event");
        startCounting();

        Erasure erasure = operations.eraseTenant("acme", WHY);

        assertThat(erasure.done()).isTrue();
        assertThat(erasure.rows()).isEqualTo(Map.of("outbox_event", 1_000L, "outbox_aggregate", 1_000L));
        assertThat(buffers("%")).isLessThan(30 * 1_000);
        assertThat(statements()).isLessThan(2 * 1_000);
        assertThat(tables.rows("SELECT COUNT(*) FROM outbox_event")).containsExactly("3000");
    }

    @Test
    @Tag("smoke")
    void aReplayDoesNotReadTheRestOfTheHistoryForEachPage() throws SQLException {
        insert("outbox_published", 20_000, "'order ' || n");
        // A pause in the middle, and many events with one time at the end.
        tables.execute("UPDATE outbox_published SET published_at = '2020-01-20' WHERE position > 18700");
        startCounting();

        assertThat(operations.replay(HISTORY, WHY, progress -> {}).done()).isEqualTo(20_000);

        long size = number("SELECT pg_relation_size('history') / 8192");
        assertThat(buffers("%copy_headers%")).isLessThan(10 * size);
    }

    /** Gives each event its own position and sequence. They are 10 ms apart. */
    private void insert(String table, int count, String aggregateId) throws SQLException {
        boolean history = table.equals("outbox_published");
        tables.execute("INSERT INTO " + table + " (channel, shard, position, id, aggregatetype, aggregateid, type,"
                + " schema_version, sequence, content_type, payload, occurred_at" + (history ? ", published_at" : "")
                + ") SELECT 'orders', " + OutboxTables.SHARD + ", n, gen_random_uuid(), 'order', " + aggregateId
                + ", 'order.placed', 1, n, 'text/plain', CAST(repeat('x', 300) AS bytea), t" + (history ? ", t" : "")
                + " FROM (SELECT n, TIMESTAMPTZ '2020-01-01' + n * INTERVAL '10 ms' AS t FROM generate_series(1, "
                + count + ") n) e");
    }

    private void startCounting() throws SQLException {
        tables.execute("VACUUM ANALYZE");
        tables.execute("SELECT pg_stat_statements_reset()");
    }

    private long buffers(String statements) throws SQLException {
        return number("SELECT SUM(shared_blks_hit + shared_blks_read) FROM pg_stat_statements WHERE query LIKE '"
                + statements + "'");
    }

    private long statements() throws SQLException {
        return number("SELECT SUM(calls) FROM pg_stat_statements");
    }

    private long number(String query) throws SQLException {
        return Long.parseLong(tables.rows(query).get(0));
    }
}
