package org.eeoutbox.bench.suite.consumers;

import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.eeoutbox.bench.contenders.PayaraOutbox;
import org.eeoutbox.bench.harness.Table;
import org.jspecify.annotations.NullMarked;

/**
 * The time from an event's commit until its consumer commits, at a low rate. The application writes to the compared
 * channels in turn, so they share whatever disturbs the machine.
 */
@NullMarked
record EffectLatency(PayaraOutbox server, Effects effects) {

    /** Events per second on each channel. */
    static final int RATE = 50;

    static final String P50 = "p50, ms";

    private static final int ROUND_SECONDS = 10;

    /** Adds the percentiles of each round to the table, after one round that warms up. */
    void measure(Table table, List<Variant> variants, int rounds) throws SQLException, InterruptedException {
        server.go();
        effects.stampAtCommit(true);
        round(new Table("Warm-up", "consumer"), variants);
        for (int round = 0; round < rounds; round++) {
            round(table, variants);
        }
        effects.stampAtCommit(false);
    }

    private void round(Table table, List<Variant> variants) throws SQLException, InterruptedException {
        int rate = RATE * variants.size();
        int events = rate * ROUND_SECONDS;
        effects.clear();
        String channels = variants.stream().map(Variant::channel).collect(Collectors.joining(","));
        long[] committed = server.get("write?channels=" + channels + "&events=" + events + "&rate=" + rate)
                .lines()
                .mapToLong(Long::parseLong)
                .toArray();
        effects.await(events);
        effects.awaitNone(LocalFeed.UNSETTLED);
        effects.verify(events, true);
        List<Long> applied = effects.microsByChange();
        for (int i = 0; i < variants.size(); i++) {
            double[] millis = IntStream.iterate(i, number -> number < events, number -> number + variants.size())
                    .mapToDouble(number -> (applied.get(number) - committed[number]) / 1_000.0)
                    .sorted()
                    .toArray();
            table.add(variants.get(i).row(), P50, millis[millis.length / 2]);
            table.add(variants.get(i).row(), "p99, ms", millis[millis.length * 99 / 100]);
        }
    }
}
