package org.eeoutbox.simulation;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.eeoutbox.simulation.host.Databases;
import org.eeoutbox.simulation.oracle.Outcome;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs many seeds at once, since each of them mostly waits. */
@Command(
        name = "bin/simulate",
        sortOptions = false,
        subcommands = Plant.class,
        exitCodeOnExecutionException = 1,
        description = {
            "Runs the real relay and delivery engine on two nodes, under settings, events, failures and operations"
                    + " that a seed chooses, and checks the promises in the simulation's README.md.",
            "",
            "Prints a shortened history for each seed that breaks a promise, and then exits with 1."
                    + " Needs JDK 25 and Maven 3.10.",
            ""
        })
public final class Simulation implements Callable<Integer> {

    private static final int HISTORY_LINES = 100;

    @Option(
            names = "--seeds",
            paramLabel = "N",
            description = "number of seeds (default ${DEFAULT-VALUE}, which cover every pair of settings)")
    int seeds = Deployments.DEFAULT_SEEDS;

    @Option(names = "--from", paramLabel = "S", description = "the first seed (default 0)")
    long from;

    @Option(
            names = "--db",
            paramLabel = "D",
            description = "h2 (default), postgresql, or mysql (8.4; run bin/install-mysql first)")
    Databases.Product db = Databases.Product.H2;

    @Option(
            names = "--times",
            paramLabel = "N",
            description = "runs of each seed (default 1); a seed does not determine the threads' timing")
    int times = 1;

    @Option(names = "--parallel", paramLabel = "N", description = "seeds that run at once (default 20)")
    int parallel = 20;

    @Option(names = "--outages", description = "run only those of the seeds that are made for outages of a service")
    boolean outages;

    @Option(names = "--releases", description = "make rolling releases and rollbacks of consumers instead, with kills")
    boolean releases;

    @Option(names = "--fail-fast", description = "stop at the first seed that breaks a promise")
    boolean failFast;

    @Option(names = "--whole", description = "do not leave out the middle of a long history")
    boolean whole;

    @Option(names = "--log", description = "show the log of the outbox; best with one seed")
    boolean log;

    @Option(names = "--help", usageHelp = true, description = "show this help")
    boolean help;

    private final AtomicInteger finished = new AtomicInteger();

    private final Set<Outcome> reached = ConcurrentHashMap.newKeySet();

    /** Runs the command. */
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Simulation())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        if (seeds < 1 || times < 1 || parallel < 1 || from < 0) {
            System.err.println("--seeds, --times and --parallel must be at least 1, and --from at least 0.");
            return CommandLine.ExitCode.USAGE;
        }
        if (blocks().isEmpty()) {
            System.err.println("None of these seeds is made for outages. The last 18 of every "
                    + Deployments.DEFAULT_SEEDS + " are, so raise --seeds or omit --outages.");
            return CommandLine.ExitCode.USAGE;
        }
        long start = System.nanoTime();
        AtomicInteger failures = new AtomicInteger();
        run(report -> {
            failures.incrementAndGet();
            System.out.println(report);
            if (failFast) {
                System.exit(1);
            }
        });
        if (!releases) {
            System.out.println(
                    unreached().isEmpty()
                            ? "Every outcome was reached."
                            : "Outcomes that no seed has reached: " + unreached());
        }
        System.out.printf(
                Locale.ROOT,
                "%d runs of the seeds %d to %d on %s in %d s: %d failed%n",
                finished.get(),
                from,
                from + seeds - 1,
                database(),
                (System.nanoTime() - start) / 1_000_000_000,
                failures.get());
        return failures.get() == 0 ? 0 : 1;
    }

    /** Passes on the report of each run that fails, from any thread, and returns the number of runs. */
    int run(Consumer<String> reports) throws InterruptedException, ExecutionException {
        Logger.getLogger("").setLevel(log ? Level.INFO : Level.OFF);
        Queue<List<Long>> blocks = new ConcurrentLinkedQueue<>();
        Collections.nCopies(times, blocks()).forEach(blocks::addAll);
        int sites = Math.min(parallel, blocks.size());
        ExecutorService threads = Executors.newFixedThreadPool(sites);
        try (Databases databases = new Databases(db)) {
            List<Future<?>> workers = new ArrayList<>();
            for (int i = 0; i < sites; i++) {
                // One after the other, since Weld and EclipseLink set up static state at their first start.
                Site site = new Site(databases);
                workers.add(threads.submit(() -> work(site, blocks, reports)));
            }
            for (Future<?> worker : workers) {
                worker.get();
            }
        } catch (SQLException e) {
            throw new ExecutionException("Cannot create a database.", e);
        } finally {
            threads.shutdownNow();
        }
        return finished.get();
    }

    List<Outcome> unreached() {
        return Stream.of(Outcome.values())
                .filter(outcome -> !reached.contains(outcome))
                .toList();
    }

    /** The seeds, grouped by the deployment that they share. Those for outages come first, since they wait longest. */
    private List<List<Long>> blocks() {
        return LongStream.range(from, from + seeds)
                .filter(seed -> !outages || Deployments.isForOutages(seed))
                .boxed()
                .collect(
                        Collectors.groupingBy(seed -> seed / Deployments.SEEDS_EACH, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .sorted(Comparator.comparing(block -> !Deployments.isForOutages(block.get(0))))
                .toList();
    }

    private void work(Site site, Queue<List<Long>> blocks, Consumer<String> reports) {
        try (site) {
            for (List<Long> block = blocks.poll(); block != null; block = blocks.poll()) {
                for (long seed : block) {
                    run(seed, site)
                            .ifPresent(report -> reports.accept("Seed " + seed + ": " + report
                                    + "Repeat it: bin/simulate --from " + seed + " --seeds 1 --times 20 --db "
                                    + database() + (releases ? " --releases" : "") + "\n"));
                    if (finished.incrementAndGet() % 500 == 0) {
                        System.err.println(finished.get() + " runs ...");
                    }
                }
                site.undeploy();
            }
        }
    }

    private Optional<String> run(long seed, Site site) {
        try {
            int lines = whole ? Integer.MAX_VALUE : HISTORY_LINES;
            return releases ? new ReleaseRun(seed, site).run(lines) : new Run(seed, site).run(lines, reached);
        } catch (RuntimeException e) {
            StringWriter trace = new StringWriter();
            e.printStackTrace(new PrintWriter(trace));
            return Optional.of("it could not be run\n" + (releases ? "" : Deployments.of(seed) + "\n") + trace);
        }
    }

    private String database() {
        return db.name().toLowerCase(Locale.ROOT);
    }
}
