package org.eeoutbox.bench.suite.scale;

import java.util.List;
import org.eeoutbox.bench.cli.Subcommand;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command line of {@code bin/bench scale}. */
@Command(name = "scale", header = "The relay and its statements on large tables.", description = """
        All tables together need 15 GB of disk and 6 GB of memory:
          statements  polls, claims, gauges and retention at ten times the channels, scheduled events,
                      blocked aggregates and parked events; fails above 12 times the duration
          status      the status of 50 and of 500 channels on 50 nodes; fails above 20 times the duration
          scheduled   1,000,000 events that come due together; fails below 0.2 of the ordinary rate
          isolation   throughput beside blocked aggregates, an unavailable channel or a poison event""")
@NullMarked
public final class ScaleCommand implements Subcommand {

    private static final List<String> TABLES = List.of("statements", "status", "scheduled", "isolation");

    @Option(names = "--rounds", paramLabel = "N", description = "Default: ${DEFAULT-VALUE}.")
    private int rounds = 5;

    @Option(names = "--tables", split = ",", paramLabel = "NAME", description = "Default: all.")
    private List<String> tables = TABLES;

    @Override
    public void validate() {
        Subcommand.requireKnown("--tables", tables, TABLES);
    }

    @Override
    public List<String> jvmOptions() {
        return List.of("-Xmx1g");
    }

    @Override
    public Integer call() throws Exception {
        return ScaleBenchmark.measure(tables, rounds);
    }
}
