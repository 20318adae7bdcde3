package org.eeoutbox.bench.suite.backlog;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.eeoutbox.bench.cli.Checkout;
import org.eeoutbox.bench.cli.Subcommand;
import org.eeoutbox.bench.contenders.Contender;
import org.eeoutbox.bench.contenders.Distance;
import org.eeoutbox.bench.contenders.Lab;
import org.eeoutbox.bench.contenders.PayaraOutbox;
import org.eeoutbox.bench.contenders.Topic;
import org.eeoutbox.bench.contenders.Traffic;
import org.eeoutbox.bench.contenders.Work;
import org.eeoutbox.bench.contenders.Writing;
import org.eeoutbox.bench.harness.Failures;
import org.eeoutbox.bench.harness.Progress;
import org.eeoutbox.bench.harness.Table;
import org.eeoutbox.bench.harness.WarmUp;
import org.eeoutbox.bench.report.Report;
import org.eeoutbox.bench.suite.compare.Plan;
import org.eeoutbox.bench.suite.drain.Drain;
import org.eeoutbox.bench.suite.drain.RelayGroup;
import org.eeoutbox.bench.suite.interference.Interference;
import org.eeoutbox.bench.suite.latency.Latency;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bin/bench backlog}: the drain as ratios to another version, to Debezium, and to a database without a drain. */
@Command(name = "backlog", header = "The relay's throughput and latency as ratios within one run.", description = """
        Takes about 20 minutes with --baseline. Its rows:
          large    600,000 events on 128 MB of buffers and 1 GB of WAL,
                   compared with the baseline
          small    200,000 events that fit in the buffers, likewise
          single   one aggregate, compared with Debezium
          writers  external writers' throughput and p99 during a drain,
                   without and with outbox.relay.backlog-share
          latency  p50 and p99 at each of --rates, compared with the baseline
          relays   like small, with two servers on each version's database""")
@NullMarked
public final class BacklogBenchmark implements Subcommand {

    /** The names of {@code --rows}, in the order of measurement. */
    enum Row {
        large,
        small,
        single,
        writers,
        latency,
        relays
    }

    private static final String OUTBOX = "outbox";
    private static final String BASELINE = "baseline";
    private static final String SHARING = "sharing";
    private static final String DEBEZIUM = "debezium";
    private static final int AGGREGATES = 1_000;

    /** PostgreSQL's default sizes, with recycled WAL segments. */
    private static final Map<String, String> SMALL_BUFFERS =
            Map.of("shared_buffers", "128MB", "max_wal_size", "1GB", "min_wal_size", "1GB");

    @Option(names = "--rounds", paramLabel = "N", description = "Default: ${DEFAULT-VALUE}.")
    private int rounds = 3;

    @Option(names = "--rows", split = ",", paramLabel = "NAME", description = "Default: all.")
    private Set<Row> rows = EnumSet.allOf(Row.class);

    @Option(names = "--rates", split = ",", paramLabel = "N", description = "Events/s of latency (default 200).")
    private List<Integer> rates = List.of(200);

    @Option(names = "--quick", description = "Only try it out.")
    private boolean quick;

    @Option(names = "--share", paramLabel = "PERCENT", description = "The backlog-share (default 25%%).")
    private String share = "25%";

    @Option(names = "--postgres", paramLabel = "NAME=VALUE", description = "A setting of PostgreSQL; repeatable.")
    private Map<String, String> postgres = new HashMap<>();

    @Option(names = "--distance", paramLabel = "TIME", description = Distance.HELP)
    private Distance distance = Distance.NONE;

    @Option(names = "--jvm", paramLabel = "OPTION", description = "An option of the server's JVM; repeatable.")
    private List<String> jvm = new ArrayList<>();

    @Option(names = "--baseline", paramLabel = "DIR", description = "Also measure this built checkout.")
    private @Nullable Path baseline;

    private final Failures failures = new Failures();
    private final Table ratios = new Table("Ratios within this run", "ratio");

    @Override
    public void validate() {
        Checkout.requireBuilt("--baseline", baseline, Checkout.APP_WAR);
        if (!share.matches("[1-9][0-9]?%")) {
            throw new IllegalArgumentException("--share takes a percentage from 1% to 99%, not '" + share + "'");
        }
        postgres.forEach((name, value) -> {
            if (!name.matches("[a-z_.]+") || value.isEmpty()) {
                throw new IllegalArgumentException("--postgres takes NAME=VALUE, not '" + name + "=" + value + "'");
            }
        });
    }

    @Override
    public List<String> modules() {
        return rows.contains(Row.single) ? List.of(Checkout.APP, Checkout.PEERS) : List.of(Checkout.APP);
    }

