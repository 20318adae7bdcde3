package org.eeoutbox.bench.suite.log;

import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.bench.cli.Checkout;
import org.eeoutbox.bench.cli.Subcommand;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command line of {@code bin/bench log}. */
@Command(name = "log", header = "WAL read throughput of the resource adapter and of Debezium.")
@NullMarked
public final class LogCommand implements Subcommand {

    private static final String CLASS_PATH = Checkout.PEERS + "/target/classpath";

    @Option(names = "--rounds", paramLabel = "N", description = "Default: ${DEFAULT-VALUE}.")
    private int rounds = 3;

    @Override
    public List<String> modules() {
        return List.of(Checkout.PEERS);
    }

    @Override
    public List<String> artifacts() {
        return List.of(CLASS_PATH);
    }

    /** The measurement runs in the peers' module, which has Debezium's libraries. */
    @Override
    public Integer call() throws Exception {
        List<String> command = new ArrayList<>(List.of("java", "-Xmx1g"));
        command.addAll(Checkout.javaArguments(CLASS_PATH));
        command.addAll(List.of("org.eeoutbox.bench.peers.LogBenchmark", Integer.toString(rounds)));
        Process process = new ProcessBuilder(command).inheritIO().start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroy));
        return process.waitFor();
    }
}
