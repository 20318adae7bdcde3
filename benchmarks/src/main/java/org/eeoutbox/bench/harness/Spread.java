package org.eeoutbox.bench.harness;

import java.util.List;
import java.util.Locale;

/** Says what several rounds gave. */
public final class Spread {

    private Spread() {}

    /**
     * The middle one, or the mean of the two in the middle.
     *
     * @param values one or more, in any order
     * @return their median
     */
    public static double median(List<Double> values) {
        return values.stream()
                .mapToDouble(Double::doubleValue)
                .sorted()
                .skip((values.size() - 1) / 2)
                .limit(2 - values.size() % 2)
                .average()
                .orElseThrow();
    }

    /** The median, and the least and the greatest. */
    public static String of(List<Double> values) {
        double[] sorted =
                values.stream().mapToDouble(Double::doubleValue).sorted().toArray();
        return String.format(Locale.ROOT, "%.2f (%.2f to %.2f)", median(values), sorted[0], sorted[sorted.length - 1]);
    }
}
