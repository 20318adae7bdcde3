package org.eeoutbox.bench.suite.scale;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.eeoutbox.bench.contenders.HandWritten;
import org.eeoutbox.bench.harness.Rounds;
import org.eeoutbox.bench.harness.Spread;
import org.eeoutbox.bench.suite.scale.Drain.Measure;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.Postgres;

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

    private final ScaleTables tables;
    private final Drain drain;

    private interface Burden {
        /** Before each drain, counted from 0 on; what no relay takes away is laid once. */
        void lay(ScaleBenchmark tables, int number) throws SQLException;
    }

    /** The outbox tables in a schema of their own. */
    private ScaleBenchmark(Postgres postgres, String schema, KafkaProducer<String, byte[]> producer)
            throws SQLException {
        tables = new ScaleTables(postgres, schema);
        drain = new Drain(tables.pool(), producer);
        fillPool();
    }

    /**
     * The pool hands out its connections in turn. The more there are, the colder is each one's process in the database, by a
     * tenth of the throughput. So there must be as many without a burden that needs another one as with it.
     */
    private void fillPool() throws SQLException {
        List<Connection> all = new ArrayList<>();
        for (int i = 0; i < CONNECTIONS; i++) {
            all.add(tables.pool().getConnection());
        }
        for (Connection each : all) {
            each.close();
        }
    }

    /** Returns the exit code, which is 1 if a ratio is beyond its limit. */
    static int measure(List<String> selected, int rounds) throws Exception {
        List<String> complaints = new ArrayList<>();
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
                KafkaProducer<String, byte[]> producer = HandWritten.producer(kafka.bootstrapServers())) {
            for (String table : selected) {
                System.out.println();
                switch (table) {
                    case "statements" -> complaints.addAll(PeriodicStatements.measure(postgres, rounds));
                    case "status" -> complaints.addAll(StatusGrowth.measure(postgres, rounds));
                    case "scheduled" -> complaints.addAll(new ScheduledDrain(postgres, producer).measure());
                    case "isolation" -> isolation(postgres, producer, rounds);
                    default -> throw new IllegalArgumentException("No such table: " + table);
                }
            }
        }
        complaints.forEach(sentence -> System.err.println("bench: " + sentence));
        return complaints.isEmpty() ? 0 : 1;
    }

    private static void isolation(Postgres postgres, KafkaProducer<String, byte[]> producer, int rounds)
            throws Exception {
        try (ScaleBenchmark free = new ScaleBenchmark(postgres, "free", producer)) {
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
        AtomicInteger drains = new AtomicInteger();
        List<Rounds.Pair<Measure>> pairs = Rounds.paired(2 * (rounds + 1), free::drain, () -> {
            burden.lay(burdened, drains.getAndIncrement());
            return burdened.drain();
        });
        // A round has a pair in each order. The first round finds new tables, and does not count.
        for (int i = 2; i < pairs.size(); i += 2) {
            Measure plain = pairs.get(i).first().and(pairs.get(i + 1).first());
            Measure laden = pairs.get(i).second().and(pairs.get(i + 1).second());
            throughput.add(laden.eventsPerSecond() / plain.eventsPerSecond());
            claims.add(laden.claimMillis() / plain.claimMillis());
            without.add(plain.eventsPerSecond());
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
        tables.addPending("orders", EVENTS, AGGREGATES);
        tables.execute("TRUNCATE outbox_published");
        tables.execute("VACUUM ANALYZE outbox_event");
        tables.execute("CHECKPOINT");
        return drain.of(EVENTS, Set.of("orders", "dead"));
    }

    private void blockedAggregates(int number) throws SQLException {
        if (number == 0) {
            tables.addBlocked("orders", BLOCKED * ROWS_OF_BLOCKED, BLOCKED);
        }
    }

    private void deadChannel(int number) throws SQLException {
        if (number == 0) {
            tables.addPending("dead", DEAD_ROWS, AGGREGATES);
        }
    }

    private void poisonedEvent(int number) throws SQLException {
        tables.execute("INSERT INTO outbox_event (channel, shard, id, aggregatetype, aggregateid, type, schema_version,"
                + " sequence, content_type, payload, occurred_at) VALUES ('orders', 3, gen_random_uuid(), 'order',"
                + " 'poisoned-" + number + "', 'poison', 1, 1, 'text/plain', '\\x00', now())");
    }

    @Override
    public void close() throws SQLException {
        tables.close();
    }
}
