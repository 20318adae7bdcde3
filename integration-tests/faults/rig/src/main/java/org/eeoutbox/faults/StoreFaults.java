package org.eeoutbox.faults;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bin/faults --stores}, which has validated the options. */
@Command(name = "faults")
@NullMarked
final class StoreFaults implements Callable<Integer> {

    @Option(names = "--stores")
    private int stores = 3;

    @Option(names = "--runs")
    private int runs = 1;

    @Option(names = "--seed")
    private long seed = 1;

    @Option(names = "--nodes")
    private int nodes = 2;

    @Option(names = "--rate")
    private int rate = 24;

    @Option(names = "--batch-size")
    private int batchSize = 1;

    @Option(names = "--plan")
    private boolean printPlans;

    @Option(names = "--war")
    private Path war = Path.of("integration-tests/faults/stores-app/target/stores.war");

    @Option(names = "--directory")
    private Path directory = Path.of("integration-tests/faults/rig/target/run");

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new StoreFaults()).execute(arguments));
    }

    @Override
    public Integer call() throws SQLException, InterruptedException, IOException {
        List<String> tenants = StoreCluster.tenants(stores);
        List<StorePlan> plans = LongStream.range(seed, seed + runs)
                .mapToObj(each -> StorePlan.of(each, tenants, nodes))
                .toList();
        if (printPlans) {
            plans.forEach(System.out::println);
            return 0;
        }
        Path home = Files.createDirectories(directory).toAbsolutePath();
        System.err.println("Logs: " + home);
        Map<String, String> settings = new HashMap<>();
        StoreRows.CHANNELS.forEach(
                channel -> settings.put("outbox.consumer." + channel + ".batch-size", Integer.toString(batchSize)));
        StoreCluster cluster = new StoreCluster(home, war.toAbsolutePath(), tenants, nodes, settings);
        StoreVerdict all = StoreVerdict.NOTHING;
        try (PrintWriter log = new PrintWriter(Files.newBufferedWriter(home.resolve("faults.log")), true)) {
            for (StorePlan plan : plans) {
                all = all.plus(run(cluster, plan, log));
            }
        }
        System.out.println("faults: runs=" + runs + " stores=" + stores + " " + all.counts());
        return all.good() ? 0 : 1;
    }

    private StoreVerdict run(StoreCluster cluster, StorePlan plan, PrintWriter log)
            throws SQLException, InterruptedException {
        long begun = System.nanoTime();
        StoreVerdict verdict = new StoreRun(cluster, plan, log).carryOut(rate);
        String line = "seed " + plan.seed() + ": " + verdict.counts() + " seconds="
                + Duration.ofNanos(System.nanoTime() - begun).toSeconds();
        log.println(line);
        verdict.findings().forEach(log::println);
        System.out.println(line);
        verdict.findings().stream().limit(10).forEach(finding -> System.out.println("  " + finding));
        return verdict;
    }
}
