package org.eeoutbox.bench;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.eeoutbox.bench.kit.Payloads;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.relay.engine.Relay;
import org.eeoutbox.relay.engine.RelayConfig.Policy;
import org.h2.jdbcx.JdbcConnectionPool;

/**
 * What an application's transactions notice of a backlog that is being published, with and without a limit of the
 * channel's rate: each compared with their speed beside an idle relay, in turn.
 */
final class ThrottleBenchmark {

    private static final int BACKLOG = 400_000;
    private static final Duration TIME = Duration.ofSeconds(5);

    private final JdbcConnectionPool pool;
    private final Drain drain;
    private final Business business;

    private record Measure(Business.Pace pace, double eventsPerSecond) {}

    private ThrottleBenchmark(JdbcConnectionPool pool, Drain drain) throws SQLException {
        this.pool = pool;
        business = new Business(pool);
        this.drain = drain;
    }

    /** The number of rounds. */
    public static void main(String[] arguments) throws Exception {
        int rounds = Integer.parseInt(arguments[0]);
        try (Postgres postgres = Postgres.builder().fsync(true).start();
                KafkaBroker kafka = KafkaBroker.builder().fast().start();
                KafkaProducer<String, byte[]> producer = Drain.producer(kafka.bootstrapServers())) {
            JdbcConnectionPool pool = JdbcConnectionPool.create(postgres.poolSource());
            pool.setMaxConnections(Business.CONNECTIONS + 4);
            new Schema(pool, Schema.Mode.CREATE, TableNames.DEFAULT).dialect();
            new ThrottleBenchmark(pool, new Drain(pool, producer)).run(rounds);
            pool.dispose();
        }
    }

    private void run(int rounds) throws Exception {
        beside(BACKLOG, 0);
        System.out.println("| max-rate | events/s | transactions/s vs idle | p99 vs idle |");
        System.out.println("|---|---|---|---|");
        for (int rate : new int[] {0, 10_000, 4_000, 1_000}) {
            List<Double> events = new ArrayList<>();
            List<Double> speed = new ArrayList<>();
            List<Double> slow = new ArrayList<>();
            for (int round = 0; round < rounds; round++) {
                Measure alone = beside(0, 0);
                Measure together = beside(BACKLOG, rate);
                events.add(together.eventsPerSecond());
                speed.add(together.pace().perSecond() / alone.pace().perSecond());
                slow.add(together.pace().slowMillis() / alone.pace().slowMillis());
            }
            System.out.printf(
                    Locale.ROOT,
                    "| %s | %,.0f | %s | %s |%n",
                    rate == 0 ? "none" : String.format(Locale.ROOT, "%,d", rate),
                    Spread.median(events),
                    Spread.of(speed),
                    Spread.of(slow));
        }
    }

    /** The application's transactions beside a relay with a backlog, or one with nothing to do. */
    private Measure beside(int backlog, int rate) throws Exception {
        execute("TRUNCATE outbox_event, outbox_published");
        if (backlog > 0) {
            execute("INSERT INTO outbox_event (channel, shard, id, aggregatetype, aggregateid, type, schema_version,"
                    + " sequence, content_type, payload, occurred_at) SELECT 'orders', "
                    + new BacklogShards("a-", 1000).postgreSql("i")
                    + ", gen_random_uuid(), 'order', 'a-' || i % 1000, 'order.placed', 1, i / 1000 + 1,"
                    + " 'application/json', convert_to('" + Payloads.json("a", 1)
                    + "', 'UTF8'), now() FROM generate_series(0, "
                    + (backlog - 1) + ") i");
        }
        execute("VACUUM ANALYZE outbox_event");
        execute("CHECKPOINT");
        AtomicLong sent = new AtomicLong();
        Relay relay = drain.relay(
                new JdbcOutboxStore(
                        pool, new Schema(pool, Schema.Mode.VALIDATE, TableNames.DEFAULT), Drain.SHARDS, true),
                sent,
                Set.of("orders"),
                rate > 0 ? Map.of("orders", new Policy(false, rate, 100)) : Map.of());
        relay.start();
        relay.heartbeat();
        Business.Pace pace = business.run(TIME);
        double events = sent.get();
        relay.stop(Duration.ofSeconds(5));
        return new Measure(pace, events / TIME.toSeconds());
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
