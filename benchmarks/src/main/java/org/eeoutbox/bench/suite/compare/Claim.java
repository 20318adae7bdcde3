package org.eeoutbox.bench.suite.compare;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.eeoutbox.bench.contenders.PayaraOutbox;
import org.eeoutbox.bench.contenders.Statistics;
import org.eeoutbox.bench.contenders.Topic;
import org.eeoutbox.bench.contenders.Traffic;
import org.eeoutbox.bench.contenders.Work;
import org.eeoutbox.bench.harness.Table;

/** What it costs to look for events that may leave: in fresh tables, and the more have left. */
final class Claim {

    static final String FRESH = "fresh tables";
    static final String MEAN = "mean, ms";

    private static final int PER_SECOND = 200;
    private static final int WARM_UP_SECONDS = 2;
    private static final int HISTORY_SECONDS = 8;
    private static final int FRESH_SECONDS = 20;
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final PayaraOutbox outbox;
    private final Topic topic;
    private final Statistics statistics;

    Claim(PayaraOutbox outbox, Topic topic) throws SQLException {
        this.outbox = outbox;
        this.topic = topic;
        statistics = outbox.database().statistics();
    }

    /** Returns the name of the last row that it adds. */
    String measure(Table table, Plan plan) throws SQLException {
        int seconds = plan.looking();
        outbox.lay(new Work(0, 1));
        outbox.go();
        measure(table, FRESH, Math.min(seconds, FRESH_SECONDS));
        String burdened = String.format(
                "%,d rows of history, and an old snapshot under which %,d events have left",
                plan.history(), plan.settled());
        outbox.clear();
        int laid = 0;
        for (int rows : plan.histories()) {
            layHistory(laid, rows);
            laid = rows;
            outbox.database().settle();
            outbox.go();
            run(HISTORY_SECONDS);
            table.add(String.format("%,d rows of history", rows), MEAN, statistics.meanReadMillis());
            outbox.pause();
        }
        layHistory(laid, plan.history());
        try (Connection reader = outbox.database().connect()) {
            reader.setAutoCommit(false);
            reader.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            try (Statement statement = reader.createStatement()) {
                statement.execute("SELECT COUNT(*) FROM outbox_shard");
            }
            outbox.add(new Work(plan.settled(), 1_000));
            outbox.database().settle();
            topic.begin();
            outbox.go();
            topic.recordsPerSecond(plan.settled(), PATIENCE);
            measure(table, burdened, seconds);
        }
        outbox.cleanUp();
        return burdened;
    }

    private void layHistory(int from, int to) throws SQLException {
        outbox.database()
                .execute("INSERT INTO outbox_published (channel, shard, position, id, aggregatetype, aggregateid, type,"
                        + " schema_version, sequence, content_type, payload, occurred_at, published_at)"
                        + " SELECT 'outbox', i % 8, i, CAST(lpad(to_hex(i), 32, '0') AS uuid), 'order', 'a', 'order.placed', 1, i,"
                        + " 'application/json', convert_to(repeat('x', 100), 'UTF8'), now(), now()"
                        + " FROM generate_series(" + (from + 1) + ", " + to + ") i");
    }

    private void run(int seconds) throws SQLException {
        outbox.write(0, new Traffic.Phase(PER_SECOND, WARM_UP_SECONDS, 1));
        statistics.reset();
        outbox.write(0, new Traffic.Phase(PER_SECOND, seconds, 1));
    }

    private void measure(Table table, String row, int seconds) throws SQLException {
        run(seconds);
        table.add(row, MEAN, statistics.meanReadMillis());
        table.add(row, "longest, ms", statistics.longestReadMillis());
    }
}
