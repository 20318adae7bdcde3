package org.eeoutbox.bench.suite.isolation;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.eeoutbox.bench.cli.Checkout;
import org.eeoutbox.bench.cli.Subcommand;
import org.eeoutbox.bench.contenders.Topic;
import org.eeoutbox.bench.harness.Progress;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.Postgres;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bin/bench isolation}: what a sick consumer does to a healthy one on its channel, and to the application. */
@Command(
        name = "isolation",
        header = "A healthy consumer's lag and the application's p99 while another consumer is sick.",
        description = """
        Takes about 9 minutes per server, on its default pool. --baseline applies to the rows on retries. In
        the rows, the sick consumer:
          fails           fails after 4 s
          fails-kafka     the same through Kafka
          fails-batches   the same with batch-size=50
          hangs           hangs
          hangs-many      hangs on four channels, or on three on WildFly
          hangs-unparked  the same without on-failure=park
          parked          fails only for its 40 parked events
          slow            succeeds, but takes 2 s
          outage          is down for longer than its attempts
          retries         fails after 80 ms for 10,000 parked events; this
                          and the next two run on Payara only
          retries-kafka   the same through Kafka
          retries-batches the same with batch-size=50
          retries-opened, retries-opened-kafka
                          the same after the circuit breaker has opened""")
@NullMarked
public final class IsolationBenchmark implements Subcommand {

    static final Path THIS_CHECKOUT = Path.of(".");

    @Option(
            names = "--tables",
            split = ",",
            defaultValue = "payara,wildfly",
            paramLabel = "SERVER",
            description = "payara or wildfly (default both).")
    private List<String> servers = List.of();

    @Option(names = "--rows", split = ",", paramLabel = "NAME", description = "Default: all.")
    private @Nullable List<String> selected;

    @Option(names = "--checkout", paramLabel = "DIR", description = "Measure this built checkout instead.")
    private Path checkout = THIS_CHECKOUT;

    @Option(names = "--baseline", paramLabel = "DIR", description = "Also measure this built checkout.")
    private @Nullable Path baseline;

    @Option(names = "--parked", paramLabel = "N", description = "Failing events of the retries (10000).")
    private int parked = 10_000;

    @Option(names = "--check", description = "Fail on a missed limit.")
    private boolean check;

    private int missedRows;

    @Override
    public void validate() {
        Subcommand.requireKnown("--tables", servers, List.of("payara", "wildfly"));
        if (selected != null) {
            Stream<String> incidents = Arrays.stream(IsolationRow.values()).map(IsolationRow::option);
            Stream<String> retries = RetriesBenchmark.ROWS.keySet().stream().sorted();
            Subcommand.requireKnown(
                    "--rows", selected, Stream.concat(incidents, retries).toList());
        }
        if (!checkout.equals(THIS_CHECKOUT)) {
            Checkout.requireBuilt("--checkout", checkout, Checkout.APP_WAR, Checkout.QUICKSTART_WAR);
        }
        Checkout.requireBuilt("--baseline", baseline, Checkout.APP_WAR, Checkout.QUICKSTART_WAR);
    }

    @Override
    public List<String> modules() {
        return List.of(Checkout.APP, Checkout.QUICKSTART);
    }

    @Override
    public List<String> artifacts() {
        return List.of(IsolationApplication.CLASSES.toString(), Checkout.QUICKSTART_WAR);
    }

    @Override
    public List<String> jvmOptions() {
        return List.of("-Xmx256m", "-XX:TieredStopAtLevel=1");
    }

    @Override
    public Integer call() throws Exception {
        List<String> retries = RetriesBenchmark.ROWS.keySet().stream()
                .filter(row -> selected == null ? servers.contains("payara") : selected.contains(row))
                .sorted()
                .toList();
        List<IsolationRow> rows = Arrays.stream(IsolationRow.values())
                .filter(row -> selected == null || selected.contains(row.option()))
                .toList();
        try (Postgres postgres = Postgres.builder()
                        .config("track_commit_timestamp", "on")
                        .config("checkpoint_timeout", "1h")
                        .start();
                KafkaBroker broker = rows.contains(IsolationRow.FAILS_KAFKA) || !retries.isEmpty()
                        ? KafkaBroker.builder().start()
                        : null) {
            for (String server : rows.isEmpty() ? Set.<String>of() : new LinkedHashSet<>(servers)) {
                Progress.say("Starting " + server);
                String settings = broker == null ? "" : kafkaChannel(broker, server);
                measure(new IsolationApplication(postgres, server, checkout, settings), server.equals("payara"), rows);
            }
            if (!retries.isEmpty()) {
                Map<String, Path> versions = baseline == null
                        ? Map.of(RetriesBenchmark.CURRENT, checkout)
                        : Map.of(RetriesBenchmark.CURRENT, checkout, "baseline", baseline);
                missedRows += new RetriesBenchmark(postgres, requireNonNull(broker), parked).run(versions, retries);
            }
        }
        System.out.println(missedRows == 0 ? "No row misses a limit." : "Rows that miss a limit: " + missedRows + ".");
        return check && missedRows > 0 ? 1 : 0;
    }

    static String kafkaChannel(KafkaBroker broker, String topic) {
        broker.createTopic(topic, Topic.PARTITIONS);
        return """
                mp.messaging.outgoing.kafka.connector=outbox-kafka
                mp.messaging.outgoing.kafka.bootstrap.servers=%s
                mp.messaging.outgoing.kafka.topic=%s
                mp.messaging.incoming.kafka-loopback.group.id=%s
                """.formatted(broker.bootstrapServers(), topic, topic);
    }

    private void measure(IsolationApplication application, boolean payara, List<IsolationRow> rows)
            throws SQLException, IOException, InterruptedException {
        int many = payara ? 4 : 3;
        try (PaymentService service = new PaymentService();
                AppServer server = payara ? application.onPayara(service) : application.onWildFly(service);
                Connection observer = application.database().connect()) {
            Progress.say("Warming up (the server's log: " + server.log() + ")");
            IsolationIncidents incidents =
                    new IsolationIncidents(server.uri().resolve(IsolationApplication.ROOT), observer, service);
            incidents.warmUp(rows.stream()
                    .flatMap(row -> row.channels(many).stream())
                    .distinct()
                    .toList());
            System.out.println(payara ? "Payara, with a pool of 32\n" : "WildFly, with a pool of 20\n");
            System.out.println(IsolationResult.HEADER);
            for (IsolationRow row : rows) {
                IsolationResult result = incidents.run(row, row.channels(many));
                System.out.println(result.markdown(many));
                if (!result.misses().isEmpty()) {
                    missedRows++;
                }
            }
            System.out.println();
        }
    }
}
