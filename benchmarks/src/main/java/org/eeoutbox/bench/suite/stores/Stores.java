package org.eeoutbox.bench.suite.stores;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.eeoutbox.bench.cli.Subcommand;
import org.eeoutbox.bench.contenders.Topic;
import org.eeoutbox.bench.harness.Progress;
import org.eeoutbox.bench.harness.Rounds;
import org.eeoutbox.bench.harness.Spread;
import org.eeoutbox.bench.harness.Table;
import org.eeoutbox.bench.harness.WarmUp;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.Postgres;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bin/bench stores}: what idle tenant databases cost the busy ones. */
@Command(
        name = "stores",
        header = "Threads, connections, throughput and latency with 20 and with 200 databases.",
        description = """
        Five databases are busy. Takes about 5 minutes and 3 GB of disk. --quick has 10 and 30 databases.""")
@NullMarked
public final class Stores implements Subcommand {

    private record Size(int few, int many, int probed, Duration warmUp, Duration round) {}

    private static final String APP = "integration-tests/faults/stores-app";
    private static final String WAR = APP + "/target/stores.war";
    private static final Size FULL = new Size(20, 200, 100, Duration.ofSeconds(35), Duration.ofSeconds(12));
    private static final Size QUICK = new Size(10, 30, 20, Duration.ofSeconds(5), Duration.ofSeconds(4));

    /** Time for the pools to close the connections with which new stores were checked. */
    private static final Duration SETTLE =
            StoresServer.IDLE_TIMEOUT.multipliedBy(2).plusSeconds(2);

    @Option(names = "--rounds", paramLabel = "N", description = "Default: ${DEFAULT-VALUE}.")
    private int rounds = 3;

    @Option(names = "--quick", description = "Only try it out.")
    private boolean quick;

    @Option(names = "--jvm", paramLabel = "OPTION", description = "An option of the server's JVM; repeatable.")
    private List<String> jvm = new ArrayList<>();

    private int listed;

    @Override
    public List<String> modules() {
        return List.of(APP);
    }

    @Override
    public List<String> artifacts() {
        return List.of(WAR);
    }

    @Override
    public List<String> jvmOptions() {
        return List.of("-Xmx256m");
    }

    @Override
    public Integer call() throws SQLException, InterruptedException, IOException {
        long start = System.nanoTime();
        Size size = quick ? QUICK : FULL;
        Path directory = Path.of("benchmarks/target/run").toAbsolutePath();
        Path war = Path.of(WAR);
        Progress.say("Starting the servers and creating " + size.many() + " databases");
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
            Progress.say("Measuring single commits");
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
        List<Integer> counts = rounds % 2 == 0 ? List.of(size.many(), size.few()) : List.of(size.few(), size.many());
        listed = counts.get(0);
        server.list(listed);
        Progress.say("Warming up");
        load.measure(new Table("", ""), "", size.warmUp());
        WarmUp.untilQuiet(
                "the server",
                List.of(server.pid()),
                WarmUp.limit(quick),
                () -> load.measure(new Table("", ""), "", size.round()));
        Rounds.alternate(rounds, counts, (stores, round) -> {
            server.clearBusyStores();
            if (stores != listed) {
                listed = stores;
                Progress.say("Listing " + listed + " stores");
                server.list(listed);
                Thread.sleep(SETTLE.toMillis());
            }
            Progress.say("Measuring with " + listed + " stores");
            load.measure(table, Integer.toString(listed), size.round());
        });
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
