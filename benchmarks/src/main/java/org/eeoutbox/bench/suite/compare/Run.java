package org.eeoutbox.bench.suite.compare;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.eeoutbox.bench.contenders.Contender;
import org.eeoutbox.bench.contenders.Lab;
import org.eeoutbox.bench.contenders.PayaraOutbox;
import org.eeoutbox.bench.contenders.Topic;
import org.eeoutbox.bench.contenders.Traffic;
import org.eeoutbox.bench.contenders.Work;
import org.eeoutbox.bench.contenders.Writing;
import org.eeoutbox.bench.harness.Failures;
import org.eeoutbox.bench.harness.Processors;
import org.eeoutbox.bench.harness.Progress;
import org.eeoutbox.bench.harness.Rounds;
import org.eeoutbox.bench.harness.Table;
import org.eeoutbox.bench.report.Report;
import org.eeoutbox.bench.suite.capture.Capture;
import org.eeoutbox.bench.suite.deployment.Deployment;
import org.eeoutbox.bench.suite.drain.Drain;
import org.eeoutbox.bench.suite.drain.Growth;
import org.eeoutbox.bench.suite.drain.Profile;
import org.eeoutbox.bench.suite.drain.Relays;
import org.eeoutbox.bench.suite.interference.Interference;
import org.eeoutbox.bench.suite.interference.ServerInterference;
import org.eeoutbox.bench.suite.latency.Latency;

/** Takes the measurements one after the other and fills the report. */
final class Run {

    private static final String OUTBOX = "outbox";
    private static final String THROUGHPUT = "outbox-throughput";
    private static final Set<String> BACKLOGS_ONLY = Set.of(THROUGHPUT, "outbox-smallrye", "debezium-large");
    private static final String CONTENDER = "contender";
    private static final String IN_SERVER = "outbox, load in the server";
    private static final String UNTHROTTLED = IN_SERVER + ", throttle off";
    private static final Duration LOAD_WARM_UP = Duration.ofSeconds(60);
    private static final int AGGREGATES = 1_000;
    private static final int EXTERNAL_LOAD_BACKLOG = 150_000;
    private static final int HOT_AGGREGATES = 20;

    private final Lab lab;
    private final Plan plan;
    private final Report report;
    private final Drain drain;
    private final Traffic traffic;
    private final Failures failures;
    private final long begin;

    /**
     * Measures later.
     *
     * @param begin when the whole run began, by {@link System#nanoTime}
     */
    Run(Lab lab, Plan plan, Report report, Failures failures, long begin) {
        this.failures = failures;
        this.begin = begin;
        this.lab = lab;
        this.plan = plan;
        this.report = report;
        drain = new Drain(lab.contenders(), lab.broker(), failures);
        traffic = new Traffic(plan.warmUp(), plan.extension(), failures);
    }

    /** Lets the JVMs compile what the measurements need. */
    void warmUp() throws InterruptedException {
        Progress.say("Warming up");
        long start = System.nanoTime();
        drain.warmUp(new Work(plan.backlog(), AGGREGATES), plan.warmUps());
        drain.warmUpUntilQuiet(new Work(plan.backlog(), AGGREGATES), plan.extension());
        printElapsed("Warm-up", start);
    }

    private void printElapsed(String what, long start) {
        long now = System.nanoTime();
        System.err.printf(
                Locale.ROOT, "%s took %.0f s; %.1f min in total%n", what, (now - start) / 1e9, (now - begin) / 60e9);
    }

    /** Takes one measurement. If it fails, others may still be taken. */
    void measure(Kind kind) throws InterruptedException {
        Progress.say("Measuring " + kind);
        long start = System.nanoTime();
        failures.alone(kind.name(), () -> take(kind));
        System.out.print(report.news());
        printElapsed(kind.name(), start);
    }

    /** Takes a measurement once more, for a report of its own. */
    Report repeat(Kind kind) throws InterruptedException {
        Report again = new Report();
        new Run(lab, plan, again, failures, begin).measure(kind);
        return again;
    }

    private void take(Kind kind) throws Exception {
        switch (kind) {
            case drain -> drain();
            case hot -> hot();
            case single -> single();
            case relays -> relays();
            case latency -> latency();
            case capture -> capture();
            case growth -> growth();
            case profile -> profile();
            case claim -> claim();
            case rest -> rest();
            case interference -> interference();
            case deployment -> deployment();
            case overload -> overload();
        }
    }

    private void drain() throws Exception {
        Table table = backlog(Kind.drain, new Work(plan.backlog(), AGGREGATES));
        report.headline("drain_vs_gruelbox", table.ratio(OUTBOX, "gruelbox", Drain.RATE));
        report.headline("drain_vs_debezium", table.ratio(OUTBOX, "debezium", Drain.RATE));
        if (lab.contenders().keySet().stream().anyMatch(each -> each.name().equals("debezium-large"))) {
            report.headline("drain_vs_debezium_large", table.ratio(OUTBOX, "debezium-large", Drain.RATE));
        }
        if (lab.outbox(THROUGHPUT).isPresent()) {
            report.headline("drain_throughput_vs_debezium", table.ratio(THROUGHPUT, "debezium", Drain.RATE));
        }
        report.headline("drain_vs_hand", table.ratio(OUTBOX, "hand-read", Drain.RATE));
        report.headline("drain_cpu_vs_hand", table.ratioOfSums(OUTBOX, "hand-read", Processors.DATABASE_AND_RELAY));
    }

