package org.eeoutbox.bench.report;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import jakarta.json.JsonWriter;
import jakarta.json.stream.JsonGenerator;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.eeoutbox.bench.harness.Table;

/** What a run found out: settings, tables, and the ratios that matter. */
public final class Report {

    private static final String[][] MEANINGS = {
        {"drain_vs_gruelbox", "backlog throughput vs gruelbox"},
        {"drain_vs_debezium", "backlog throughput vs Debezium"},
        {"drain_vs_debezium_large", "backlog throughput vs Debezium with large batches"},
        {"drain_throughput_vs_debezium", "backlog throughput without history vs Debezium"},
        {"drain_vs_hand", "backlog throughput vs hand-read"},
        {"drain_cpu_vs_hand", "database and relay CPU time per event vs hand-read; lower is better"},
        {"drain_hot_vs_debezium", "backlog throughput with few aggregates vs Debezium"},
        {"drain_hot_vs_gruelbox", "backlog throughput with few aggregates vs gruelbox"},
        {"drain_single_vs_debezium", "backlog throughput with one aggregate vs Debezium"},
        {"latency200_p50_ms", "p50 from commit to consumer at 200 events/s"},
        {"latency200_p99_ms", "p99 from commit to consumer at 200 events/s"},
        {"latency200_vs_gruelbox", "p50 vs gruelbox; lower is better"},
        {"capture_unordered", "unordered capture throughput vs em.persist"},
        {"capture_ordered", "ordered capture throughput vs em.persist"},
        {"capture_unordered_sql", "unordered capture throughput with outbox.capture=sql vs em.persist"},
        {"capture_ordered_sql", "ordered capture throughput with outbox.capture=sql vs em.persist"},
        {"capture_realistic", "throughput of an order transaction with an ordered event vs em.persist"},
        {"claim_degradation", "poll time with a large history vs fresh tables; lower is better"},
        {"drain_growth", "throughput with a large backlog vs the standard one"},
        {"drain_growth_vs_hand", "drain_growth vs the same ratio of hand-delete"},
        {"drain_growth_vs_debezium", "drain_growth vs the same ratio of Debezium"},
        {"drain_2_relays", "backlog throughput of two servers vs one"},
        {"drain_4_relays", "backlog throughput of four servers vs one"},
        {"idle_statements_per_s", "statements per second while idle"},
        {"interference_speed", "application throughput during a drain vs no backlog"},
        {"interference_p99", "application p99 during a drain vs no backlog; lower is better"},
        {"deployment_ratio", "deployment time with the outbox vs without; lower is better"},
        {
            "deployment_local_ratio",
            "the quickstart's deployment time with outbox-starter-local vs without; lower is better"
        },
        {"sustained_per_s", "highest sustained rate"},
        {"sustained_vs_debezium", "highest sustained rate vs Debezium, both written to from the server"},
        {"overload_throughput", "throughput at 1.2 times the highest steady rate vs that rate"},
        {"overload_back_s", "seconds until latency recovers from overload"},
    };

    /** Always there, in this order; null when a run has not measured them. */
    static final List<String> HEADLINE =
            Stream.of(MEANINGS).map(meaning -> meaning[0]).toList();

    /** Each rate is one search, with no paired round. The JSON keeps these keys, and the summary omits them. */
    private static final List<String> UNPAIRED = List.of("sustained_per_s", "sustained_vs_debezium");

    private final Map<String, String> settings = new LinkedHashMap<>();
    private final Map<String, Table> tables = new LinkedHashMap<>();
    private final Map<String, OptionalDouble> headline = new LinkedHashMap<>();
    private int told;

    public void setting(String what, String text) {
        settings.put(what, text);
    }

    public Table table(String name, String title, String corner) {
        Table table = new Table(title, corner);
        tables.put(name, table);
        return table;
    }

    public Table table(String name) {
        if (!tables.containsKey(name)) {
            throw new IllegalArgumentException("The record has no table " + name);
        }
        return tables.get(name);
    }

    Map<String, Table> tables() {
        return tables;
    }

    /** Empty if the run has no such setting. */
    public String setting(String what) {
        return settings.getOrDefault(what, "");
    }

    private static void requireHeadline(String key) {
        if (!HEADLINE.contains(key)) {
            throw new IllegalArgumentException("No such headline: " + key);
        }
    }

