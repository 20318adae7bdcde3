package org.eeoutbox.bench.report;

import jakarta.json.Json;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.eeoutbox.bench.harness.Table;
import org.jspecify.annotations.NullMarked;

/**
 * The record of the comparison: a list of runs, oldest first, each with its commit, machine and tables. A table stays until a later run
 * of the same workload measures it again.
 */
@NullMarked
public record RecordFile(Path file) {

    /** The setting that says which runs are comparable, such as "full", "quick" or "full@1ms". */
    public static final String WORKLOAD = "workload";

    /** The setting of a run with selected contenders. The page shows such a run, but it is no baseline for {@code --check}. */
    public static final String ONLY = "only";

    public static final String FULL = "full";

    public static RecordFile in(Path benchmarks) {
        return new RecordFile(benchmarks.resolve("recorded.json"));
    }

    /** Whether a path means the record. */
    public boolean isNamedBy(Path path) {
        try {
            return Files.isSameFile(path, file);
        } catch (IOException noRecordThere) {
            return false;
        }
    }

    /** Adds a run, and drops the runs whose tables have all been replaced. */
    public void add(Report report) throws IOException {
        List<Report> runs = new ArrayList<>(runs());
        runs.add(report);
        JsonArrayBuilder kept = Json.createArrayBuilder();
        for (int i = 0; i < runs.size(); i++) {
            if (!isReplaced(runs.get(i), runs.subList(i + 1, runs.size()))) {
                kept.add(runs.get(i).json());
            }
        }
        Report.write(Json.createObjectBuilder().add("runs", kept).build(), file);
    }

    private static boolean isReplaced(Report run, List<Report> laterRuns) {
        Set<String> remaining = new HashSet<>(run.tables().keySet());
        for (Report later : laterRuns) {
            if (later.setting(WORKLOAD).equals(run.setting(WORKLOAD)) && (isBaseline(later) || !isBaseline(run))) {
                remaining.removeAll(later.tables().keySet());
            }
        }
        return remaining.isEmpty();
    }

    private static boolean isBaseline(Report run) {
        return run.setting(ONLY).isEmpty();
    }

    /** The newest ratios of a workload, if it has been recorded. */
    public Optional<Report> baseline(String workload) {
        List<Report> matching = runs().stream()
                .filter(run -> isBaseline(run) && run.setting(WORKLOAD).equals(workload))
                .toList();
        Report ratios = new Report();
        for (Report run : matching) {
            Report.HEADLINE.forEach(key -> run.headline(key).ifPresent(ratio -> ratios.headline(key, ratio)));
        }
        return matching.isEmpty() ? Optional.empty() : Optional.of(ratios);
    }

    /**
     * The newest tables of full runs, with their commits. A table at a distance has a name such as "drain@1ms".
     * "p50" and "p99" show a run's latencies at all its rates.
     */
    public Report figures() {
        Report figures = baseline(FULL).orElseGet(Report::new);
        for (Report run : runs()) {
            if (run.setting(WORKLOAD).startsWith(FULL)) {
                String suffix = run.setting(WORKLOAD).substring(FULL.length());
                String note = "commit " + run.setting(Origin.COMMIT);
                run.tables().forEach((name, table) -> figures.tables().put(name + suffix, table.withNote(note)));
                for (String percentile : List.of("p50", "p99")) {
                    byRate(run, percentile)
                            .ifPresent(table -> figures.tables().put(percentile + suffix, table.withNote(note)));
                }
            }
        }
        return figures;
    }

    private static Optional<Table> byRate(Report run, String percentile) {
        Table all = new Table("From commit to consumer, " + percentile + " in ms", "contender");
        run.tables().forEach((name, table) -> {
            if (name.matches("latency\\d+")) {
                String rate = String.format(Locale.ROOT, "%,d/s", Integer.valueOf(name.substring("latency".length())));
                table.rows()
                        .forEach(row ->
                                table.cell(row, percentile + ", ms").forEach(figure -> all.add(row, rate, figure)));
            }
        });
        return all.rows().isEmpty() ? Optional.empty() : Optional.of(all);
    }

    private List<Report> runs() {
        if (!Files.exists(file)) {
            return List.of();
        }
        try (JsonReader reader = Json.createReader(Files.newInputStream(file))) {
            return reader.readObject().getJsonArray("runs").stream()
                    .map(run -> Report.of(run.asJsonObject()))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + file, e);
        }
    }
}
