package org.eeoutbox.bench.harness;

import jakarta.json.Json;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.IntStream;

/** Figures in rows and columns; where several rounds were run, a cell has one from each. */
public final class Table {

    private final String title;
    private final String corner;
    private final Map<String, Map<String, List<Double>>> rows = new LinkedHashMap<>();
    private final Set<String> columns = new LinkedHashSet<>();

    /**
     * An empty table.
     *
     * @param title a sentence above it
     * @param corner what the rows are
     */
    public Table(String title, String corner) {
        this.title = title;
        this.corner = corner;
    }

    /** The table that had given this as its {@link #titles} and {@link #json}. */
    public static Table of(JsonObject titles, JsonObject rows) {
        Table table = new Table(titles.getString("title"), titles.getString("corner"));
        rows.forEach((row, cells) -> cells.asJsonObject()
                .forEach((column, rounds) ->
                        rounds.asJsonArray().forEach(figure -> table.add(row, column, figure(figure)))));
        return table;
    }

    /** JSON has no number for what is none. */
    public static double figure(JsonValue figure) {
        return figure instanceof JsonNumber number ? number.doubleValue() : Double.NaN;
    }

    public void add(String row, String column, double figure) {
        columns.add(column);
        rows.computeIfAbsent(row, name -> new LinkedHashMap<>())
                .computeIfAbsent(column, name -> new ArrayList<>())
                .add(figure);
    }

    /** Adds the column "ratio", which compares each row with a base row in every round. */
    public void addRatios(String base, String column) {
        for (String row : rows.keySet()) {
            ratios(row, base, List.of(column)).forEach(ratio -> add(row, "ratio", ratio));
        }
    }

    /** A copy with a note after its title. */
    public Table withNote(String note) {
        return of(
                Json.createObjectBuilder(titles())
                        .add("title", title + " (" + note + ")")
                        .build(),
                json());
    }

    /** A copy with the rows whose names contain a text. */
    public Table withRows(String text) {
        Table copy = of(titles(), json());
        copy.rows.keySet().removeIf(row -> !row.contains(text));
        return copy;
    }

    public Set<String> rows() {
        return Collections.unmodifiableSet(rows.keySet());
    }

    public Set<String> columns() {
        return Collections.unmodifiableSet(columns);
    }

    public OptionalDouble median(String row, String column) {
        return median(cell(row, column));
    }

    /** The median of what the first row has of the second in each round; empty if either is missing. */
    public OptionalDouble ratio(String row, String base, String column) {
        return ratioOfSums(row, base, List.of(column));
    }

    /** Like {@link #ratio}, for the sums of several columns. */
    public OptionalDouble ratioOfSums(String row, String base, List<String> summed) {
        return median(ratios(row, base, summed));
    }

    /** Each round's ratio of those sums. */
    public List<Double> ratios(String row, String base, List<String> summed) {
        List<Double> own = sums(row, summed);
        List<Double> other = sums(base, summed);
        return IntStream.range(0, Math.min(own.size(), other.size()))
                .mapToObj(round -> own.get(round) / other.get(round))
                .toList();
    }

    private List<Double> sums(String row, List<String> summed) {
        int rounds = summed.stream()
                .mapToInt(column -> cell(row, column).size())
                .min()
                .orElse(0);
        return IntStream.range(0, rounds)
                .mapToObj(round -> summed.stream()
                        .mapToDouble(column -> cell(row, column).get(round))
                        .sum())
                .toList();
    }

    /** One figure for each round. */
    public List<Double> cell(String row, String column) {
        return rows.getOrDefault(row, Map.of()).getOrDefault(column, List.of());
    }

    private static OptionalDouble median(List<Double> figures) {
        return figures.isEmpty() ? OptionalDouble.empty() : OptionalDouble.of(Spread.median(figures));
    }

    /** Medians, with the least and the greatest of several rounds. */
    public String markdown() {
        return markdown(List.copyOf(columns));
    }

    /** The same for selected columns, which must exist. */
    public String markdown(List<String> shown) {
        if (!columns.containsAll(shown)) {
            throw new IllegalArgumentException("Cannot show " + shown + ": '" + title + "' has the columns " + columns);
        }
        StringBuilder text = new StringBuilder(title).append("\n\n| ").append(corner);
        shown.forEach(column -> text.append(" | ").append(Labels.of(column)));
        text.append(" |\n|---").append("|---".repeat(shown.size())).append("|\n");
        rows.forEach((row, cells) -> {
            text.append("| ").append(Labels.of(row));
            shown.forEach(column -> text.append(" | ").append(words(cell(row, column))));
            text.append(" |\n");
        });
        return text.toString();
    }

    private static String words(List<Double> figures) {
        if (figures.isEmpty()) {
            return "";
        }
        String median = words(Spread.median(figures));
        String least = words(Collections.min(figures));
        String most = words(Collections.max(figures));
        return least.equals(most) ? median : median + " (" + least + "–" + most + ")";
    }

    public static String words(double figure) {
        return String.format(
                Locale.ROOT, figure >= 100 || figure == 0 ? "%,.0f" : figure >= 10 ? "%.1f" : "%.2f", figure);
    }

    public JsonObject titles() {
        return Json.createObjectBuilder()
                .add("title", title)
                .add("corner", corner)
                .build();
    }

    /** All figures: row, column, rounds. */
    public JsonObject json() {
        JsonObjectBuilder table = Json.createObjectBuilder();
        rows.forEach((row, cells) -> {
            JsonObjectBuilder line = Json.createObjectBuilder();
            cells.forEach((column, figures) -> {
                JsonArrayBuilder rounds = Json.createArrayBuilder();
                // JSON has no other numbers.
                figures.forEach(
                        figure -> rounds.add(Double.isFinite(figure) ? Json.createValue(figure) : JsonValue.NULL));
                line.add(column, rounds);
            });
            table.add(row, line);
        });
        return table.build();
    }
}
