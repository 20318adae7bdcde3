package org.eeoutbox.bench.compare;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.eeoutbox.bench.Spread;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.Postgres;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bin/bench stores}: what idle tenant databases cost the busy ones. */
@Command(name = "stores")
@NullMarked
final class Stores implements Callable<Integer> {

    private record Size(int few, int many, int probed, Duration warmUp, Duration round) {}

    private static final Size FULL = new Size(20, 200, 100, Duration.ofSeconds(35), Duration.ofSeconds(12));
    private static final Size QUICK = new Size(10, 30, 20, Duration.ofSeconds(5), Duration.ofSeconds(4));

    /** Time for the pools to close the connections with which new stores were checked. */
    private static final Duration SETTLE =
            StoresServer.IDLE_TIMEOUT.multipliedBy(2).plusSeconds(2);

    @Option(names = "--rounds")
    private int rounds = 3;

    @Option(names = "--quick")
    private boolean quick;

    @Option(names = "--jvm")
    private List<String> jvm = new ArrayList<>();

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Stores()).execute(arguments));
    }

    @Override
    public Integer call() throws SQLException, InterruptedException, IOException {
        long start = System.nanoTime();
        Size size = quick ? QUICK : FULL;
        Path directory = Path.of("benchmarks/target/run").toAbsolutePath();
        Path war = Path.of("integration-tests/faults/stores-app/target/stores.war");
        Run.say("Starting the servers and creating " + size.many() + " databases");
        try (Postgres postgres = Postgres.builder()
                        .config("max_connections", "1000")
                        .config("shared_buffers", "1GB")
                        .config("checkpoint_timeout", "1h")
                        .config("max_wal_size", "16GB")
                        .start();
                KafkaBroker broker = KafkaBroker.builder().fast().start();
                Topic topic = new Topic(broker, StoresServer.TOPIC);
                StoresServer server = new StoresServer(directory, war, jvm, postgres, broker, size.many())) {
            Table load = measureLoad(new StoresLoad(server, topic), size);
            System.out.println(load.markdown());
            server.clearBusyStores();
            Run.say("Measuring single commits");
            try (StoresLatency probes = new StoresLatency(server, broker)) {
                Table latency = probes.measure(size.probed());
                System.out.println(latency.markdown());
                System.out.println(targets(load, latency, size.few(), size.many()));
            }
        }
        System.err.println(
                "The run took " + Duration.ofNanos(System.nanoTime() - start).toSeconds() + " s.");
        return 0;
    }

    /** Measures both numbers of stores in every round, in alternating order, and leaves the greater one listed. */
    private Table measureLoad(StoresLoad load, Size size) throws SQLException, InterruptedException {
        StoresServer server = load.server();
        Table table = new Table(StoresServer.BUSY + " busy stores among idle ones", "stores");
        int listed = rounds % 2 == 0 ? size.many() : size.few();
        server.list(listed);
        Run.say("Warming up");
        load.measure(new Table("", ""), "", size.warmUp());
        for (int turn = 0; turn < 2 * rounds; turn++) {
            server.clearBusyStores();
            if (turn % 2 == 1) {
                listed = listed == size.few() ? size.many() : size.few();
                Run.say("Listing " + listed + " stores");
                server.list(listed);
                Thread.sleep(SETTLE.toMillis());
            }
            Run.say("Measuring with " + listed + " stores");
            load.measure(table, Integer.toString(listed), size.round());
        }
        return table;
    }

    /**
     * A Markdown table. A thread or connection per idle store would show as a growth of 1, and waiting for a poll as
     * hundreds of milliseconds.
     */
    static String targets(Table load, Table latency, int few, int many) {
        String more = Integer.toString(many);
        String fewer = Integer.toString(few);
        double throughput = Spread.median(load.ratios(more, fewer, List.of(StoresLoad.RATE)));
        double threads = difference(load, more, fewer, StoresLoad.THREADS) / (many - few);
        double connections = difference(load, more, fewer, StoresLoad.CONNECTIONS) / (many - few);
        double delay = difference(latency, StoresLatency.IDLE_ROW, StoresLatency.BUSY_ROW, StoresLatency.P50);
        return "| figure | measured | target | result |\n|---|---|---|---|\n"
                + line("throughput, " + many + " / " + few + " stores", throughput, "at least 0.8", throughput >= 0.8)
                + line("threads per additional idle store", threads, "at most 0.05", threads <= 0.05)
                + line("connections per additional idle store", connections, "at most 0.05", connections <= 0.05)
                + line("p50 from commit to arrival, idle minus busy, ms", delay, "at most 20", delay <= 20);
    }

    private static double difference(Table table, String row, String base, String column) {
        return table.median(row, column).orElseThrow()
                - table.median(base, column).orElseThrow();
    }

    private static String line(String figure, double measured, String target, boolean met) {
        return String.format(
                Locale.ROOT, "| %s | %.2f | %s | %s |%n", figure, measured, target, met ? "met" : "missed");
    }
}
