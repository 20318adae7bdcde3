package org.eeoutbox.bench.peers;

import io.debezium.embedded.Connect;
import io.debezium.engine.ChangeEvent;
import io.debezium.engine.DebeziumEngine;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import org.apache.kafka.connect.source.SourceRecord;
import org.eeoutbox.lab.OutboxScripts;
import org.eeoutbox.lab.Postgres;

/**
 * How fast the database's log is read, and nothing else: by the resource adapter and by Debezium's engine in turn, from
 * the same rows. The clock runs from the first event to the last, so that no start-up counts.
 */
public final class LogBenchmark {

    private static final int EVENTS = 200_000;
    private static final int FEW = 10;

    private final Postgres server;

    private LogBenchmark(Postgres server) {
        this.server = server;
    }

    /**
     * Runs until all is measured.
     *
     * @param args the number of rounds
     * @throws Exception if anything does not start
     */
    public static void main(String[] args) throws Exception {
        try (Postgres server = Postgres.builder()
                .config("wal_level", "logical")
                .config("max_wal_size", "8GB")
                .config("autovacuum", "off")
                .start()) {
            new LogBenchmark(server).run(Integer.parseInt(args[0]));
        }
        System.exit(0);
    }

    private void run(int rounds) throws Exception {
        for (String script : OutboxScripts.of("postgresql")) {
            execute(script);
        }
        Properties debezium = Debezium.settings(server.port(), "postgres", "outbox_event");
        // So that both slots are there before the first events that are measured.
        readByAdapter(new Count(FEW, () -> write(FEW)));
        readByDebezium(debezium, new Count(FEW, () -> write(FEW)));
        List<Double> ratios = new ArrayList<>();
        List<Double> ours = new ArrayList<>();
        for (int round = 0; round <= rounds; round++) {
            write(EVENTS);
            double adapter = readByAdapter(new Count(EVENTS, () -> {}));
            double engine = readByDebezium(debezium, new Count(EVENTS, () -> {}));
            System.out.printf(
                    Locale.ROOT,
                    "%s: adapter %,.0f events/s, Debezium's engine %,.0f, ratio %.1f%n",
                    round == 0 ? "warm-up" : "round " + round,
                    adapter,
                    engine,
                    adapter / engine);
            if (round > 0) {
                ratios.add(adapter / engine);
                ours.add(adapter);
            }
        }
        System.out.printf(
                Locale.ROOT,
                "log: adapter=%.0f ratio-to-debezium=%.1f (medians of %d rounds, %d events of 1 KB)%n",
                median(ours),
                median(ratios),
                rounds,
                EVENTS);
    }

    private static double median(List<Double> values) {
        return values.stream()
                .mapToDouble(each -> each)
                .sorted()
                .skip((values.size() - 1) / 2)
                .limit(2 - values.size() % 2)
                .average()
                .orElseThrow();
    }

    /** Ten events in each transaction. */
    private void write(int events) throws SQLException {
        execute("TRUNCATE outbox_event");
        execute("DO $$ BEGIN FOR t IN 1.." + events / 10 + " LOOP"
                + " INSERT INTO outbox_event (channel, shard, id, aggregatetype, aggregateid, type, schema_version,"
                + " sequence, content_type, payload, occurred_at) SELECT 'orders', t % 8, gen_random_uuid(), 'order',"
                + " 'order-' || t % 1000, 'order.placed', 1, t, 'application/json', decode(repeat(md5(i::text || t), 64),"
                + " 'hex'), now() FROM generate_series(1, 10) i; COMMIT; END LOOP; END $$");
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = server.dataSource().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private double readByAdapter(Count count) throws Exception {
        AdapterInProcess adapter = new AdapterInProcess(server, count);
        try {
            return count.rate();
        } finally {
            adapter.close();
        }
    }

    private static double readByDebezium(Properties settings, Count count) throws Exception {
        DebeziumEngine<ChangeEvent<SourceRecord, SourceRecord>> engine = DebeziumEngine.create(Connect.class)
                .using(settings)
                .using(new DebeziumEngine.ConnectorCallback() {
                    @Override
                    public void pollingStarted() {
                        count.started();
                    }
                })
                .notifying((records, committer) -> {
                    count.add((int) records.stream()
                            .filter(record -> record.value().value() != null)
                            .count());
                    for (ChangeEvent<SourceRecord, SourceRecord> each : records) {
                        committer.markProcessed(each);
                    }
                    committer.markBatchFinished();
                })
                .build();
        Thread runner = new Thread(engine, "debezium");
        runner.start();
        try {
            return count.rate();
        } finally {
            engine.close();
            runner.join();
        }
    }
}
