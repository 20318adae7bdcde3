package org.eeoutbox.bench.suite.capture;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.eeoutbox.bench.harness.Spread;

/** The cost of each kind in each round at one number of connections, in microseconds of one connection. */
public final class Samples {

    private final Map<Kind, List<Double>> costs = new EnumMap<>(Kind.class);

    public void add(Kind kind, double micros) {
        costs.computeIfAbsent(kind, k -> new ArrayList<>()).add(micros);
    }

    /** Rows of a table in Markdown; ratios are those of the pairs of one round. */
    public List<String> rows(int connections) {
        return costs.keySet().stream().map(kind -> row(connections, kind)).toList();
    }

    private String row(int connections, Kind kind) {
        double own = Spread.median(costs.get(kind));
        String row = String.format(
                Locale.ROOT, "| %d | %s | %.0f | %.0f |", connections, kind.title, own, connections * 1e6 / own);
        if (kind.base == null) {
            return row + " | |";
        }
        List<Double> base = costs.get(kind.base);
        List<Double> ratios = IntStream.range(0, base.size())
                .mapToObj(round -> base.get(round) / costs.get(kind).get(round))
                .sorted()
                .toList();
        return row
                + String.format(
                        Locale.ROOT,
                        " %.2f | %.2f–%.2f |",
                        Spread.median(ratios),
                        ratios.get(0),
                        ratios.get(ratios.size() - 1));
    }
}
