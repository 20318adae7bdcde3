package org.eeoutbox.bench.compare;

import static java.util.Objects.requireNonNull;
import static org.eeoutbox.bench.compare.Variant.KAFKA_THREADS;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bin/bench consumers}: the {@link Target}s, concurrency and connectors on Kafka, and heap by backlog. */
@Command(name = "consumers")
@NullMarked
final class Consumers implements Callable<Integer> {

    static final String MODULITH = "modulith-listener";
    static final String NAMASTACK = "namastack";

    private static final String QUICKSTART = "quickstart";

    @Option(names = "--rounds")
    private int rounds = 3;

    @Option(names = "--tables", split = ",")
    private List<String> tables = List.of(Target.EVERY, FirstMinute.TABLE, "kafka", "heap", "connectors", QUICKSTART);

    @Option(names = "--jvm")
    private List<String> jvm = new ArrayList<>();

    /** All backlogs are proportional to it. */
    @Option(names = "--aggregates")
    private int aggregates = 1_000;

    @Option(names = "--warm-up")
    private Duration warmUp = Duration.ofSeconds(75);

    @Option(names = "--first-minute")
    private Duration firstMinute = Duration.ofMinutes(1);

    /** The same application with another version's libraries. */
    @Option(names = "--baseline")
    private @Nullable Path baselineWar;

