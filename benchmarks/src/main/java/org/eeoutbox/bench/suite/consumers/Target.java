package org.eeoutbox.bench.suite.consumers;

import static org.eeoutbox.bench.suite.consumers.Variant.BASELINE;
import static org.eeoutbox.bench.suite.consumers.Variant.BATCHED;
import static org.eeoutbox.bench.suite.consumers.Variant.FAILING;
import static org.eeoutbox.bench.suite.consumers.Variant.FAILING_BATCHED;
import static org.eeoutbox.bench.suite.consumers.Variant.KAFKA;
import static org.eeoutbox.bench.suite.consumers.Variant.KAFKA_BATCHED;
import static org.eeoutbox.bench.suite.consumers.Variant.KAFKA_DEFAULTS;
import static org.eeoutbox.bench.suite.consumers.Variant.KAFKA_LIKE_LOCAL;
import static org.eeoutbox.bench.suite.consumers.Variant.LOCAL;
import static org.eeoutbox.bench.suite.consumers.Variant.LOCAL_DEFAULTS;
import static org.eeoutbox.bench.suite.consumers.Variant.MODULITH;
import static org.eeoutbox.bench.suite.consumers.Variant.NAMASTACK;
import static org.eeoutbox.bench.suite.consumers.Variant.NAMASTACK_WITH_INBOX;
import static org.eeoutbox.bench.suite.consumers.Variant.RETRYING;
import static org.eeoutbox.bench.suite.consumers.Variant.WITHOUT_INBOX;

import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.eeoutbox.bench.harness.Processors;
import org.eeoutbox.bench.harness.Spread;
import org.eeoutbox.bench.harness.Table;
import org.eeoutbox.bench.suite.drain.Drain;
import org.jspecify.annotations.NullMarked;

/**
 * A ratio of two consumers that {@code bin/bench consumers} prints beside the value that it should reach.
 *
 * @param label its row
 * @param subject the numerator
 * @param baseline the denominator
 * @param bound the least ratio of throughput, or the greatest of latency or CPU time
 * @param tables the names that select it, if {@code --tables} has all of them
 */
@NullMarked
record Target(String label, Variant subject, Variant baseline, double bound, List<String> tables) {

    /** The name in {@code --tables} that selects every target of the warm server, apart from a baseline's. */
    static final String EVERY = "targets";

    static final String DEFAULTS = "defaults";

    /** The start of a Markdown table of ratios. */
    static final String HEADING = "| ratio | measured | target | result |\n|---|---|---|---|";

    /** Measured by {@link FirstMinute}. */
    static final Target FIRST_MINUTE = new Target(
            "local delivery / Spring Modulith, in the first minute", LOCAL, MODULITH, 2.2, List.of(FirstMinute.TABLE));

    /** Selected by {@code --baseline}. */
    static final Target CPU =
            new Target("the server's CPU per local event / the baseline's", LOCAL, BASELINE, 0.9, List.of("local"));

    private static final String LATENCY = "latency";

    private static final List<Target> ALL = List.of(
            onDefaults("local delivery / Spring Modulith", LOCAL_DEFAULTS, MODULITH, 2),
            onDefaults("from Kafka / local", KAFKA_DEFAULTS, LOCAL_DEFAULTS, 0.8),
            new Target("local delivery / Spring Modulith", LOCAL, MODULITH, 3, List.of("local")),
            new Target("from Kafka / local", KAFKA_LIKE_LOCAL, LOCAL, 0.8, List.of(DEFAULTS, "local")),
            new Target("`batch-size=50` / Spring Modulith", BATCHED, MODULITH, 8, List.of("local", "batches")),
            namastack("an inbox on both sides", LOCAL, NAMASTACK_WITH_INBOX),
            namastack("an inbox on neither side", WITHOUT_INBOX, NAMASTACK),
            namastack("an inbox in EE Outbox only", LOCAL, NAMASTACK),
            namastack("an inbox on both sides, EE Outbox on the defaults", LOCAL_DEFAULTS, NAMASTACK_WITH_INBOX),
            new Target("`batch-size=50` / 1, local", BATCHED, LOCAL, 3, List.of("batches")),
            new Target("`batch-size=50` / 1, from Kafka", KAFKA_BATCHED, KAFKA, 3, List.of("kafka-batches")),
            new Target("`on-failure=park` / `retry`", LOCAL, RETRYING, 0.95, List.of("quarantine")),
            new Target("`batch-size=50` / 1, with 1% failing", FAILING_BATCHED, FAILING, 1, List.of("failures")),
            new Target("p50 from commit to effect, `batch-size=50` / 1", BATCHED, LOCAL, 1.1, List.of(LATENCY)));

    private static Target onDefaults(String ratio, Variant subject, Variant baseline, double bound) {
        return new Target("on the defaults, " + ratio, subject, baseline, bound, List.of(DEFAULTS));
    }

    private static Target namastack(String work, Variant own, Variant peer) {
        return new Target("local delivery / namastack-outbox, " + work, own, peer, 1, List.of(Consumers.NAMASTACK));
    }

    static List<Target> selectedBy(List<String> tables) {
        return ALL.stream()
                .filter(target -> tables.contains(EVERY) || tables.containsAll(target.tables))
                .toList();
    }

    /** The variants that these targets compare, in the order of measurement. */
    static List<Variant> variants(List<Target> targets) {
        return targets.stream()
                .flatMap(target -> Stream.of(target.subject, target.baseline))
                .distinct()
                .sorted()
                .toList();
    }

    boolean isLatency() {
        return tables.contains(LATENCY);
    }

    /** The column whose figures it compares. */
    String column() {
        if (equals(CPU)) {
            return Processors.RELAY;
        }
        return isLatency() ? EffectLatency.P50 : Drain.RATE;
    }

    /** Its line of a Markdown table, from the rounds of both its variants. */
    String markdown(Table table) {
        return markdown(table.ratios(subject.row(), baseline.row(), List.of(column())));
    }

    /** A line of a Markdown table. The median of the rounds' ratios decides whether the target is met. */
    String markdown(List<Double> ratios) {
        double median = Spread.median(ratios);
        boolean atLeast = column().equals(Drain.RATE);
        boolean met = atLeast ? median >= bound : median <= bound;
        return String.format(
                Locale.ROOT,
                "| %s | %.2f (%.2f–%.2f) | %s %s | %s |",
                label,
                median,
                Collections.min(ratios),
                Collections.max(ratios),
                atLeast ? "at least" : "at most",
                BigDecimal.valueOf(bound).stripTrailingZeros().toPlainString(),
                met ? "met" : "missed");
    }
}
