package org.eeoutbox.bench;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.eeoutbox.bench.Drain.Measure;
import org.eeoutbox.bench.kit.Payloads;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.Postgres;
import org.h2.jdbcx.JdbcConnectionPool;
import org.postgresql.ds.PGConnectionPoolDataSource;

/**
 * What stands beside the healthy events must not slow them down: blocked aggregates, a dead channel, a poisoned event.
 * Each burden is laid into tables of its own, and events are drained from these and from others in turn, on PostgreSQL
 * (fsync and synchronous_commit on) and Kafka (acks=all), with the relay's engine and without a server around it.
 */
final class ScaleBenchmark implements AutoCloseable {

    private static final int EVENTS = 300_000;
    private static final int AGGREGATES = 1_000;
    private static final int BLOCKED = 10_000;
    private static final int ROWS_OF_BLOCKED = 40;
    private static final int DEAD_ROWS = 1_000_000;

    /** More than the relay needs at a time. */
    private static final int CONNECTIONS = 4;

    /** Until the JVM has compiled all that is measured. */
    private static final int WARM_UP = 6;

    private final JdbcConnectionPool pool;
    private final Drain drain;

    private interface Burden {
        /** Before each drain, counted from 0 on; what no relay takes away is laid once. */
        void lay(ScaleBenchmark tables, int number) throws SQLException;
    }

    /** The outbox tables in a schema of their own. */
    private ScaleBenchmark(Postgres postgres, String schema, KafkaProducer<String, byte[]> producer)
            throws SQLException {
        PGConnectionPoolDataSource source = postgres.poolSource();
        source.setCurrentSchema(schema);
        pool = JdbcConnectionPool.create(source);
        drain = new Drain(pool, producer);
        execute("DROP SCHEMA IF EXISTS " + schema + " CASCADE");
        execute("CREATE SCHEMA " + schema);
        new Schema(pool, Schema.Mode.CREATE, TableNames.DEFAULT).dialect();
        fillPool();
    }

    /**
     * The pool hands out its connections in turn. The more there are, the colder is each one's process in the database, by a
     * tenth of the throughput. So there must be as many without a burden that needs another one as with it.
     */
    private void fillPool() throws SQLException {
        List<Connection> all = new ArrayList<>();
        for (int i = 0; i < CONNECTIONS; i++) {
            all.add(pool.getConnection());
        }
        for (Connection each : all) {
            each.close();
        }
    }

    public static void main(String[] arguments) throws Exception {
        int rounds = Integer.parseInt(arguments[0]);
        try (Postgres postgres = Postgres.builder()
                        .fsync(true)
                        // What stands beside the healthy events must not push them out of a cache made for less.
                        .config("shared_buffers", "4GB")
                        .config("checkpoint_timeout", "1h")
                        .config("max_wal_size", "8GB")
                        // Each drain begins with a vacuum; another one would meet only one of the two.
                        .config("autovacuum", "off")
                        .start();
                KafkaBroker kafka = KafkaBroker.builder().fast().start();
                KafkaProducer<String, byte[]> producer = Drain.producer(kafka.bootstrapServers());
                ScaleBenchmark free = new ScaleBenchmark(postgres, "free", producer)) {
            for (int i = 0; i < WARM_UP; i++) {
                free.drain();
            }
            System.out.println("| condition | throughput ratio | claim time ratio | baseline events/s |");
            System.out.println("|---|---|---|---|");
            Map<String, Burden> burdens = new LinkedHashMap<>();
            burdens.put("10,000 blocked aggregates of 40 events", ScaleBenchmark::blockedAggregates);
            burdens.put("an unavailable channel with 1,000,000 events", ScaleBenchmark::deadChannel);
            burdens.put("one poison event", ScaleBenchmark::poisonedEvent);
            for (Map.Entry<String, Burden> burden : burdens.entrySet()) {
                try (ScaleBenchmark burdened = new ScaleBenchmark(postgres, "burdened", producer)) {
                    compare(burden.getKey(), burden.getValue(), burdened, free, rounds);
                }
            }
        }
    }