    public void headline(String key, OptionalDouble figure) {
        requireHeadline(key);
        boolean usable = figure.isPresent() && Double.isFinite(figure.getAsDouble());
        headline.put(key, usable ? figure : OptionalDouble.empty());
    }

    public void headline(String key, double figure) {
        headline(key, OptionalDouble.of(figure));
    }

    /** A ratio of this run; empty if it was not measured. */
    public OptionalDouble headline(String key) {
        return headline.getOrDefault(key, OptionalDouble.empty());
    }

    /** Whether a ratio was to be measured, but there is none. */
    boolean lacks(String key) {
        return headline.containsKey(key) && headline(key).isEmpty();
    }

    /** How everything was set up. */
    public String setup() {
        StringBuilder text = new StringBuilder();
        settings.forEach((what, setting) ->
                text.append("- ").append(what).append(": ").append(setting).append('\n'));
        return text.toString();
    }

    /** The tables that have come since the last call. */
    public String news() {
        StringBuilder text = new StringBuilder();
        tables.values().stream().skip(told).forEach(table -> text.append('\n').append(table.markdown()));
        told = tables.size();
        return text.toString();
    }

    /**
     * What the documentation shows.
     *
     * @param name "settings", "headline", or that of a table
     * @throws IllegalArgumentException if there is no such table
     */
    public String part(String name) {
        if (name.equals("settings")) {
            return setup();
        }
        if (name.equals("headline")) {
            return summary();
        }
        return table(name).markdown();
    }

    /** Selected keys of the headline, or selected columns of a table. */
    public String part(String name, List<String> shown) {
        return name.equals("headline") ? summary(shown) : table(name).markdown(shown);
    }

    /** The ratios that matter, as far as they were measured. */
    public String summary() {
        return summary(HEADLINE.stream().filter(key -> !UNPAIRED.contains(key)).toList());
    }

    private String summary(List<String> keys) {
        StringBuilder text = new StringBuilder("\n| headline | value | meaning |\n|---|---|---|\n");
        for (String key : keys) {
            requireHeadline(key);
            String[] meaning = MEANINGS[HEADLINE.indexOf(key)];
            headline(meaning[0])
                    .ifPresent(figure -> text.append(
                            String.format(Locale.ROOT, "| `%s` | %.2f | %s |%n", meaning[0], figure, meaning[1])));
        }
        return text.toString();
    }

    public JsonObject json() {
        JsonObjectBuilder ratios = Json.createObjectBuilder();
        HEADLINE.forEach(key -> {
            OptionalDouble figure = headline(key);
            ratios.add(key, figure.isPresent() ? Json.createValue(figure.getAsDouble()) : JsonValue.NULL);
        });
        JsonObjectBuilder setup = Json.createObjectBuilder();
        settings.forEach(setup::add);
        JsonObjectBuilder figures = Json.createObjectBuilder();
        JsonObjectBuilder titles = Json.createObjectBuilder();
        tables.forEach((name, table) -> {
            figures.add(name, table.json());
            titles.add(name, table.titles());
        });
        return Json.createObjectBuilder()
                .add("headline", ratios)
                .add("settings", setup)
                .add("tables", figures)
                .add("titles", titles)
                .build();
    }

    /** Reads what {@link #json} has returned. */
    static Report of(JsonObject json) {
        Report report = new Report();
        json.getJsonObject("headline").forEach((key, figure) -> report.headline(key, Table.figure(figure)));
        JsonObject settings = json.getJsonObject("settings");
        settings.keySet().forEach(what -> report.setting(what, settings.getString(what)));
        json.getOrDefault("tables", JsonValue.EMPTY_JSON_OBJECT)
                .asJsonObject()
                .forEach((name, rows) -> report.tables.put(
                        name, Table.of(json.getJsonObject("titles").getJsonObject(name), rows.asJsonObject())));
        return report;
    }

    /** Writes everything to a file; if that fails, the exception has all figures, for they took long. */
    public void write(Path file) throws IOException {
        write(json(), file);
    }

    static void write(JsonObject json, Path file) throws IOException {
        StringWriter text = new StringWriter();
        try (JsonWriter writer = Json.createWriterFactory(Map.of(JsonGenerator.PRETTY_PRINTING, true))
                .createWriter(text)) {
            writer.write(json);
        }
        try {
            Files.writeString(file, text + "\n");
        } catch (IOException e) {
            throw new IOException("Cannot write " + file + ", which would have " + json, e);
        }
    }
}
