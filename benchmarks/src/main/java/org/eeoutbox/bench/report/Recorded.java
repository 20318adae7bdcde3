package org.eeoutbox.bench.report;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.bench.harness.Progress;

/**
 * The ratios of an earlier run, to which a new one is compared. Only ratios within one run: times and rates say more about
 * the machine.
 */
public final class Recorded {

    /** How much of a ratio may be lost. */
    private static final double TOLERATED = 0.25;

    /** Also a ratio of a few milliseconds, which varies by itself. */
    private static final Set<String> TIMES = Set.of(
            "latency200_vs_gruelbox",
            "latency200_p50_ms",
            "latency200_p99_ms",
            "interference_p99",
            "idle_statements_per_s",
            "sustained_per_s",
            "overload_back_s");

    private static final Set<String> SMALLER_IS_BETTER =
            Set.of("claim_degradation", "drain_cpu_vs_hand", "deployment_ratio", "deployment_local_ratio");

    /** Noise rarely spoils a ratio three times in a row, and a regression does every time. */
    private static final int MAX_REPEATS = 2;

    private final Report before;

    /** The further measurements of each ratio that seemed worse at first. */
    private final Map<String, List<Double>> repeats = new HashMap<>();

    public Recorded(Report before) {
        this.before = before;
    }

    /** Call after each table. Measures it again while one of its ratios has been worse in every measurement. */
    public void recheck(Report report, Callable<Report> table) throws Exception {
        List<String> suspects = Report.HEADLINE.stream()
                .filter(key -> !repeats.containsKey(key) && isWorse(key, report))
                .toList();
        suspects.forEach(key -> repeats.put(key, new ArrayList<>()));
        for (int i = 0; i < MAX_REPEATS && !suspects.isEmpty(); i++) {
            Progress.say("Checking " + String.join(", ", suspects) + " again");
            Report again = table.call();
            for (String key : suspects) {
                again.headline(key).ifPresent(repeats.get(key)::add);
            }
            suspects = suspects.stream().filter(key -> isWorse(key, report)).toList();
        }
    }

    private boolean isWorse(String key, Report report) {
        if (TIMES.contains(key)
                || before.headline(key).isEmpty()
                || report.headline(key).isEmpty()) {
            return false;
        }
        double old = before.headline(key).getAsDouble();
        return measurements(key, report)
                .map(now -> SMALLER_IS_BETTER.contains(key) ? old / now : now / old)
                .allMatch(kept -> kept < 1 - TOLERATED);
    }

    private Stream<Double> measurements(String key, Report report) {
        return Stream.concat(report.headline(key).stream().boxed(), repeats.getOrDefault(key, List.of()).stream());
    }

    /**
     * A sentence for each ratio that has become worse by more than is tolerated; one if there is none to compare.
     *
     * @param all whether all contenders were to take part, so that no ratio may be missing from what was measured
     */
    public List<String> complaints(Report report, boolean all) {
        List<String> complaints = new ArrayList<>();
        int compared = 0;
        for (String key : Report.HEADLINE) {
            OptionalDouble now = report.headline(key);
            if (TIMES.contains(key) || before.headline(key).isEmpty()) {
                continue;
            }
            if (now.isEmpty()) {
                if (all && report.lacks(key)) {
                    complaints.add(key + " is recorded, but could not be measured");
                }
                continue;
            }
            compared++;
            if (isWorse(key, report)) {
                String figures = measurements(key, report).map(Recorded::words).collect(Collectors.joining(", then "));
                complaints.add(key + " was " + words(before.headline(key).getAsDouble()) + " and is " + figures);
            }
        }
        return compared > 0 || !complaints.isEmpty()
                ? complaints
                : List.of("No ratio is both measured and recorded; choose more tables or contenders");
    }

    private static String words(double ratio) {
        return String.format(Locale.ROOT, "%.2f", ratio);
    }
}