    @Override
    public List<String> artifacts() {
        return List.of(Checkout.APP_WAR);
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
        Progress.say("Starting the servers for " + selected);
        Map<String, String> settings = new HashMap<>(buffers);
        settings.putAll(postgres);
        Lab.Site site = Lab.Site.of(selected.contains(Row.large) ? "large" : "others", Checkout.APP_WAR, jvm);
        List<String> peers = selected.contains(Row.single) ? List.of(DEBEZIUM) : List.of();
        try (Lab lab = Lab.open(site, peers, settings, distance, failures)) {
            lab.add(lab.configured(OUTBOX, Map.of()));
            if (baseline != null && !EnumSet.of(Row.single, Row.writers).containsAll(selected)) {
                lab.add(lab.server(BASELINE, baseline.resolve(Checkout.APP_WAR)));
            }
            if (selected.contains(Row.writers)) {
                lab.add(lab.configured(SHARING, Map.of("outbox.relay.backlog-share", share)));
            }
            lab.contenders().keySet().forEach(Contender::awaitReady);
            Report setup = new Report();
            lab.describe(setup);
            System.out.println(setup.setup());

            if (!selected.equals(Set.of(Row.latency))) {
                warmUpDrains(lab);
            }
            for (Row row : selected) {
                Progress.say("Measuring " + row);
                failures.alone(
                        row.name(),
                        () -> measure(row, lab).forEach(table -> System.out.println("\n" + table.markdown())));
            }
        }
    }

    private List<Table> measure(Row row, Lab lab) throws Exception {
        return switch (row) {
            case large -> List.of(versions(drain(lab, BASELINE).withoutDeferredWork(), work(600_000, AGGREGATES)));
            case small -> List.of(versions(drain(lab, BASELINE), work(200_000, AGGREGATES)));
            case single -> List.of(single(drain(lab, DEBEZIUM)));
            case writers -> List.of(writers(lab));
            case latency -> latency(lab);
            case relays -> List.of(twoRelays(lab));
        };
    }

    private void warmUpDrains(Lab lab) throws InterruptedException {
        Progress.say("Warming up");
        Drain all = new Drain(lab.contenders(), lab.broker(), failures);
        Work work = work(100_000, AGGREGATES);
        for (int turn = 0; turn < (quick ? 1 : 3); turn++) {
            all.warmUp(work, 1);
        }
        all.warmUpUntilQuiet(work, WarmUp.limit(quick));
    }

    private Table versions(Drain drain, Work work) throws InterruptedException {
        Table table = new Table("Draining " + work, "version");
        drain.measure(table, work, rounds);
        ratio("events/s at " + work.size() + " events / the baseline's", table, BASELINE, Drain.RATE);
        return table;
    }

    private Table twoRelays(Lab lab) throws InterruptedException {
        Map<Contender, Topic> pairs = new LinkedHashMap<>();
        List<PayaraOutbox> added = new ArrayList<>();
        try {
            outboxAnd(lab, BASELINE).forEach((first, topic) -> {
                PayaraOutbox second = lab.relayBeside((PayaraOutbox) first, first.name() + "-second");
                added.add(second);
                pairs.put(new RelayGroup(first.name(), List.of(first, second)), topic);
            });
            added.forEach(PayaraOutbox::awaitReady);
            Drain drain = new Drain(pairs, lab.broker(), failures);
            Work work = work(200_000, AGGREGATES);
            drain.warmUpUntilQuiet(work, WarmUp.limit(quick));
            Table table = new Table("Two relays draining " + work, "version");
            drain.measure(table, work, rounds);
            ratio("events/s of two relays / the baseline's", table, BASELINE, Drain.RATE);
            return table;
        } finally {
            added.forEach(PayaraOutbox::close);
        }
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

    private List<Table> latency(Lab lab) throws InterruptedException {
        Map<Writing, Topic> versions = new LinkedHashMap<>();
        outboxAnd(lab, BASELINE).forEach((server, topic) -> versions.put((Writing) server, topic));
        Traffic traffic = new Traffic(
                quick ? new Traffic.Phase(100, 2, 1) : Plan.full(rounds).warmUp(), WarmUp.limit(quick), failures);
        traffic.warmUp(versions);
        traffic.warmUpAt(Collections.max(rates), versions);
        List<Table> tables = new ArrayList<>();
        for (int rate : rates) {
            Table table = new Table("From commit to consumer at " + rate + " events/s", "version");
            new Latency(versions, traffic, failures).measure(table, new Traffic.Phase(rate, quick ? 1 : 8, 1), rounds);
            ratio("p50 at " + rate + " events/s / the baseline's", table, BASELINE, Latency.MEDIAN);
            ratio("p99 at " + rate + " events/s / the baseline's", table, BASELINE, Latency.P99);
            tables.add(table);
        }
        return tables;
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
}
