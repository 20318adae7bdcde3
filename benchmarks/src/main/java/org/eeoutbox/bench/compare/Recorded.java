package org.eeoutbox.bench.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.Set;

/**
 * The ratios of an earlier run, to which a new one is compared. Only ratios within one run: times and rates say more about
 * the machine.
 */
final class Recorded {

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

    private final Report before;

    Recorded(Report before) {
        this.before = before;
    }

    /**
     * A sentence for each ratio that has become worse by more than is tolerated; one if there is none to compare.
     *
     * @param all whether all contenders were to take part, so that no ratio may be missing from what was measured
     */
    List<String> complaints(Report report, boolean all) {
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
            double old = before.headline(key).getAsDouble();
            double kept = SMALLER_IS_BETTER.contains(key) ? old / now.getAsDouble() : now.getAsDouble() / old;
            if (kept < 1 - TOLERATED) {
                complaints.add(String.format(Locale.ROOT, "%s was %.2f and is %.2f", key, old, now.getAsDouble()));
            }
        }
        return compared > 0 || !complaints.isEmpty()
                ? complaints
                : List.of("No ratio is both measured and recorded; choose more tables or contenders");
    }
}
