package org.eeoutbox.bench.contenders;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * When events had committed and when they arrived, in microseconds since 1970, in the order of their numbers.
 *
 * @param committed as their writers knew it
 * @param arrived as a consumer knew it
 */
public record Journeys(long[] committed, long[] arrived) {

    private static final double MICROS_PER_SECOND = 1e6;

    /** Milliseconds from commit to arrival of some events, sorted. */
    public double[] millis(int from, int to) {
        // An event may arrive before its writer knows that it has committed.
        return IntStream.range(from, to)
                .mapToDouble(i -> Math.max(0, arrived[i] - committed[i]) / 1_000.0)
                .sorted()
                .toArray();
    }

    /** All but one in a hundred took no longer. */
    public double p99(int from, int to) {
        double[] millis = millis(from, to);
        return millis[millis.length * 99 / 100];
    }

    /** How fast some events were written. */
    public double commitsPerSecond(int from, int to) {
        return (to - from) / seconds(from, to);
    }

    /** How many events arrived each second while these were written, whichever they were. */
    public double arrivalsPerSecond(int from, int to) {
        long begin = committed[from];
        long end = committed[to - 1];
        return Arrays.stream(arrived)
                        .filter(time -> time >= begin && time < end)
                        .count()
                / seconds(from, to);
    }

    private double seconds(int from, int to) {
        return Math.max(1, committed[to - 1] - committed[from]) / MICROS_PER_SECOND;
    }
}
