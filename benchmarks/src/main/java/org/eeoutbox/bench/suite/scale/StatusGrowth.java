package org.eeoutbox.bench.suite.scale;

import java.sql.SQLException;
import java.util.List;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.operations.OutboxInspection;
import org.jspecify.annotations.NullMarked;

/** Times the status of 50 and of 500 channels. Each has two consumers, and 50 nodes run them all. */
@NullMarked
final class StatusGrowth {

    private static final int CHANNELS = 50;
    private static final int NODES = 50;

    /** Ten times the rows take ten times as long, and a quadratic step would take a hundred times as long. */
    private static final int MAX_RATIO = 20;

    private StatusGrowth() {}

    /** Prints the table, and returns a sentence if the time grows faster than the number of rows. */
    static List<String> measure(Postgres postgres, int rounds) throws Exception {
        PeriodicStatements.printHeader();
        try (ScaleTables usual = new ScaleTables(postgres, "usual");
                ScaleTables large = new ScaleTables(postgres, "large")) {
            String row = CHANNELS + " channels on " + NODES + " nodes | status";
            double ratio =
                    PeriodicStatements.compare(row, status(usual, CHANNELS), status(large, 10 * CHANNELS), rounds);
            return ratio > MAX_RATIO
                    ? List.of("At ten times the channels, the status takes over " + MAX_RATIO + " times as long.")
                    : List.of();
        }
    }

    private static Runnable status(ScaleTables tables, int channels) throws SQLException {
        fill(tables, channels);
        OutboxInspection inspection = new OperationsDatabase(tables.pool(), tables.schema()).inspectAs("bench");
        return () -> {
            long receiving = inspection.overview().channels().stream()
                    .filter(row -> row.reason().startsWith("Receiving on " + NODES + " nodes"))
                    .count();
            if (receiving != 2L * channels) {
                throw new IllegalStateException(
                        "The status shows " + receiving + " healthy consumers of " + channels + " channels.");
            }
        };
    }

    /** The reports are dated ahead, so that the nodes count as running throughout. */
    private static void fill(ScaleTables tables, int channels) throws SQLException {
        tables.execute("""
                INSERT INTO outbox_subscription (channel, consumer, is_local, parks, seen_at)
                SELECT 'channel-' || i, consumer, FALSE, TRUE, now()
                FROM generate_series(1, %d) i, unnest(ARRAY['billing', 'mailer']) consumer;

                INSERT INTO outbox_channel (channel, shards)
                SELECT DISTINCT unnest(ARRAY[channel, channel || '@' || consumer]), %d FROM outbox_subscription;

                INSERT INTO outbox_report (node, channel, consumer, node_name, started_at, seen_at, stopped, reception)
                SELECT md5(n::text)::uuid, channel, consumer, n || '@shop', now(), now() + interval '1 day', FALSE, 'receiving'
                FROM generate_series(1, %d) n, outbox_subscription;

                INSERT INTO outbox_node_consumer
                SELECT node, channel, consumer, '/shop', now(), channel, TRUE, TRUE, FALSE, 'Shop.on', 'order.placed/'
                FROM outbox_report;

                INSERT INTO outbox_report (node, channel, consumer, node_name, started_at, seen_at, stopped, destination)
                SELECT DISTINCT node, channel, '', node_name, started_at, seen_at, FALSE, 'kafka:' || channel FROM outbox_report;

                ANALYZE outbox_subscription, outbox_channel, outbox_report, outbox_node_consumer
                """.formatted(channels, Drain.SHARDS, NODES));
    }
}
