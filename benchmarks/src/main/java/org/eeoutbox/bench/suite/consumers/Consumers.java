package org.eeoutbox.bench.suite.consumers;

import static java.util.Objects.requireNonNull;
import static org.eeoutbox.bench.suite.consumers.Variant.KAFKA_THREADS;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.apache.kafka.clients.producer.Producer;
import org.eeoutbox.bench.cli.Checkout;
import org.eeoutbox.bench.cli.Subcommand;
import org.eeoutbox.bench.contenders.Contender;
import org.eeoutbox.bench.contenders.Database;
import org.eeoutbox.bench.contenders.Distance;
import org.eeoutbox.bench.contenders.Lab;
import org.eeoutbox.bench.contenders.PayaraOutbox;
import org.eeoutbox.bench.contenders.Peer;
import org.eeoutbox.bench.contenders.Work;
import org.eeoutbox.bench.harness.Failures;
import org.eeoutbox.bench.harness.Processors;
import org.eeoutbox.bench.harness.Progress;
import org.eeoutbox.bench.harness.Rounds;
import org.eeoutbox.bench.harness.Table;
import org.eeoutbox.bench.report.RecordFile;
import org.eeoutbox.bench.report.Report;
import org.eeoutbox.bench.suite.drain.Drain;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bin/bench consumers}: the {@link Target}s, concurrency and connectors on Kafka, and heap by backlog. */
@Command(name = "consumers", header = "Throughput and latency of consumers.", description = """
        Fails if an effect is missing, repeated or out of order. --baseline needs --tables local, and
        compares the servers' CPU time per event. Its tables:
          defaults       local and Kafka consumers on the defaults, and
                         Spring Modulith's listeners
          local          local delivery on eight threads, like those listeners;
                         with defaults, also a Kafka consumer on eight
          batches        local delivery with batch-size 50 and 1
          kafka-batches  the same from Kafka
          failures       batches with one failing event in a hundred
          quarantine     on-failure=park while nothing fails
          latency        from commit to effect with batch-size 50 and 1
          namastack      local delivery and namastack-outbox's handlers,
                         each with and without an inbox
          targets        the eight above, which print their ratios beside
                         the targets
          first-minute   local delivery and Spring Modulith in new JVMs,
                         without a warm-up; about 3 minutes per round
          kafka          a slow Kafka consumer at concurrency 16 and 1
          export         from a local channel to Kafka, by a consumer and
                         by an observer
          heap           heap at ten times the backlog
          connectors     outbox-kafka and smallrye-kafka
          quickstart     its size and deployment time with each of them""")
@NullMarked
public final class Consumers implements Subcommand {

    static final String MODULITH = "modulith-listener";
    static final String NAMASTACK = Peer.NAMASTACK;

    private static final String QUICKSTART = "quickstart";
    private static final String WAR = Checkout.APP + "/target/bench-consumers.war";
    private static final String KAFKA_QUICKSTART = "integration-tests/servers/quickstart";
    private static final List<String> TABLES = List.of(
            Target.DEFAULTS,
            "local",
            "kafka",
            "heap",
            "connectors",
            QUICKSTART,
            "batches",
            "kafka-batches",
            "failures",
            "quarantine",
            "latency",
            NAMASTACK,
            Target.EVERY,
            Export.TABLE,
            FirstMinute.TABLE);

    @Option(names = "--rounds", paramLabel = "N", description = "Default: ${DEFAULT-VALUE}.")
    private int rounds = 3;

    @Option(names = "--tables", split = ",", paramLabel = "NAME", description = "Default: all.")
    private List<String> tables = TABLES;

    @Option(names = "--distance", paramLabel = "TIME", description = Distance.HELP)
    private Distance distance = Distance.NONE;

    @Option(names = "--jvm", paramLabel = "OPTION", description = "An option of the server's JVM; repeatable.")
    private List<String> jvm = new ArrayList<>();

    @Option(names = "--aggregates", paramLabel = "N", description = "Scales all backlogs (default 1000).")
    private int aggregates = 1_000;

    @Option(names = "--record", description = "Add the targets' rates to benchmarks/recorded.json.")
    private boolean record;

    private final Report report = new Report();

    @Option(names = "--warm-up", hidden = true)
    private Duration warmUp = Duration.ofSeconds(75);

    @Option(names = "--first-minute", hidden = true)
    private Duration firstMinute = Duration.ofMinutes(1);

    @Option(names = "--baseline", paramLabel = "DIR", description = "Also measure this built checkout.")
    private @Nullable Path baselineCheckout;

    @Override
    public void validate() {
        Subcommand.requireKnown("--tables", tables, TABLES);
        Checkout.requireBuilt("--baseline", baselineCheckout, WAR);
        List<String> paired = tables.stream()
                .filter(table -> !table.equals(FirstMinute.TABLE))
                .toList();
        if (baselineCheckout != null && (paired.isEmpty() || !paired.stream().allMatch("local"::equals))) {
            throw new IllegalArgumentException(
                    "--baseline needs --tables local, so that both servers do the same work; only first-minute may be added");
        }
    }

