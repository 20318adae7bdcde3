package org.eeoutbox.bench.page;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import org.eeoutbox.bench.contenders.Work;
import org.eeoutbox.bench.harness.Table;
import org.eeoutbox.bench.report.Report;
import org.eeoutbox.bench.suite.compare.Plan;
import org.eeoutbox.bench.suite.drain.Drain;
import org.eeoutbox.bench.suite.drain.Growth;
import org.eeoutbox.bench.suite.latency.Latency;
import org.jspecify.annotations.NullMarked;

/** Draws a run's main results as SVG. It uses no font metrics, so every machine produces the same file. */
@NullMarked
final class Chart {

    /** {@code row} gives a contender's row in the table. */
    private record Panel(
            String title, String unit, String table, String column, List<Series> series, UnaryOperator<String> row) {}

    private record Series(String row, String label, String colour) {}

    private static final String GREY = "#9aa4af";
    private static final Series OUTBOX = new Series("outbox", "EE Outbox", "#0b62c4");
    private static final Series GRUELBOX = new Series("gruelbox", "gruelbox", GREY);
    private static final Series MODULITH = new Series("modulith", "Spring Modulith", GREY);
    private static final List<Series> RELAYS =
            List.of(OUTBOX, new Series("debezium", "Debezium", GREY), GRUELBOX, MODULITH);
    private static final List<Series> WRITERS = List.of(
            OUTBOX,
            new Series("debezium-jpa", "Debezium, JPA", GREY),
            new Series("debezium", "Debezium, JDBC", GREY),
            GRUELBOX,
            MODULITH);

    private static final String RATE = "median events/s, higher is better";
    private static final String P50 = "p50 in ms, lower is better";
    private static final Work LARGE = new Work(Plan.full(1).large().events(), 1_000);
    private static final List<Panel> PANELS = List.of(
            new Panel(
                    "Sustained drain of " + LARGE.size() + " events",
                    RATE,
                    "growth",
                    Drain.RATE,
                    RELAYS,
                    contender -> Growth.row(contender, LARGE)),
            new Panel("Short drain that fits in the buffers", RATE, "drain", Drain.RATE, RELAYS, row -> row),
            new Panel("Latency at 200 events/s", P50, "latency200", Latency.MEDIAN, WRITERS, row -> row),
            new Panel("Latency at 1,000 events/s", P50, "latency1000", Latency.MEDIAN, WRITERS, row -> row));

    private static final int MARGIN = 20;
    private static final int PANEL_WIDTH = 410;
    private static final int PANEL_HEIGHT = 185;
    private static final int HEADING_HEIGHT = 46;
    private static final int ROW_HEIGHT = 26;
    private static final int LABEL_WIDTH = 115;
    private static final int LONGEST_BAR = 210;

    private Chart() {}

    static String svg(Report report) {
        StringBuilder panels = new StringBuilder();
        for (int i = 0; i < PANELS.size(); i++) {
            Panel panel = PANELS.get(i);
            panels.append(String.format(
                    Locale.ROOT,
                    """
                    <g transform="translate(%d %d)">
                    <text y="14" font-size="15" font-weight="bold">%s</text>
                    <text y="33" fill="#59636e">%s</text>
                    %s</g>
                    """,
                    MARGIN + (i % 2) * PANEL_WIDTH,
                    MARGIN + (i / 2) * PANEL_HEIGHT,
                    panel.title(),
                    panel.unit(),
                    bars(report.table(panel.table()), panel)));
        }
        return String.format(Locale.ROOT, """
                <svg xmlns="http://www.w3.org/2000/svg" width="%1$d" height="%2$d" viewBox="0 0 %1$d %2$d" \
                role="img" font-family="sans-serif" font-size="13" fill="#1f2328">
                <title>EE Outbox and its peers</title>
                <rect width="%1$d" height="%2$d" fill="#fff"/>
                %3$s</svg>
                """, MARGIN + 2 * PANEL_WIDTH, MARGIN + 2 * PANEL_HEIGHT, panels);
    }

    private static String bars(Table table, Panel panel) {
        double[] values = panel.series().stream()
                .mapToDouble(series -> table.median(panel.row().apply(series.row()), panel.column())
                        .orElse(Double.NaN))
                .toArray();
        double max = Arrays.stream(values).filter(Double::isFinite).max().orElse(0);
        StringBuilder bars = new StringBuilder();
        for (int i = 0; i < values.length; i++) {
            Series series = panel.series().get(i);
            boolean measured = Double.isFinite(values[i]);
            long width = measured && max > 0 ? Math.round(LONGEST_BAR * values[i] / max) : 0;
            bars.append(String.format(
                    Locale.ROOT,
                    """
                    <g transform="translate(%d %d)"><text x="-8" y="14" text-anchor="end">%s</text>\
                    <rect width="%d" height="19" fill="%s"/><text x="%d" y="14">%s</text></g>
                    """,
                    LABEL_WIDTH,
                    HEADING_HEIGHT + i * ROW_HEIGHT,
                    series.label(),
                    width,
                    series.colour(),
                    width + 6,
                    measured ? Table.words(values[i]) : "not measured"));
        }
        return bars.toString();
    }
}
