package org.eeoutbox.bench.compare;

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
import java.util.concurrent.Callable;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.Postgres;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bin/bench isolation}: what a sick consumer does to a healthy one on its channel, and to the application. */
@Command(name = "isolation")
@NullMarked
final class IsolationBenchmark implements Callable<Integer> {

    @Option(names = "--tables", split = ",", defaultValue = "payara,wildfly")
    private List<String> servers = List.of();

    @Option(names = "--rows", split = ",")
    private @Nullable List<String> selected;

    @Option(names = "--checkout")
    private Path checkout = Path.of(".");

    @Option(names = "--baseline")
    private @Nullable Path baseline;

    @Option(names = "--parked")
    private int parked = 10_000;

    @Option(names = "--check")
    private boolean check;

    private int missedRows;

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new IsolationBenchmark()).execute(arguments));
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
                Run.say("Starting " + server);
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
                """.formatted(broker.bootstrapServers(), topic);
    }

    private void measure(IsolationApplication application, boolean payara, List<IsolationRow> rows)
            throws SQLException, IOException, InterruptedException {
        int many = payara ? 4 : 3;
        try (PaymentService service = new PaymentService();
                AppServer server = payara ? application.onPayara(service) : application.onWildFly(service);
                Connection observer = application.database().connect()) {
            Run.say("Warming up (the server's log: " + server.log() + ")");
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