    @Override
    public List<String> modules() {
        List<String> modules = new ArrayList<>(List.of(Checkout.APP, Checkout.PEERS, "benchmarks/modulith"));
        modules.add("benchmarks/" + NAMASTACK);
        if (tables.contains(QUICKSTART)) {
            modules.addAll(List.of(Checkout.QUICKSTART, KAFKA_QUICKSTART));
        }
        return modules;
    }

    @Override
    public List<String> artifacts() {
        return tables.contains(QUICKSTART)
                ? List.of(WAR, Export.WAR, Checkout.QUICKSTART_WAR, KAFKA_QUICKSTART + "/target/shop.war")
                : List.of(WAR, Export.WAR);
    }

    @Override
    public Integer call() throws Exception {
        long start = System.nanoTime();
        Progress.say("Starting the servers");
        Failures failures = new Failures();
        try (Lab lab = Lab.open(Lab.Site.of("", WAR, jvm), peers(), distance, failures)) {
            if (!lab.missing().isEmpty()) {
                return 1;
            }
            report.setting(RecordFile.WORKLOAD, RecordFile.FULL + (distance.proxied() ? "@" + distance.label() : ""));
            report.setting(RecordFile.ONLY, "consumers");
            lab.describe(report);
            System.out.println(report.setup());
            Map<String, String> configuration =
                    new ServerSettings(lab, Target.variants(selected()), tables).configuration();
            if (tables.contains(FirstMinute.TABLE)) {
                System.out.println(new FirstMinute(lab, configuration, backlog(), firstMinute).measure(rounds));
            }
            if (!List.of(FirstMinute.TABLE, QUICKSTART, Export.TABLE).containsAll(tables)) {
                try (PayaraOutbox server = lab.configured("outbox", configuration);
                        PayaraOutbox baseline = baselineCheckout == null
                                ? null
                                : lab.server("baseline", baselineCheckout.resolve(WAR), configuration);
                        Producer<String, String> producer = KafkaFeed.producer(lab.kafka())) {
                    server.awaitReady();
                    measure(lab, server, baseline, producer);
                }
            }
            if (tables.contains(Export.TABLE)) {
                Progress.say("Measuring the export");
                System.out.println(new Export(lab, 5 * aggregates).measure(rounds));
            }
            if (tables.contains(QUICKSTART)) {
                Progress.say("Deploying the quickstart");
                System.out.println(new KafkaQuickstart(lab).measure(rounds));
            }
        }
        if (record) {
            RecordFile.in(Path.of("benchmarks")).add(report);
        }
        System.err.println("Each event took effect once. The run took "
                + Duration.ofNanos(System.nanoTime() - start).toSeconds() + " s.");
        return 0;
    }

    private List<String> peers() {
        return Target.variants(selected()).stream()
                .filter(Variant::isPeer)
                .map(variant -> variant == Variant.MODULITH ? MODULITH : NAMASTACK)
                .distinct()
                .toList();
    }

    private void measure(
            Lab lab, PayaraOutbox server, @Nullable PayaraOutbox baseline, Producer<String, String> producer)
            throws SQLException, InterruptedException, IOException {
        Database database = server.database();
        Effects effects = new Effects(database);
        Map<Variant, MeasuredConsumer> variants = variants(server, producer, effects, each -> !each.isBaseline());
        if (baseline != null) {
            baseline.awaitReady();
            variants.putAll(variants(baseline, producer, new Effects(baseline.database()), Variant::isBaseline));
        }
        var serial =
                new MeasuredConsumer("concurrency 1", server, new KafkaFeed(producer, "serial", database), effects);
        var concurrent = new MeasuredConsumer(
                "concurrency " + KAFKA_THREADS, server, new KafkaFeed(producer, "concurrent", database), effects);
        var fast = new MeasuredConsumer("EE Outbox, Kafka", server, new KafkaFeed(producer, "fast", database), effects);
        if (!selected().isEmpty()) {
            targets(lab, variants, new EffectLatency(server, effects));
        }
        if (tables.contains("kafka")) {
            kafka(lab, concurrent, serial, fast);
        }
        if (tables.contains("connectors")) {
            BiFunction<String, Feed, MeasuredConsumer> on =
                    (connector, feed) -> new MeasuredConsumer(connector, server, feed, effects);
            connectors(
                    lab,
                    "concurrency " + KAFKA_THREADS,
                    on.apply(
                            "outbox-kafka",
                            requireNonNull(variants.get(Variant.KAFKA)).feed()),
                    on.apply("smallrye-kafka", fast.feed()),
                    5);
            connectors(
                    lab,
                    "one event at a time",
                    on.apply("outbox-kafka", new KafkaFeed(producer, "own-single", database)),
                    on.apply("smallrye-kafka", new KafkaFeed(producer, "single", database)),
                    2);
        }
        if (tables.contains("heap")) {
            Progress.say("Measuring the heap");
            Table table = new Table("Peak heap after GC during a drain", "consumer");
            heap(table, requireNonNull(variants.get(Variant.LOCAL)), 10 * aggregates);
            // Twice the read-ahead limit, so that both backlogs fill it.
            heap(table, fast, 20 * aggregates);
            System.out.println(table.markdown());
        }
    }

