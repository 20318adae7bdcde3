package org.eeoutbox.bench.compare;

import static org.eeoutbox.bench.compare.Variant.BATCHED;
import static org.eeoutbox.bench.compare.Variant.FAILING;
import static org.eeoutbox.bench.compare.Variant.FAILING_BATCHED;
import static org.eeoutbox.bench.compare.Variant.KAFKA;
import static org.eeoutbox.bench.compare.Variant.KAFKA_BATCHED;
import static org.eeoutbox.bench.compare.Variant.LOCAL;
import static org.eeoutbox.bench.compare.Variant.MODULITH;
import static org.eeoutbox.bench.compare.Variant.QUARANTINING;

import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.eeoutbox.bench.Spread;
import org.jspecify.annotations.NullMarked;

/**
 * A ratio of two consumers that {@code bin/bench consumers} prints beside the value that it should reach.
 *
 * @param label its row
 * @param subject the numerator
 * @param baseline the denominator
 * @param bound the least ratio of throughput, or the greatest of latency
 * @param tables the names that select it, if {@code --tables} has all of them
 */
@NullMarked
record Target(String label, Variant subject, Variant baseline, double bound, List<String> tables) {

    /** The name in {@code --tables} that selects every target. */
    static final String EVERY = "targets";

    private static final String LATENCY = "latency";

    private static final List<Target> ALL = List.of(
            new Target("local delivery / Spring Modulith", LOCAL, MODULITH, 2.1, List.of("local")),
            new Target("the same with `batch-size=50`", BATCHED, MODULITH, 6, List.of("local", "batches")),
            new Target("`batch-size=50` / 1, local", BATCHED, LOCAL, 3, List.of("batches")),
            new Target("`batch-size=50` / 1, from Kafka", KAFKA_BATCHED, KAFKA, 3, List.of("kafka-batches")),
            new Target("`on-failure=park` / default", QUARANTINING, LOCAL, 0.95, List.of("quarantine")),
            new Target("`batch-size=50` / 1, with 1% failing", FAILING_BATCHED, FAILING, 1, List.of("failures")),
            new Target("p50 from commit to effect, `batch-size=50` / 1", BATCHED, LOCAL, 1.1, List.of(LATENCY)));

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

    /** A line of a Markdown table. The median of the rounds' ratios decides whether the target is met. */
    String markdown(List<Double> ratios) {
        double median = Spread.median(ratios);
        boolean met = isLatency() ? median <= bound : median >= bound;
        return String.format(
                Locale.ROOT,
                "| %s | %.2f (%.2f–%.2f) | %s %s | %s |",
                label,
                median,
                Collections.min(ratios),
                Collections.max(ratios),
                isLatency() ? "at most" : "at least",
                BigDecimal.valueOf(bound).stripTrailingZeros().toPlainString(),
                met ? "met" : "missed");
    }
}
