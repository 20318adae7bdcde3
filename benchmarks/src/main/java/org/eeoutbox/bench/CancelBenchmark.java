package org.eeoutbox.bench;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import javax.sql.DataSource;
import org.eeoutbox.jpa.capture.ScheduledRows;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.provider.TransactionSql;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.jpa.store.state.ScheduledEvents;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.spi.OutboxStore;
import org.h2.jdbcx.JdbcConnectionPool;
import org.jspecify.annotations.NullMarked;

/**
 * Times a cancellation, and a relay's poll, among few and among many scheduled events on PostgreSQL. Commits do not wait for
 * the disk, which would hide a difference.
 */
@NullMarked
final class CancelBenchmark {

    private static final int FEW = 10_000;
    private static final int MANY = 1_000_000;
    private static final int CANCELLATIONS = 2_000;
    private static final int POLLS = 300;
    private static final double LIMIT = 2;
    private static final String CHANNEL = "deadlines";
    private static final String TYPE = "payment.overdue";

    /** Takes the aggregate ids from a query {@code ids (id)}, and spreads the due times over a day. */
    private static final String SCHEDULE = "INSERT INTO outbox_waiting (channel, shard, id, aggregatetype, aggregateid,"
            + " type, schema_version, content_type, payload, occurred_at, reason, available_at) SELECT '" + CHANNEL
            + "', " + ScheduledEvents.SHARD + ", gen_random_uuid(), 'order', id, '" + TYPE + "', 1, 'application/json',"
            + " CAST(repeat('x', 100) AS bytea), now(), '" + Waiting.SCHEDULED + "',"
            + " now() + (1 + random()) * INTERVAL '1 day' FROM ids";

    private final DataSource pool;
    private final Schema schema;
    private final OutboxStore store;
    private final int events;
    private final Random random = new Random(1);
    private final List<Double> cancelMicros = new ArrayList<>();
    private final List<Double> pollMicros = new ArrayList<>();

    private CancelBenchmark(DataSource pool, int events) throws SQLException {
        this.pool = pool;
        this.events = events;
        this.schema = new Schema(pool, Schema.Mode.CREATE, new TableNames("events_" + events, "outbox_"));
        this.store = new JdbcOutboxStore(pool, schema, 8, true);
        store.open(Set.of(CHANNEL));
        try (Connection connection = pool.getConnection()) {
            Sql sql = schema.context().on(connection);
            sql.update("WITH ids AS (SELECT 'order-' || n AS id FROM generate_series(1, ?) n) " + SCHEDULE, events);
            sql.execute("VACUUM ANALYZE outbox_waiting");
            sql.execute("CHECKPOINT");
        }
    }

    /** Takes the number of rounds. Exits with 1 if a cancellation among many takes more than twice as long. */
    public static void main(String[] arguments) throws SQLException {
        int rounds = Integer.parseInt(arguments[0]);
        double ratio;
        try (Postgres server = Postgres.builder().fsync(false).start()) {
            JdbcConnectionPool pool = JdbcConnectionPool.create(server.poolSource());
            ratio = compare(new CancelBenchmark(pool, FEW), new CancelBenchmark(pool, MANY), rounds);
            pool.dispose();
        }
        System.exit(ratio <= LIMIT ? 0 : 1);
    }

    private static double compare(CancelBenchmark few, CancelBenchmark many, int rounds) throws SQLException {
        for (int round = -1; round < rounds; round++) {
            for (CancelBenchmark side : round % 2 == 0 ? List.of(few, many) : List.of(many, few)) {
                double cancel = side.cancel();
                double poll = side.poll();
                if (round >= 0) {
                    side.cancelMicros.add(cancel);
                    side.pollMicros.add(poll);
                }
            }
        }
        System.out.printf(
                Locale.ROOT, "| p50, microseconds | %,d events | %,d events | ratio |%n|---|---|---|---|%n", FEW, MANY);
        double ratio = row("cancel and commit", few.cancelMicros, many.cancelMicros);
        row("relay's poll", few.pollMicros, many.pollMicros);
        return ratio;
    }

    private static double row(String name, List<Double> few, List<Double> many) {
        List<Double> ratios = new ArrayList<>();
        for (int round = 0; round < few.size(); round++) {
            ratios.add(many.get(round) / few.get(round));
        }
        System.out.printf(
                Locale.ROOT,
                "| %s | %.0f | %.0f | %s |%n",
                name,
                Spread.median(few),
                Spread.median(many),
                Spread.of(ratios));
        return Spread.median(ratios);
    }

    /** Each event is scheduled again outside the measurement, so that their number stays the same. */
    private double cancel() throws SQLException {
        List<Double> micros = new ArrayList<>();
        try (Connection connection = pool.getConnection()) {
            connection.setAutoCommit(false);
            for (int i = 0; i < CANCELLATIONS; i++) {
                String id = "order-" + (1 + random.nextInt(events));
                long start = System.nanoTime();
                int cancelled = new ScheduledRows(new TransactionSql.ByConnection(connection), schema)
                        .delete(new AggregateKey(CHANNEL, "order", id), TYPE);
                connection.commit();
                micros.add((System.nanoTime() - start) / 1e3);
                if (cancelled != 1) {
                    throw new IllegalStateException(cancelled + " events of " + id + " were cancelled, not one.");
                }
                schema.context().on(connection).update("WITH ids AS (SELECT CAST(? AS text) AS id) " + SCHEDULE, id);
                connection.commit();
            }
        }
        return Spread.median(micros);
    }

    private double poll() {
        List<Double> micros = new ArrayList<>();
        for (int i = 0; i < POLLS; i++) {
            long start = System.nanoTime();
            if (!store.pending(Set.of(CHANNEL)).isEmpty()) {
                throw new IllegalStateException("An event was released before its time.");
            }
            micros.add((System.nanoTime() - start) / 1e3);
        }
        return Spread.median(micros);
    }
}