    private static void compare(String name, Burden burden, ScaleBenchmark burdened, ScaleBenchmark free, int rounds)
            throws Exception {
        List<Double> throughput = new ArrayList<>();
        List<Double> claims = new ArrayList<>();
        List<Double> without = new ArrayList<>();
        for (int round = 0; round <= rounds; round++) {
            // A machine that gets faster or slower meanwhile must not favour one of them.
            Measure plain = free.drain();
            burden.lay(burdened, 2 * round);
            Measure laden = burdened.drain();
            burden.lay(burdened, 2 * round + 1);
            laden = laden.and(burdened.drain());
            plain = plain.and(free.drain());
            // The first round finds new tables.
            if (round > 0) {
                throughput.add(laden.eventsPerSecond() / plain.eventsPerSecond());
                claims.add(laden.claimMillis() / plain.claimMillis());
                without.add(plain.eventsPerSecond());
            }
        }
        System.out.printf(
                Locale.ROOT,
                "| %s | %s | %s | %,.0f |%n",
                name,
                Spread.of(throughput),
                Spread.of(claims),
                Spread.median(without));
    }

    private Measure drain() throws Exception {
        execute(insert("outbox_event", "orders", EVENTS, AGGREGATES, ""));
        execute("TRUNCATE outbox_published");
        execute("VACUUM ANALYZE outbox_event");
        execute("CHECKPOINT");
        return drain.of(EVENTS, Set.of("orders", "dead"));
    }

    private void blockedAggregates(int number) throws SQLException {
        if (number > 0) {
            return;
        }
        execute("INSERT INTO outbox_blocked (channel, aggregatetype, aggregateid, shard, event_id, sequence,"
                + " previous_sequence, held, since) SELECT 'orders', 'order', 'blocked-' || i, i % " + Drain.SHARDS
                + ", gen_random_uuid(), 1, 0, TRUE, now() FROM generate_series(1, " + BLOCKED + ") i");
        execute(insert("outbox_waiting", "orders", BLOCKED * ROWS_OF_BLOCKED, BLOCKED, "blocked"));
        execute("UPDATE outbox_shard SET blocked = blocked + 1");
        execute("VACUUM ANALYZE outbox_blocked, outbox_waiting");
    }

    private void deadChannel(int number) throws SQLException {
        if (number == 0) {
            execute(insert("outbox_event", "dead", DEAD_ROWS, AGGREGATES, ""));
        }
    }

    private void poisonedEvent(int number) throws SQLException {
        execute("INSERT INTO outbox_event (channel, shard, id, aggregatetype, aggregateid, type, schema_version,"
                + " sequence, content_type, payload, occurred_at) VALUES ('orders', 3, gen_random_uuid(), 'order',"
                + " 'poisoned-" + number + "', 'poison', 1, 1, 'text/plain', '\\x00', now())");
    }

    private static String insert(String table, String channel, int rows, int aggregates, String reason) {
        boolean waiting = !reason.isEmpty();
        return "INSERT INTO " + table + " (channel, shard, id, aggregatetype, aggregateid, type, schema_version,"
                + " sequence, content_type, payload, occurred_at" + (waiting ? ", reason" : "") + ") SELECT '" + channel
                + "', (i % " + aggregates + ") % " + Drain.SHARDS + ", gen_random_uuid(), 'order', '"
                + (waiting ? "blocked-" : "a-") + "' || i % " + aggregates + ", 'order.placed', 1, i / " + aggregates
                + " + 1, 'application/json', convert_to('" + Payloads.json("a", 1) + "', 'UTF8'), now()"
                + (waiting ? ", '" + reason + "'" : "") + " FROM generate_series(0, " + (rows - 1) + ") i";
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Override
    public void close() {
        pool.dispose();
    }
}
