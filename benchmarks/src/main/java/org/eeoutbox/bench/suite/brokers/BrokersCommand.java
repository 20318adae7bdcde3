package org.eeoutbox.bench.suite.brokers;

import java.util.List;
import org.eeoutbox.bench.cli.Subcommand;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command line of {@code bin/bench brokers}. */
@Command(
        name = "brokers",
        header = "Throughput to Artemis (JMS) and RabbitMQ, and the heap during an outage.",
        description = """
        Compares the relay with a hand-written loop. RabbitMQ needs bin/install-rabbitmq.""")
@NullMarked
public final class BrokersCommand implements Subcommand {

    private static final List<String> BROKERS = List.of("rabbitmq", "jms");

    @Option(names = "--rounds", paramLabel = "N", description = "Default: ${DEFAULT-VALUE}.")
    private int rounds = 4;

    @Option(names = "--broker", paramLabel = "jms|rabbitmq", description = "Default: both.")
    private List<String> brokers = BROKERS;

    @Override
    public void validate() {
        Subcommand.requireKnown("--broker", brokers, BROKERS);
    }

    @Override
    public List<String> jvmOptions() {
        return List.of("-Xms512m", "-Xmx512m");
    }

    @Override
    public String classPathFile() {
        return "benchmarks/target/brokers-classpath";
    }

    @Override
    public Integer call() throws Exception {
        BrokerBenchmark.measure(brokers, rounds, 15_000);
        return 0;
    }
}