    /** Those in the server. A feed counts its channel's sequences, so all tables share it. */
    private static Map<Variant, MeasuredConsumer> variants(
            PayaraOutbox server, Producer<String, String> producer, Effects effects, Predicate<Variant> inServer) {
        Map<Variant, MeasuredConsumer> consumers = new EnumMap<>(Variant.class);
        for (Variant variant : Variant.values()) {
            if (variant.isPeer() || !inServer.test(variant)) {
                continue;
            }
            Feed feed = variant.readsKafka()
                    ? new KafkaFeed(producer, variant.channel(), server.database())
                    : new LocalFeed(server, effects, variant);
            consumers.put(variant, new MeasuredConsumer(variant.row(), server, feed, effects));
        }
        return consumers;
    }

    private void targets(Lab lab, Map<Variant, MeasuredConsumer> consumers, EffectLatency latency)
            throws SQLException, InterruptedException {
        for (Contender peer : lab.contenders().keySet()) {
            if (peer.name().equals(MODULITH)) {
                consumers.put(Variant.MODULITH, MeasuredConsumer.modulith(peer));
            } else {
                consumers.putAll(NamastackFeed.consumers(peer));
            }
        }
        TargetRun run = new TargetRun(selected(), consumers, backlog(), report);
        run.warmUp(warmUp);
        run.measureRates(rounds, lab.broker());
        run.measureLatencies(rounds, latency);
        run.printRatios();
    }

    private Work backlog() {
        return new Work(5 * aggregates, aggregates);
    }

    private List<Target> selected() {
        List<Target> targets = new ArrayList<>(Target.selectedBy(tables));
        if (baselineCheckout != null) {
            targets.add(Target.CPU);
        }
        return targets;
    }

    private void kafka(Lab lab, MeasuredConsumer concurrent, MeasuredConsumer serial, MeasuredConsumer fast)
            throws SQLException, InterruptedException {
        // Each takes about as long as the other.
        Work many = new Work(3 * aggregates, aggregates);
        Work few = new Work(aggregates / 5, aggregates);
        Progress.say("Warming up the Kafka consumers");
        fast.warmUp(many, warmUp.dividedBy(5));
        fast.warmUpUntilQuiet(many, warmUp);
        concurrent.warmUp(few, Duration.ZERO);
        serial.warmUp(new Work(10, aggregates), Duration.ZERO);
        Progress.say("Measuring the Kafka consumers");
        Table table = new Table("A Kafka consumer whose call waits 20 ms", "setting");
        compare(table, lab, new Side(concurrent, many), new Side(serial, few));
        System.out.println(table.markdown(List.of(Drain.RATE, "ratio")));
    }

    private void connectors(Lab lab, String setting, MeasuredConsumer own, MeasuredConsumer smallRye, int perAggregate)
            throws SQLException, InterruptedException {
        Work work = new Work(perAggregate * aggregates, aggregates);
        Progress.say("Warming up the connectors, " + setting);
        // In turns, since they share most of their code.
        for (MeasuredConsumer each : List.of(own, smallRye, own, smallRye)) {
            each.warmUp(work, warmUp.dividedBy(8));
        }
        own.warmUpUntilQuiet(work, warmUp);
        Progress.say("Measuring the connectors");
        Table table = new Table("A Kafka consumer of " + work + ", " + setting, "connector");
        compare(table, lab, new Side(own, work), new Side(smallRye, work));
        List<String> columns = new ArrayList<>(List.of(Drain.RATE, "ratio"));
        columns.addAll(Processors.DATABASE_AND_RELAY);
        System.out.println(table.markdown(columns));
    }

    private record Side(MeasuredConsumer consumer, Work work) {
        void measure(Table table, Lab lab) throws SQLException, InterruptedException {
            consumer.measureRate(table, work, lab.broker());
        }
    }

    /** Measures both in every round, in alternating order, and adds each round's ratio. */
    private void compare(Table table, Lab lab, Side subject, Side baseline) throws SQLException, InterruptedException {
        Rounds.alternate(rounds, List.of(subject, baseline), (side, round) -> side.measure(table, lab));
        table.addRatios(baseline.consumer().name(), Drain.RATE);
    }

    private void heap(Table table, MeasuredConsumer consumer, int events)
            throws SQLException, InterruptedException, IOException {
        Work work = new Work(events, aggregates);
        double small = consumer.peakHeap(work);
        double large = consumer.peakHeap(new Work(10 * events, aggregates));
        String row = consumer.name() + ", " + work.size() + " events";
        table.add(row, "heap, MB", small);
        table.add(row, "at ten times the backlog, MB", large);
        table.add(row, "ratio", large / small);
    }
}
