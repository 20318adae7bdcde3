package org.eeoutbox.bench.suite.isolation;

import static java.util.Objects.requireNonNull;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.eeoutbox.bench.harness.Progress;
import org.eeoutbox.bench.harness.Table;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.Postgres;
import org.jspecify.annotations.NullMarked;

/** The rows of {@code bin/bench isolation} in which healthy events compete with many failing retries. */
@NullMarked
record RetriesBenchmark(Postgres postgres, KafkaBroker broker, int parked) {

    /** The application's channel for each row. */
    static final Map<String, String> ROWS = Map.ofEntries(
            Map.entry("retries", "failing"),
            Map.entry("retries-kafka", "kafka"),
            Map.entry("retries-batches", "batched"),
            Map.entry("retries-opened", "failing"),
            Map.entry("retries-opened-kafka", "kafka"));

    static final String CURRENT = "outbox";

    private static final int ROUNDS = 3;
    private static final String CONTROL = "p50 without retries, ms";

    /** Healthy events a second. How many fit between two retries without help depends on the machine. */
    private static final List<Integer> RATES = List.of(30, 100);

    /** Runs the checkouts side by side on Payara, and returns the number of rows in which {@link #CURRENT} misses its limit. */
    int run(Map<String, Path> checkouts, List<String> rows) throws Exception {
        Deque<AutoCloseable> opened = new ArrayDeque<>();
        try {
            Map<String, Function<String, RetryLoad>> versions = new TreeMap<>();
            for (Map.Entry<String, Path> each : checkouts.entrySet()) {
                versions.put(each.getKey(), start(each.getKey(), each.getValue(), opened));
            }
            int missed = 0;
            for (String row : rows) {
                Map<String, RetryLoad> loads = new TreeMap<>();
                versions.forEach((name, load) -> loads.put(name, load.apply(requireNonNull(ROWS.get(row)))));
                Table table = measure(row, loads);
                System.out.println(table.markdown());
                double limit = table.median(CURRENT, CONTROL).orElseThrow() + 2 * PaymentService.SOON_MILLIS;
                missed += RATES.stream()
                                .flatMap(rate -> Stream.of(lagAt(rate), ownLagAt(rate)))
                                .anyMatch(
                                        column -> table.median(CURRENT, column).orElseThrow() > limit)
                        ? 1
                        : 0;
            }
            return missed;
        } finally {
            for (AutoCloseable each : opened) {
                each.close();
            }
        }
    }

    private Function<String, RetryLoad> start(String name, Path checkout, Deque<AutoCloseable> opened)
            throws Exception {
        Progress.say("Starting " + name);
        String settings = IsolationBenchmark.kafkaChannel(broker, name);
        IsolationApplication application = new IsolationApplication(postgres, name, checkout, settings);
        PaymentService service = new PaymentService();
        opened.push(service);
        AppServer server = application.onPayara(service);
        opened.push(server);
        Connection observer = application.database().connect();
        opened.push(observer);
        IsolationIncidents shop =
                new IsolationIncidents(server.uri().resolve(IsolationApplication.ROOT), observer, service);
        shop.warmUp(List.copyOf(ROWS.values()));
        return channel -> new RetryLoad(shop, application.database(), service, channel);
    }

    private Table measure(String row, Map<String, RetryLoad> loads) throws SQLException, InterruptedException {
        Table table = new Table("`" + row + "`: healthy events beside " + parked + " failing ones", "version");
        for (Map.Entry<String, RetryLoad> each : loads.entrySet()) {
            String version = each.getKey();
            RetryLoad load = each.getValue();
            Progress.say("Measuring " + row + " of " + version);
            table.add(version, CONTROL, load.round(RATES.get(0)).lag());
            if (row.contains("opened")) {
                load.parkWithOpenBreaker(parked);
            } else {
                load.park(parked);
            }
            for (int i = 0; i < ROUNDS; i++) {
                for (int rate : RATES) {
                    RetryLoad.Round round = load.round(rate);
                    table.add(version, lagAt(rate), round.lag());
                    table.add(version, ownLagAt(rate), round.ownLag());
                    table.add(version, "own p99 at " + rate + "/s, ms", round.ownP99());
                    table.add(version, "retries/s at " + rate + "/s", round.retries());
                }
            }
            table.add(version, "drain after the fix, s", load.fix());
        }
        return table;
    }

    private static String lagAt(int rate) {
        return "p50 at " + rate + "/s, ms";
    }

    private static String ownLagAt(int rate) {
        return "own " + lagAt(rate);
    }
}
