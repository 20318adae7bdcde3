package org.eeoutbox.faults;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.eeoutbox.lab.DatabaseProduct;
import org.eeoutbox.lab.MySql;
import org.eeoutbox.lab.RabbitMqBroker;
import org.eeoutbox.lab.brokers.BrokerKind;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command line of {@code bin/faults}, which also holds the help text. */
@Command(name = "faults", description = "Injects random faults and checks the events.")
public final class Faults implements Callable<Integer> {

    private static final int RATE = 60;
    private static final int SOAK_RATE = 500;

    @Spec
    private CommandSpec spec;

    @Option(names = "--runs", defaultValue = "1", description = "Number of runs.")
    private int runs;

    @Option(names = "--seed", defaultValue = "1", description = "The seed of the first run; each further run adds 1.")
    private long seed;

    @Option(names = "--nodes", defaultValue = "2", description = "Number of servers.")
    private int nodes;

    @Option(names = "--rate", description = "Transactions per second; with --soak, events.")
    private Integer rate;

    @Option(names = "--soak", description = "Run a soak test of this duration, such as 30m.")
    private String soak;

    @Option(names = "--relay", defaultValue = "polling", description = "Relay mode: polling, cdc.")
    private String relay;

    @Option(names = "--db", defaultValue = "postgresql", description = "The database: postgresql, mariadb, mysql.")
    private String db;

    @Option(names = "--broker", defaultValue = "kafka", description = "The broker: kafka, jms, rabbitmq, local.")
    private String broker;

    @Option(names = "--concurrency", description = "The concurrency of the misbehaving consumers.")
    private Integer concurrency;

    @Option(names = "--batch-size", description = "Their most events per transaction.")
    private Integer batchSize;

    @Option(names = "--on-failure", description = "Their failure policy: retry, park.")
    private String onFailure;

    @Option(
            names = "--outage",
            description = "Begin each run with an outage of one consumer's service: fails, hangs, refuses.")
    private String outage;

    @Option(names = "--connector", description = "The Kafka connector: smallrye-kafka, outbox-kafka.")
    private String connector;

    @Option(names = "--without-inbox", description = "Add a Kafka consumer that has no inbox.")
    private boolean withoutInbox;

    @Option(names = "--plan", description = "Print the plans and run nothing.")
    private boolean plan;

    @Option(names = "--war", hidden = true)
    private Path war;

    @Option(names = "--adapter", hidden = true)
    private Path adapter;

    @Option(names = "--directory", hidden = true)
    private Path directory;

    private Faults() {}

    /**
     * Runs the fault runs.
     *
     * @param args see {@code bin/faults --help}
     */
    public static void main(String[] args) {
        System.exit(commandLine().execute(args));
    }

    static CommandLine commandLine() {
        return new CommandLine(new Faults()).setParameterExceptionHandler((e, rest) -> refuse(e.getMessage()));
    }

    /** Prints the plans, or carries them out. */
    @Override
    public Integer call() throws SQLException, InterruptedException, IOException {
        if (runs < 1 || nodes < 1 || nodes > 9 || rate != null && rate < 1) {
            throw new ParameterException(spec.commandLine(), "--runs, --nodes (up to 9) and --rate must be at least 1");
        }
        if (!relay.equals("polling") && !relay.equals("cdc")) {
            throw new ParameterException(spec.commandLine(), "--relay takes polling or cdc, not '" + relay + "'");
        }
        broker = broker.toLowerCase(Locale.ROOT);
        if (!broker.matches("kafka|jms|rabbitmq|local")) {
            throw new ParameterException(
                    spec.commandLine(), "--broker takes kafka, jms, rabbitmq or local, not '" + broker + "'");
        }
        if (connector != null && (!broker.equals("kafka") || !connector.matches("(smallrye|outbox)-kafka"))) {
            throw new ParameterException(
                    spec.commandLine(), "--connector takes smallrye-kafka or outbox-kafka, and needs --broker kafka");
        }
        DatabaseProduct database = database();
        Consumers consumers = consumers();
        if (plan) {
            for (int i = 0; i < runs; i++) {
                System.out.println(plan(seed + i));
            }
            return 0;
        }
        return isInstalled(database) && carryOut(database, consumers) ? 0 : 1;
    }

    /** Prints how to install a database or broker that is missing. */
    private boolean isInstalled(DatabaseProduct database) {
        try {
            if (database == DatabaseProduct.MYSQL) {
                MySql.program();
            }
            if (broker.equals("rabbitmq")) {
                RabbitMqBroker.home();
            }
            return true;
        } catch (IllegalStateException missing) {
            System.err.println("faults: " + missing.getMessage());
            return false;
        }
    }