    private void hot() throws Exception {
        Table table = backlog(Kind.hot, new Work(plan.hot(), HOT_AGGREGATES));
        report.headline("drain_hot_vs_debezium", table.ratio(OUTBOX, "debezium", Drain.RATE));
        report.headline("drain_hot_vs_gruelbox", table.ratio(OUTBOX, "gruelbox", Drain.RATE));
    }

    private void single() throws Exception {
        Table table = backlog(Kind.single, new Work(plan.hot(), 1));
        report.headline("drain_single_vs_debezium", table.ratio(OUTBOX, "debezium", Drain.RATE));
    }

    private void relays() throws Exception {
        Optional<Map.Entry<PayaraOutbox, Topic>> outbox = lab.outbox(OUTBOX);
        if (outbox.isPresent()) {
            Work work = new Work(plan.backlog(), AGGREGATES);
            Table table = report.table("relays", "Relays on one database, draining " + work, "servers");
            new Relays(lab, outbox.get().getKey(), outbox.get().getValue(), failures)
                    .measure(table, work, plan.rounds());
            report.headline("drain_2_relays", table.ratio("2 relays", "1 relay", Drain.RATE));
            report.headline("drain_4_relays", table.ratio("4 relays", "1 relay", Drain.RATE));
        }
    }

    private Table backlog(Kind kind, Work work) throws Exception {
        Table table = report.table(kind.name(), "Draining " + work, CONTENDER);
        drain.measure(table, work, plan.rounds());
        return table;
    }

    /** Those whose applications write, and that are not there for backlogs alone. */
    private Map<Writing, Topic> steady() {
        Map<Writing, Topic> steady = new LinkedHashMap<>();
        lab.contenders().forEach((contender, topic) -> {
            if (contender instanceof Writing writing && !BACKLOGS_ONLY.contains(contender.name())) {
                steady.put(writing, topic);
            }
        });
        return steady;
    }

    private void latency() throws Exception {
        Map<Writing, Topic> writers = steady();
        Writing debezium = writers.keySet().stream()
                .filter(each -> each.name().equals("debezium"))
                .findAny()
                .orElse(null);
        // A quick run has no time to warm a second server up.
        if (debezium == null || plan.extension().isZero()) {
            latency(writers);
            return;
        }
        try (WrittenInServer written = new WrittenInServer(debezium, lab.writerBeside(debezium))) {
            written.server().awaitReady();
            writers.put(written, writers.get(debezium));
            latency(writers);
        }
    }

    private void latency(Map<Writing, Topic> writers) throws Exception {
        traffic.warmUp(writers);
        traffic.warmUpAt(Collections.max(plan.rates()), writers);
        Latency latency = new Latency(writers, traffic, failures);
        for (int perSecond : plan.rates()) {
            String title = String.format(Locale.ROOT, "From commit to consumer at %,d events/s", perSecond);
            Table table = report.table("latency" + perSecond, title, CONTENDER);
            latency.measure(table, new Traffic.Phase(perSecond, plan.seconds(), 1), plan.rounds());
            if (perSecond == 200) {
                report.headline("latency200_p50_ms", table.median(OUTBOX, Latency.MEDIAN));
                report.headline("latency200_p99_ms", table.median(OUTBOX, Latency.P99));
                report.headline("latency200_vs_gruelbox", table.ratio(OUTBOX, "gruelbox", Latency.MEDIAN));
            }
        }
    }

    private void capture() throws Exception {
        Table table = report.table("capture", "Capture throughput with the relay off", "transaction");
        Capture.measure(lab, table, plan.captures(), plan.extension());
        Capture.HEADLINES.forEach((key, row) -> report.headline(key, table.median(row, Capture.RATIO)));
    }

    private void growth() throws Exception {
        Table table = report.table("growth", "Draining by backlog size", "contender, events");
        Plan.Large large = plan.large();
        Growth growth = new Growth(table, new Work(plan.backlog(), AGGREGATES), new Work(large.events(), AGGREGATES));
        List<Contender> order = new ArrayList<>(lab.contenders().keySet());
        order.removeIf(contender -> !large.contenders().contains(contender.name()));
        Rounds.alternate(large.rounds(), order, (contender, round) -> {
            Drain alone = new Drain(Map.of(contender, lab.contenders().get(contender)), lab.broker(), failures);
            failures.alone(contender.name(), () -> growth.measure(contender, alone));
        });
        report.headline("drain_growth", growth.kept(OUTBOX));
        report.headline("drain_growth_vs_hand", growth.kept(OUTBOX) / growth.kept("hand-delete"));
        report.headline("drain_growth_vs_debezium", growth.kept(OUTBOX) / growth.kept("debezium"));
    }

