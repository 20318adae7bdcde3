package org.eeoutbox.bench.compare;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bin/bench backlog}: the drain as ratios to another version, to Debezium, and to a database without a drain. */
@Command(name = "backlog")
@NullMarked
final class BacklogBenchmark implements Callable<Integer> {

    /** The names of {@code --rows}, in the order of measurement. */
    enum Row {
        large,
        small,
        single,
        writers,
        latency
    }

    private static final String OUTBOX = "outbox";
    private static final String BASELINE = "baseline";
    private static final String SHARING = "sharing";
    private static final String DEBEZIUM = "debezium";
    private static final int AGGREGATES = 1_000;

    /** PostgreSQL's default sizes, with recycled WAL segments. */
    private static final Map<String, String> SMALL_BUFFERS =
            Map.of("shared_buffers", "128MB", "max_wal_size", "1GB", "min_wal_size", "1GB");

    @Option(names = "--rounds")
    private int rounds = 3;

    @Option(names = "--rows", split = ",")
    private Set<Row> rows = EnumSet.allOf(Row.class);

    @Option(names = "--quick")
    private boolean quick;

    @Option(names = "--share")
    private String share = "25%";

    @Option(names = "--postgres")
    private Map<String, String> postgres = new HashMap<>();

    @Option(names = "--jvm")
    private List<String> jvm = new ArrayList<>();

    /** The same application with another version's libraries. */
    @Option(names = "--baseline")
    private @Nullable Path baselineWar;

    private final Failures failures = new Failures();
    private final Table ratios = new Table("Ratios within this run", "ratio");

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new BacklogBenchmark())
                .setOverwrittenOptionsAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        long start = System.nanoTime();
        // The size of the buffers is fixed when PostgreSQL starts.
        if (rows.contains(Row.large)) {
            measure(EnumSet.of(Row.large), SMALL_BUFFERS);
        }
        Set<Row> others = EnumSet.copyOf(rows);
        others.remove(Row.large);
        if (!others.isEmpty()) {
            measure(others, Map.of());
        }
        if (!ratios.columns().isEmpty()) {
            System.out.println(ratios.markdown());
        }
        System.err.println(
                "The run took " + Duration.ofNanos(System.nanoTime() - start).toSeconds() + " s.");
        failures.sentences().forEach(sentence -> System.err.println("bench: " + sentence));
        return failures.sentences().isEmpty() ? 0 : 1;
    }

    private void measure(Set<Row> selected, Map<String, String> buffers) throws Exception {
        Run.say("Starting the servers for " + selected);
        Map<String, String> settings = new HashMap<>(buffers);
        settings.putAll(postgres);
        Lab.Site site = site(selected.contains(Row.large) ? "large" : "others");
        List<String> peers = selected.contains(Row.single) ? List.of(DEBEZIUM) : List.of();
        try (Lab lab = Lab.open(site, peers, settings, failures)) {
            lab.add(lab.configured(OUTBOX, Map.of()));
            if (baselineWar != null && !EnumSet.of(Row.single, Row.writers).containsAll(selected)) {
                lab.add(lab.server(BASELINE, baselineWar));
            }
            if (selected.contains(Row.writers)) {
                lab.add(lab.configured(SHARING, Map.of("outbox.relay.backlog-share", share)));
            }
            lab.contenders().keySet().forEach(Contender::awaitReady);
            Report setup = new Report();
            lab.describe(setup);
            System.out.println(setup.setup());

            Run.say("Warming up");
            Drain all = new Drain(lab.contenders(), lab.broker(), failures);
            for (int turn = 0; turn < (quick ? 1 : 3); turn++) {
                all.warmUp(work(100_000, AGGREGATES), 1);
            }
            for (Row row : selected) {
                Run.say("Measuring " + row);
                failures.alone(
                        row.name(), () -> System.out.println(measure(row, lab).markdown()));
            }
        }
    }

    private Table measure(Row row, Lab lab) throws Exception {
        return switch (row) {
            case large -> versions(drain(lab, BASELINE).withoutDeferredWork(), work(600_000, AGGREGATES));
            case small -> versions(drain(lab, BASELINE), work(200_000, AGGREGATES));
            case single -> single(drain(lab, DEBEZIUM));
            case writers -> writers(lab);
            case latency -> latency(lab);
        };
    }

    private Table versions(Drain drain, Work work) throws InterruptedException {
        Table table = new Table("Draining " + work, "version");
        drain.measure(table, work, rounds);
        ratio("events/s at " + work.size() + " events / the baseline's", table, BASELINE, Drain.RATE);
        return table;
    }

    private Table single(Drain drain) throws InterruptedException {
        Work work = work(100_000, 1);
        Table table = new Table("Draining " + work, "contender");
        drain.warmUp(work, 1);
        drain.measure(table, work, rounds);
        ratio("events/s of one aggregate / Debezium's", table, DEBEZIUM, Drain.RATE);
        return table;
    }

    private Table writers(Lab lab) throws Exception {
        Table table = new Table("External writers during a drain", "server");
        new Interference(outboxAnd(lab, SHARING), Duration.ofSeconds(quick ? 1 : 5), failures)
                .measure(table, work(150_000, AGGREGATES), rounds);
        for (String server : List.of(OUTBOX, SHARING)) {
            String setting = server.equals(SHARING) ? "with `backlog-share=" + share + "`" : "by default";
            ratio("external writers' throughput / without a drain, " + setting, table.cell(server, Interference.SPEED));
            ratio("their p99 / without a drain, " + setting, table.cell(server, Interference.P99));
        }
        return table;
    }

    private Table latency(Lab lab) throws InterruptedException {
        Map<Writing, Topic> versions = new LinkedHashMap<>();
        outboxAnd(lab, BASELINE).forEach((server, topic) -> versions.put((Writing) server, topic));
        Traffic traffic = new Traffic(
                quick ? new Traffic.Phase(100, 2, 1) : Plan.full(rounds).warmUp(), failures);
        traffic.warmUp(versions);
        Table table = new Table("From commit to consumer at 200 events/s", "version");
        new Latency(versions, traffic, failures).measure(table, new Traffic.Phase(200, quick ? 1 : 8, 1), rounds);
        ratio("p50 at 200 events/s / the baseline's", table, BASELINE, Latency.MEDIAN);
        return table;
    }

    private void ratio(String label, Table table, String base, String column) {
        ratio(label, table.ratios(OUTBOX, base, List.of(column)));
    }

    private void ratio(String label, List<Double> byRound) {
        byRound.forEach(ratio -> ratios.add(label, "median (range)", ratio));
    }

    private Work work(int events, int aggregates) {
        return new Work(quick ? events / 10 : events, aggregates);
    }

    private Drain drain(Lab lab, String other) {
        return new Drain(outboxAnd(lab, other), lab.broker(), failures);
    }

    /** This version with its defaults, and the other contender if that takes part. */
    private static Map<Contender, Topic> outboxAnd(Lab lab, String other) {
        Map<Contender, Topic> pair = new LinkedHashMap<>(lab.contenders());
        pair.keySet().removeIf(each -> !List.of(OUTBOX, other).contains(each.name()));
        return pair;
    }

    private Lab.Site site(String folder) {
        Path root = Path.of("benchmarks").toAbsolutePath();
        return new Lab.Site(
                root.resolve("target/run").resolve(folder),
                root.resolve("app/target/bench.war"),
                root.resolveSibling("outbox-ra/rar/target/outbox-ra.rar"),
                root,
                jvm);
    }
}