    private Consumers consumers() {
        if (concurrency != null && (concurrency < 1 || concurrency > 256)) {
            throw new ParameterException(spec.commandLine(), "--concurrency takes a number from 1 to 256");
        }
        if (batchSize != null && (batchSize < 1 || batchSize > 1000)) {
            throw new ParameterException(spec.commandLine(), "--batch-size takes a number from 1 to 1000");
        }
        if (onFailure != null && !onFailure.matches("retry|park|quarantine")) {
            throw new ParameterException(
                    spec.commandLine(), "--on-failure takes retry or park, not '" + onFailure + "'");
        }
        if (withoutInbox && !broker.equals("kafka")) {
            throw new ParameterException(spec.commandLine(), "--without-inbox needs --broker kafka");
        }
        Consumers consumers = new Consumers(isLocal(), concurrency, batchSize, onFailure, withoutInbox, outage());
        if (outage != null && !consumers.parkEvents()) {
            throw new ParameterException(spec.commandLine(), "--outage needs --on-failure park");
        }
        if (soak != null && consumers.areDeployed()) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--soak has no consumers: omit --broker local, --concurrency, --batch-size, --on-failure"
                            + ", --outage and --without-inbox");
        }
        return consumers;
    }

    private ServiceOutage.Kind outage() {
        if (outage == null) {
            return null;
        }
        return ServiceOutage.Kind.named(outage)
                .orElseThrow(() -> new ParameterException(
                        spec.commandLine(), "--outage takes fails, hangs or refuses, not '" + outage + "'"));
    }

    private boolean isLocal() {
        return broker.equals("local");
    }

    private BrokerKind brokerKind() {
        return BrokerKind.valueOf(broker.toUpperCase(Locale.ROOT));
    }

    private Plan plan(long oneSeed) {
        Plan planned = Plan.of(oneSeed, nodes);
        return isLocal() ? planned.withoutBroker() : planned;
    }

    private DatabaseProduct database() {
        DatabaseProduct database;
        try {
            database = DatabaseProduct.parse("--db", db);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage(), e);
        }
        if (database != DatabaseProduct.POSTGRESQL && (soak != null || relay.equals("cdc"))) {
            throw new ParameterException(spec.commandLine(), "--relay cdc and --soak need PostgreSQL: omit --db");
        }
        return database;
    }

    private boolean carryOut(DatabaseProduct database, Consumers consumers)
            throws SQLException, InterruptedException, IOException {
        Files.createDirectories(directory);
        Path selected = consumers.select(war, directory);
        Path deployed = isLocal() ? selected : brokerKind().withConnector(selected, directory);
        Cluster cluster = new Cluster(
                directory,
                relay.equals("cdc")
                        ? Application.followingTheLog(deployed, adapter, directory)
                        : Application.polling(deployed),
                nodes,
                soak == null && !isLocal());
        // The one place that stops everything: at the end, at Ctrl-C and at SIGTERM alike.
        Runtime.getRuntime().addShutdownHook(new Thread(cluster::close, "stop-cluster"));
        System.err.println("Logs: " + directory);
        cluster.consumeWith(consumers);
        if (connector != null) {
            cluster.useConnector(connector);
        }
        if (isLocal()) {
            cluster.startLocal(database);
        } else {
            cluster.start(database, brokerKind());
        }
        try (PrintWriter log = new PrintWriter(Files.newBufferedWriter(directory.resolve("faults.log")), true);
                TopicReader reader = cluster.reader()) {
            return soak == null ? runs(cluster, reader, log) : soak(cluster, reader);
        }
    }

    private boolean runs(Cluster cluster, TopicReader reader, PrintWriter log)
            throws SQLException, InterruptedException {
        int perSecond = rate == null ? RATE : rate;
        Run run =
                new Run(cluster, reader, directory, isLocal() ? Run.Load.local(perSecond) : Run.Load.dense(perSecond));
        Verdict all = Verdict.NOTHING;
        for (int i = 0; i < runs; i++) {
            all = all.plus(one(run, seed + i, log));
        }
        System.out.println("faults: runs=" + runs + " " + all.counts());
        return all.good();
    }

    private boolean soak(Cluster cluster, TopicReader reader) throws SQLException, InterruptedException {
        Duration length = Duration.parse("PT" + soak.toUpperCase(Locale.ROOT));
        Soak.Outcome outcome =
                new Soak(cluster, reader, directory, System.out).run(length, rate == null ? SOAK_RATE : rate, seed);
        outcome.growing().forEach((what, how) -> System.out.println("growing: " + what + " " + how));
        outcome.warnings().stream().limit(30).forEach(System.out::println);
        outcome.verdict().findings().stream().limit(30).forEach(System.out::println);
        System.out.println(outcome.line(length));
        return outcome.good();
    }

    private Verdict one(Run run, long oneSeed, PrintWriter log) throws SQLException, InterruptedException {
        long begun = System.nanoTime();
        Plan one = plan(oneSeed);
        log.println("seed " + oneSeed);
        Verdict verdict = run.carryOut(one, "s" + oneSeed + "-", log::println);
        String line = String.format(
                Locale.ROOT,
                "seed %d: %s faults=%d seconds=%d",
                oneSeed,
                verdict.counts(),
                one.faults().size(),
                Duration.ofNanos(System.nanoTime() - begun).toSeconds());
        log.println(line);
        System.out.println(line);
        verdict.findings().stream().limit(10).forEach(finding -> System.out.println("  " + finding));
        return verdict;
    }

    private static int refuse(String message) {
        System.err.println("faults: " + message + "\nTry 'bin/faults --help'.");
        return CommandLine.ExitCode.USAGE;
    }
}
