package org.eeoutbox.bench;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.ShardId;
import org.h2.jdbcx.JdbcConnectionPool;
import org.jspecify.annotations.NullMarked;

/** One side of {@link HistoryBenchmark}: outbox tables in a PostgreSQL schema of their own. */
@NullMarked
final class HistoryTables implements AutoCloseable {

    static final int PARTITIONS = 10;
    static final int EVENTS_PER_AGGREGATE = 100;

    /** Scatters aggregate ids over the index. */
    private static final long MULTIPLIER = 2_654_435_761L;

    private static final String COLUMNS =
            "channel, shard, position, id, aggregatetype, aggregateid, type, schema_version, sequence, content_type, payload, occurred_at";

    private final String name;
    private final JdbcConnectionPool pool;
    private final Sql sql;
    private final OutboxStore store;
    private final OperationsDatabase database;
    private final Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS).minus(Duration.ofDays(1));
    private final Random random = new Random(1);
    private final DeferredIndexing indexing;
    private boolean indexed = true;
    private int written;
    private int history;

    HistoryTables(Postgres server, String name) throws SQLException {
        this.name = name;
        pool = JdbcConnectionPool.create(server.poolSource());
        Schema schema = new Schema(pool, Schema.Mode.CREATE, new TableNames(name, "outbox_"));
        sql = schema.context().on(server.dataSource().getConnection());
        store = new JdbcOutboxStore(pool, schema, Drain.SHARDS, true);
        store.open(Set.of("orders"));
        database = new OperationsDatabase(pool, schema);
        indexing = new DeferredIndexing(pool, schema);
        partition("now", start.plus(Duration.ofHours(23)), start.plus(Duration.ofDays(2)));
    }

    OutboxInspection inspection() {
        return database.inspectAs("benchmark");
    }

    OutboxOperations operations() {
        return database.as("benchmark");
    }

    UUID anyId() {
        return new UUID(((start.toEpochMilli() + random.nextInt(history)) << 16) | 0x7000, Long.MIN_VALUE);
    }

    AggregateKey anyAggregate() {
        return new AggregateKey("orders", "order", aggregateId(random.nextInt(history / EVENTS_PER_AGGREGATE)));
    }

    private static String aggregateId(int number) {
        return Long.toString(number * MULTIPLIER % (1L << 32));
    }

    void dropIndexes() throws SQLException {
        sql.execute("DROP INDEX outbox_published_lookup");
        indexed = false;
    }

    /** Reads the whole history for one id, with as many processes as PostgreSQL likes. */
    boolean scan() {
        try {
            sql.execute("SET enable_indexscan = off; SET enable_bitmapscan = off");
            return sql.exists("SELECT 1 FROM outbox_published WHERE id = ?", anyId());
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** How many rows lie in partitions that have no B-tree. */
    long openRows() throws SQLException {
        return sql.first(
                        row -> row.getLong(1),
                        "SELECT COUNT(*) FROM outbox_published WHERE tableoid NOT IN"
                                + " (SELECT indrelid FROM pg_index WHERE pg_get_indexdef(indexrelid) LIKE '%USING btree%')")
                .orElseThrow();
    }

    /**
     * Writes history at one event per millisecond, with each aggregate spread over all of it, and a small backlog. The last
     * partition stays open.
     */
    void fill(int rows) throws SQLException {
        history = rows;
        long width = rows / PARTITIONS;
        for (int i = 0; i < PARTITIONS; i++) {
            partition("p" + i, start.plusMillis(i * width), start.plusMillis((i + 1) * width));
        }
        sql.execute("INSERT INTO outbox_published (" + COLUMNS + ", published_at) SELECT e.*, e.at FROM ("
                + events(rows, rows / EVENTS_PER_AGGREGATE, 100) + ") e");
        for (int i = 0; i < PARTITIONS; i++) {
            indexing.runAt(start.plusMillis((PARTITIONS - 1) * width).plus(Duration.ofMinutes(2)));
        }
        sql.execute("VACUUM ANALYZE outbox_published");
        addPending(1_000, 1_000);
        sql.execute("CHECKPOINT");
    }

    /**
     * Adds what the two consumers billing and shipping leave of that history. Each has the keys of the newer half, so the inbox has
     * as many rows as the history. Every tenth aggregate also has a quarantined copy of its last event, with an audit entry.
     */
    void fillConsumers() throws SQLException {
        int aggregates = history / EVENTS_PER_AGGREGATE;
        store.open(Set.of("orders@billing", "orders@shipping"));
        sql.execute("TRUNCATE outbox_event");
        String last = "outbox_published e WHERE sequence = " + EVENTS_PER_AGGREGATE;
        for (String consumer : List.of("billing", "shipping")) {
            sql.update(
                    "INSERT INTO outbox_consumer (channel, consumer, idempotent, seen_at) VALUES ('orders', ?, TRUE, CURRENT_TIMESTAMP)",
                    consumer);
            sql.update(
                    "INSERT INTO outbox_inbox SELECT ?, CAST(id AS text), published_at FROM outbox_published"
                            + " WHERE position > ? ORDER BY position",
                    consumer,
                    history / 2);
            sql.update(
                    "INSERT INTO outbox_inbox_sequence SELECT ?, '/shop#orders', 'order', aggregateid, sequence, NULL,"
                            + " CURRENT_DATE FROM " + last,
                    consumer);
        }
        sql.execute("INSERT INTO outbox_quarantine (" + COLUMNS
                + ", headers, quarantined_at, attempts, error_kind, error)"
                + " SELECT 'orders@billing', shard, position + " + aggregates + ", gen_random_uuid(), aggregatetype,"
                + " aggregateid, type, 1, 1, content_type, payload, occurred_at, '{\"ce.id\":\"' || id || '\"}',"
                + " published_at, 5, 'Failure', 'No price' FROM " + last + " AND position % 10 = 0");
        sql.execute("DELETE FROM outbox_inbox WHERE consumer = 'billing' AND event_id IN"
                + " (SELECT CAST(headers AS json) ->> 'ce.id' FROM outbox_quarantine)");
        sql.execute(
                "INSERT INTO outbox_audit (id, at, actor, action, reason, channel, aggregatetype, aggregateid, event_id)"
                        + " SELECT id, quarantined_at, 'alice', 'repair', 'OPS-17', channel, aggregatetype, aggregateid, id"
                        + " FROM outbox_quarantine");
        sql.execute(
                "VACUUM ANALYZE outbox_event, outbox_inbox, outbox_inbox_sequence, outbox_quarantine, outbox_audit");
        sql.execute("CHECKPOINT");
    }

    /** The backends' CPU time per event, with the deferred indexing. */
    double drainMicros(int events, int aggregates) throws SQLException {
        sql.execute("TRUNCATE outbox_published");
        indexing.undo();
        addPending(events, aggregates);
        OutboxStore.Limits limits = new OutboxStore.Limits(500, 8 << 20, Duration.ofMinutes(1));
        long before = cpuNanos();
        int settled = 0;
        for (int shard = 0; shard < Drain.SHARDS; shard++) {
            for (boolean more = true; more; ) {
                Optional<OutboxStore.Claim> next = store.claim(new ShardId("orders", shard), limits);
                if (next.isEmpty()) {
                    break;
                }
                try (OutboxStore.Claim claim = next.get()) {
                    more = claim.more();
                    settled += claim.events().size();
                    claim.settle(OutboxStore.Outcome.published(claim.events()));
                }
            }
        }
        if (settled != events) {
            throw new IllegalStateException("Settled " + settled + " of " + events + " events.");
        }
        if (indexed) {
            indexing.finish();
        }
        return (cpuNanos() - before) / 1e3 / events;
    }

    private void addPending(int events, int aggregates) throws SQLException {
        sql.execute("TRUNCATE outbox_event");
        sql.execute("INSERT INTO outbox_event (" + COLUMNS + ") " + events(events, aggregates, 1_000));
        sql.execute("VACUUM ANALYZE outbox_event");
    }

    /** A query for the next events, with UUIDv7 ids that {@link #anyId} can compute. */
    private String events(int count, int aggregates, int bytes) {
        written += count;
        return String.format(
                Locale.ROOT,
                """
                SELECT 'orders', %2$s, i + 1,
                  CAST(lpad(to_hex(%3$d + i), 12, '0') || '70008000000000000000' AS uuid), 'order',
                  i %% %1$d * %4$d %% 4294967296, 'order.placed', 1, i / %1$d + 1, 'application/json',
                  decode(repeat('x', %5$d), 'escape'), to_timestamp((%3$d + i) / CAST(1000 AS float8)) AS at
                FROM generate_series(%6$d, %7$d) i""",
                aggregates,
                new BacklogShards(HistoryTables::aggregateId, aggregates).postgreSql("i"),
                start.toEpochMilli(),
                MULTIPLIER,
                bytes,
                written - count,
                written - 1);
    }

    private void partition(String suffix, Instant from, Instant to) throws SQLException {
        sql.execute("CREATE TABLE outbox_published_" + suffix + " PARTITION OF outbox_published FOR VALUES FROM ('"
                + from + "') TO ('" + to + "')");
    }

    private long cpuNanos() throws SQLException {
        return sql
                .list(row -> row.getLong(1), "SELECT pid FROM pg_stat_activity WHERE backend_type = 'client backend'")
                .stream()
                .mapToLong(pid -> ProcessHandle.of(pid)
                        .flatMap(process -> process.info().totalCpuDuration())
                        .orElseThrow(
                                () -> new IllegalStateException("Cannot read the CPU time of PostgreSQL's processes."))
                        .toNanos())
                .sum();
    }

    @Override
    public void close() throws SQLException {
        pool.dispose();
        sql.execute("DROP SCHEMA " + name + " CASCADE");
        sql.connection().close();
    }
}