    @Option(names = "--benchmarks")
    private Path benchmarks = Path.of("benchmarks");

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Consumers())
                .setOverwrittenOptionsAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws SQLException, InterruptedException, IOException {
        long start = System.nanoTime();
        Run.say("Starting the servers");
        Failures failures = new Failures();
        try (Lab lab = Lab.open(site(), peers(), failures)) {
            if (!lab.missing().isEmpty()) {
                return 1;
            }
            Map<String, String> configuration = configuration(lab);
            if (tables.contains(FirstMinute.TABLE)) {
                System.out.println(new FirstMinute(lab, configuration, backlog(), firstMinute).measure(rounds));
            }
            if (!List.of(FirstMinute.TABLE, QUICKSTART).containsAll(tables)) {
                try (PayaraOutbox server = lab.configured("outbox", configuration);
                        PayaraOutbox baseline =
                                baselineWar == null ? null : lab.server("baseline", baselineWar, configuration);
                        Producer<String, String> producer = KafkaFeed.producer(lab.kafka())) {
                    server.awaitReady();
                    measure(lab, server, baseline, producer);
                }
            }
            if (tables.contains(QUICKSTART)) {
                Run.say("Deploying the quickstart");
                System.out.println(new KafkaQuickstart(lab).measure(rounds));
            }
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

    private Lab.Site site() {
        Path root = benchmarks.toAbsolutePath();
        return new Lab.Site(
                root.resolve("target/run"),
                root.resolve("app/target/bench-consumers.war"),
                root.resolveSibling("outbox-ra/rar/target/outbox-ra.rar"),
                root,
                jvm);
    }

    private Map<String, String> configuration(Lab lab) {
        Map<String, String> configuration = new HashMap<>();
        // A baseline may be release 10, which lacks set 5.
        configuration.put("outbox.defaults", baselineWar == null ? "5" : "4");
        Stream.of(Variant.values()).forEach(variant -> configuration.putAll(variant.configure(lab.kafka())));
        configuration.put(
                "outbox.channels",
                Stream.of(Variant.values())
                        .filter(Variant::isLocalChannel)
                        .filter(variant -> baselineWar == null || !variant.isOnlyForNamastack())
                        .map(Variant::channel)
                        .collect(Collectors.joining(",")));
        configuration.putAll(KafkaFeed.channel(lab.kafka(), "serial", 1));
        configuration.putAll(KafkaFeed.channel(lab.kafka(), "concurrent", KAFKA_THREADS));
        configuration.putAll(KafkaFeed.channel(lab.kafka(), "fast", KAFKA_THREADS));
        configuration.putAll(KafkaFeed.channel(lab.kafka(), "own-single", 0, "outbox-kafka"));
        configuration.putAll(KafkaFeed.channel(lab.kafka(), "single", 0, "smallrye-kafka"));
        boolean connectors = tables.contains("connectors");
        Map.ofEntries(
                        Map.entry(Variant.KAFKA.channel(), connectors || needs(Variant.KAFKA)),
                        Map.entry(Variant.KAFKA_BATCHED.channel(), needs(Variant.KAFKA_BATCHED)),
                        Map.entry("own-single", connectors),
                        Map.entry("single", connectors))
                .forEach((channel, enabled) ->
                        configuration.put("mp.messaging.incoming." + channel + ".enabled", enabled.toString()));
        return configuration;
    }

    private void measure(
            Lab lab, PayaraOutbox server, @Nullable PayaraOutbox baseline, Producer<String, String> producer)
            throws SQLException, InterruptedException, IOException {
        Database database = server.database();
        Effects effects = new Effects(database);
        Map<Variant, MeasuredConsumer> variants = variants(server, producer, effects);
        if (baseline != null) {
            baseline.awaitReady();
            variants.put(Variant.BASELINE, MeasuredConsumer.local(baseline, Variant.BASELINE));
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
            Run.say("Measuring the heap");
            Table table = new Table("Peak heap after GC during a drain", "consumer");
            heap(table, requireNonNull(variants.get(Variant.LOCAL)), 10 * aggregates);
            // Twice the read-ahead limit, so that both backlogs fill it.
            heap(table, fast, 20 * aggregates);
            System.out.println(table.markdown());
        }
    }

    /** Those in the server. A feed counts its channel's sequences, so all tables share it. */
    private static Map<Variant, MeasuredConsumer> variants(
            PayaraOutbox server, Producer<String, String> producer, Effects effects) {
        Map<Variant, MeasuredConsumer> consumers = new EnumMap<>(Variant.class);
        for (Variant variant : Variant.values()) {
            if (variant.isPeer() || variant == Variant.BASELINE) {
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
        TargetRun run = new TargetRun(selected(), consumers, backlog());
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
        if (baselineWar != null) {
            targets.add(Target.CPU);
        }
        return targets;
    }

    private boolean needs(Variant variant) {
        return Target.variants(selected()).contains(variant);
    }

    private void kafka(Lab lab, MeasuredConsumer concurrent, MeasuredConsumer serial, MeasuredConsumer fast)
            throws SQLException, InterruptedException {
        // Each takes about as long as the other.
        Work many = new Work(3 * aggregates, aggregates);
        Work few = new Work(aggregates / 5, aggregates);
        Run.say("Warming up the Kafka consumers");
        fast.warmUp(many, warmUp.dividedBy(5));
        concurrent.warmUp(few, Duration.ZERO);
        serial.warmUp(new Work(10, aggregates), Duration.ZERO);
        Run.say("Measuring the Kafka consumers");
        Table table = new Table("A Kafka consumer whose call waits 20 ms", "setting");
        compare(table, lab, new Side(concurrent, many), new Side(serial, few));
        System.out.println(table.markdown(List.of(Drain.RATE, "ratio")));
    }

    private void connectors(Lab lab, String setting, MeasuredConsumer own, MeasuredConsumer smallRye, int perAggregate)
            throws SQLException, InterruptedException {
        Work work = new Work(perAggregate * aggregates, aggregates);
        Run.say("Warming up the connectors, " + setting);
        // In turns, since they share most of their code.
        for (MeasuredConsumer each : List.of(own, smallRye, own, smallRye)) {
            each.warmUp(work, warmUp.dividedBy(8));
        }
        Run.say("Measuring the connectors");
        Table table = new Table("A Kafka consumer of " + work + ", " + setting, "connector");
        compare(table, lab, new Side(own, work), new Side(smallRye, work));
        List<String> columns = new ArrayList<>(List.of(Drain.RATE, "ratio"));
        columns.addAll(Processors.DATABASE_AND_RELAY);
        System.out.println(table.markdown(columns));
    }

    private record Side(MeasuredConsumer consumer, Work work) {
        double measure(Table table, Lab lab) throws SQLException, InterruptedException {
            return consumer.measureRate(table, work, lab.broker());
        }
    }

    /** Measures both in every round, in alternating order, and adds each round's ratio. */
    private void compare(Table table, Lab lab, Side subject, Side baseline) throws SQLException, InterruptedException {
        for (int round = 0; round < rounds; round++) {
            boolean subjectFirst = round % 2 == 0;
            double first = (subjectFirst ? subject : baseline).measure(table, lab);
            double second = (subjectFirst ? baseline : subject).measure(table, lab);
            table.add(subject.consumer().name(), "ratio", subjectFirst ? first / second : second / first);
            table.add(baseline.consumer().name(), "ratio", 1);
        }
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