    private void profile() throws Exception {
        Work work = new Work(plan.backlog(), AGGREGATES);
        Table table = report.table("profile", "Drain profile, µs/event: " + work, "thread or statement");
        for (String name : new String[] {OUTBOX, THROUGHPUT}) {
            Optional<Map.Entry<PayaraOutbox, Topic>> outbox = lab.outbox(name);
            if (outbox.isPresent()) {
                new Profile(outbox.get().getKey(), outbox.get().getValue()).measure(table, work);
            }
        }
    }

    private void claim() throws Exception {
        Optional<Map.Entry<PayaraOutbox, Topic>> outbox = lab.outbox(OUTBOX);
        if (outbox.isPresent()) {
            Table table = report.table("claim", "Poll duration at 200 events/s", "tables");
            Claim claim = new Claim(outbox.get().getKey(), outbox.get().getValue());
            String burdened = claim.measure(table, plan);
            report.headline("claim_degradation", table.ratio(burdened, Claim.FRESH, Claim.MEAN));
        }
    }

    private void rest() throws Exception {
        Table table = report.table("rest", "Idle for " + plan.idle() + " s", CONTENDER);
        new Rest(steady().keySet(), failures).measure(table, plan.idle());
        report.headline("idle_statements_per_s", table.median(OUTBOX, Rest.STATEMENTS));
    }

    private void interference() throws Exception {
        Table table = report.table("interference", "Application performance during a drain", CONTENDER);
        Optional<Map.Entry<PayaraOutbox, Topic>> outbox = lab.outbox(OUTBOX);
        if (outbox.isPresent()) {
            failures.alone(
                    IN_SERVER,
                    () -> interference(
                            table,
                            IN_SERVER,
                            outbox.get().getKey(),
                            outbox.get().getValue()));
            failures.alone(UNTHROTTLED, () -> unthrottled(table));
        }
        report.headline("interference_speed", table.median(IN_SERVER, Interference.SPEED));
        report.headline("interference_p99", table.median(IN_SERVER, Interference.P99));
        new Interference(lab.contenders(), Duration.ofSeconds(2), failures)
                .measure(table, new Work(EXTERNAL_LOAD_BACKLOG, AGGREGATES), plan.rounds());
    }

    private void unthrottled(Table table) throws Exception {
        try (PayaraOutbox server =
                        lab.configured(lab.unusedName("unthrottled"), Map.of("outbox.relay.throttle", "off"));
                Topic topic = lab.topic(server)) {
            server.awaitReady();
            new Drain(Map.of(server, topic), lab.broker(), failures)
                    .warmUp(new Work(plan.backlog(), AGGREGATES), plan.warmUps());
            interference(table, UNTHROTTLED, server, topic);
        }
    }

    private void interference(Table table, String row, PayaraOutbox server, Topic topic) throws Exception {
        ServerInterference interference = new ServerInterference(server, topic);
        interference.prepare(LOAD_WARM_UP);
        interference.measure(table, row, new Work(2 * plan.backlog(), AGGREGATES), plan.rounds());
    }

    private void deployment() throws Exception {
        Table table = report.table("deployment", "Deploying the quickstart on Payara Micro", "application");
        new Deployment(lab).measure(table, plan.rounds());
        report.headline("deployment_ratio", table.ratio(Deployment.KAFKA, Deployment.WITHOUT, Deployment.SECONDS));
        report.headline(
                "deployment_local_ratio", table.ratio(Deployment.LOCAL, Deployment.WITHOUT, Deployment.SECONDS));
    }

    private void overload() throws Exception {
        Table table = report.table("overload", "Highest steady rate and overload", CONTENDER);
        Overload overload = new Overload(traffic, plan.stress());
        traffic.warmUp(steady());
        for (Map.Entry<Writing, Topic> entry : steady().entrySet()) {
            Writing contender = entry.getKey();
            failures.alone(contender.name(), () -> overload(overload, table, contender, entry.getValue()));
        }
        report.headline("sustained_vs_debezium", table.ratio(OUTBOX, "debezium-jpa", Overload.SUSTAINED));
        report.headline("sustained_per_s", table.median(OUTBOX, Overload.SUSTAINED));
        report.headline("overload_throughput", table.median(OUTBOX, Overload.KEPT));
        report.headline("overload_back_s", table.median(OUTBOX, Overload.BACK));
    }

    private void overload(Overload overload, Table table, Writing contender, Topic topic) throws Exception {
        if (!contender.name().equals("debezium")) {
            overload.measure(table, contender, topic, Overload.WARM_UP_EVENTS);
            return;
        }
        try (WrittenInServer written = new WrittenInServer(contender, lab.writerBeside(contender))) {
            written.server().awaitReady();
            overload.measure(table, written, topic, Overload.COLD_WARM_UP_EVENTS);
        }
    }
}
