package org.eeoutbox.bench.compare;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import org.apache.kafka.clients.producer.Producer;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bin/bench consumers}: local delivery against Spring Modulith, concurrency and connectors on Kafka, and heap by backlog. */
@Command(name = "consumers")
@NullMarked
final class Consumers implements Callable<Integer> {

    private static final String MODULITH = "modulith-listener";

    /** The size of Spring Boot's default executor, on which Modulith's listeners run. */
    private static final int LOCAL_THREADS = 8;

    private static final int KAFKA_THREADS = 16;

    @Option(names = "--rounds")
    private int rounds = 3;

    @Option(names = "--tables", split = ",")
    private List<String> tables = List.of("local", "kafka", "heap", "connectors", "quickstart");

    @Option(names = "--jvm")
    private List<String> jvm = new ArrayList<>();

    /** All backlogs are proportional to it. */
    @Option(names = "--aggregates")
    private int aggregates = 1_000;

    @Option(names = "--warm-up")
    private Duration warmUp = Duration.ofSeconds(75);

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
        try (Lab lab = Lab.open(site(), tables.contains("local") ? List.of(MODULITH) : List.of(), failures)) {
            if (!lab.missing().isEmpty()) {
                return 1;
            }
            if (!tables.stream().allMatch("quickstart"::equals)) {
                try (PayaraOutbox server = lab.configured("outbox", configuration(lab));
                        Producer<String, String> producer = KafkaFeed.producer(lab.kafka())) {
                    server.awaitReady();
                    measure(lab, server, producer);
                }
            }
            if (tables.contains("quickstart")) {
                Run.say("Deploying the quickstart");
                System.out.println(new KafkaQuickstart(lab).measure(rounds));
            }
        }
        System.err.println("Each event took effect once. The run took "
                + Duration.ofNanos(System.nanoTime() - start).toSeconds() + " s.");
        return 0;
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
        configuration.put("outbox.consumer.outbox.concurrency", Integer.toString(LOCAL_THREADS));
        configuration.putAll(KafkaFeed.channel(lab.kafka(), "serial", 1));
        configuration.putAll(KafkaFeed.channel(lab.kafka(), "concurrent", KAFKA_THREADS));
        configuration.putAll(KafkaFeed.channel(lab.kafka(), "fast", KAFKA_THREADS));
        configuration.putAll(KafkaFeed.channel(lab.kafka(), "own", KAFKA_THREADS, "outbox-kafka"));
        configuration.putAll(KafkaFeed.channel(lab.kafka(), "own-single", 0, "outbox-kafka"));
        configuration.putAll(KafkaFeed.channel(lab.kafka(), "single", 0, "smallrye-kafka"));
        for (String channel : List.of("own", "own-single", "single")) {
            configuration.put(
                    "mp.messaging.incoming." + channel + ".enabled", Boolean.toString(tables.contains("connectors")));
        }
        return configuration;
    }

    private void measure(Lab lab, PayaraOutbox server, Producer<String, String> producer)
            throws SQLException, InterruptedException, IOException {
        Database database = server.database();
        Effects effects = new Effects(database);
        var local = new MeasuredConsumer("EE Outbox, local", server, Feed.local(server, effects), effects);
        var serial =
                new MeasuredConsumer("concurrency 1", server, new KafkaFeed(producer, "serial", database), effects);
        var concurrent = new MeasuredConsumer(
                "concurrency " + KAFKA_THREADS, server, new KafkaFeed(producer, "concurrent", database), effects);
        var fast = new MeasuredConsumer("EE Outbox, Kafka", server, new KafkaFeed(producer, "fast", database), effects);
        if (tables.contains("local")) {
            local(lab, local);
        }
        if (tables.contains("kafka")) {
            kafka(lab, concurrent, serial, fast);
        }
        if (tables.contains("connectors")) {
            BiFunction<String, String, MeasuredConsumer> on = (connector, channel) -> new MeasuredConsumer(
                    connector,
                    server,
                    channel.equals("fast") ? fast.feed() : new KafkaFeed(producer, channel, database),
                    effects);
            connectors(
                    lab,
                    "concurrency " + KAFKA_THREADS,
                    on.apply("outbox-kafka", "own"),
                    on.apply("smallrye-kafka", "fast"),
                    5);
            connectors(
                    lab,
                    "one event at a time",
                    on.apply("outbox-kafka", "own-single"),
                    on.apply("smallrye-kafka", "single"),
                    2);
        }
        if (tables.contains("heap")) {
            Run.say("Measuring the heap");
            Table table = new Table("Peak heap after GC during a drain", "consumer");
            heap(table, local, 10 * aggregates);
            // Twice the read-ahead limit, so that both backlogs fill it.
            heap(table, fast, 20 * aggregates);
            System.out.println(table.markdown());
        }
    }

    private void local(Lab lab, MeasuredConsumer outbox) throws SQLException, InterruptedException {
        Contender peer = lab.contenders().keySet().iterator().next();
        Effects effects = new Effects(peer.database());
        var modulith = new MeasuredConsumer("Spring Modulith", peer, Feed.modulith(peer, effects), effects);
        Work work = new Work(5 * aggregates, aggregates);
        Run.say("Warming up local delivery");
        modulith.warmUp(work, warmUp);
        outbox.warmUp(work, warmUp);
        Run.say("Measuring local delivery");
        Table table = new Table("Local delivery of " + work + " on " + LOCAL_THREADS + " threads", "contender");
        compare(table, lab, new Side(outbox, work), new Side(modulith, work));
        List<String> columns = new ArrayList<>(List.of(Drain.RATE, "ratio"));
        columns.addAll(Processors.DATABASE_AND_RELAY);
        System.out.println(table.markdown(columns));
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
