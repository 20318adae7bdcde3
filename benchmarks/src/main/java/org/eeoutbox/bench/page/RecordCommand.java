package org.eeoutbox.bench.page;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eeoutbox.bench.cli.Checkout;
import org.eeoutbox.bench.cli.Subcommand;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs the commands that measure the published tables, one after another. */
@Command(name = "record", header = "Measures every table of benchmarks/results.md, and rewrites that page.")
@NullMarked
public final class RecordCommand implements Subcommand {

    private static final String JSON = " --json benchmarks/recorded.json";

    /** Each starts its own servers, so that none runs beside the idle JVMs of another, and their files do not add up. */
    enum Part {
        backlogs(
                "--only outbox,outbox-throughput,gruelbox,modulith,debezium,hand-read --tables drain,single,interference"
                        + JSON),
        growth("--only outbox,outbox-throughput,debezium --tables growth --large-rounds 1" + JSON),
        latency("--only outbox,gruelbox,modulith,debezium --tables latency,rest" + JSON),
        far("--distance 1ms --only outbox,gruelbox,debezium --tables drain,latency" + JSON),
        application("--tables capture,deployment" + JSON),
        consumers("consumers --tables defaults,local,batches,namastack --record"),
        farConsumers("consumers --tables defaults --distance 1ms --record");

        private final String command;

        Part(String command) {
            this.command = command;
        }

        String[] arguments() {
            return command.split(" ", -1);
        }
    }

    private final Supplier<CommandLine> bench;

    @Option(
            names = "--parts",
            split = ",",
            paramLabel = "NAME",
            description = "Default: all of ${COMPLETION-CANDIDATES}.")
    private Set<Part> parts = EnumSet.allOf(Part.class);

    /** {@code bench} creates a command line that runs its command in this JVM. */
    public RecordCommand(Supplier<CommandLine> bench) {
        this.bench = bench;
    }

    @Override
    public List<String> modules() {
        return commands()
                .flatMap(command -> command.modules().stream())
                .distinct()
                .toList();
    }

    @Override
    public List<String> artifacts() {
        return commands()
                .flatMap(command -> command.artifacts().stream())
                .distinct()
                .toList();
    }

    private Stream<Subcommand> commands() {
        return parts.stream().map(part -> {
            List<CommandLine> lines = bench.get().parseArgs(part.arguments()).asCommandLineList();
            return lines.get(lines.size() - 1).getCommand();
        });
    }

    @Override
    public Integer call() throws IOException {
        // The parts' paths are relative to the checkout.
        System.clearProperty(Checkout.CALLER);
        int worst = 0;
        for (Part part : EnumSet.copyOf(parts)) {
            System.out.println("\nbin/bench " + part.command);
            deleteServers();
            worst = Math.max(worst, bench.get().execute(part.arguments()));
        }
        return worst == 0 ? new Page().call() : worst;
    }

    private static void deleteServers() throws IOException {
        Path run = Path.of("benchmarks/target/run");
        if (Files.exists(run)) {
            try (Stream<Path> files = Files.walk(run)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}
