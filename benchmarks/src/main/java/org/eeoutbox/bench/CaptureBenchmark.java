package org.eeoutbox.bench;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.Http;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.PayaraMicroBuilder;
import org.eeoutbox.lab.Postgres;

/**
 * What it costs to capture events, and to consume them once: transactions that fire beside transactions that persist an
 * equal entity, and consumers of the inbox beside one that keeps the keys itself, in one server, one kind after the other
 * in every round.
 */
final class CaptureBenchmark {

    private static final List<Integer> CONNECTIONS = List.of(1, 4, 16);
    private static final int WARM_UP_TRANSACTIONS = 240_000;
    private static final String RESOURCE = "jdbc/bench";
    private static final Duration BOOT = Duration.ofMinutes(3);

    /** The table that is written by hand: the same columns, key and index. */
    private static final String PLAIN_TABLE = """
            CREATE SEQUENCE plain_position AS bigint CACHE 1;
            CREATE TABLE plain_event (LIKE outbox_event INCLUDING ALL);
            ALTER TABLE plain_event ALTER position SET DEFAULT nextval('plain_position');
            CREATE TABLE plain_inbox (LIKE outbox_inbox INCLUDING ALL);
            """;

    private final HttpClient http = Http.client();
    private final Postgres postgres;
    private final PayaraMicro server;
    private final int rounds;
    private final int millis;

    private CaptureBenchmark(Postgres postgres, PayaraMicro server, int rounds, int millis) {
        this.postgres = postgres;
        this.server = server;
        this.rounds = rounds;
        this.millis = millis;
    }

    /**
     * Runs the benchmark and prints a table in Markdown.
     *
     * @param arguments directory for files, rounds, milliseconds of one measurement, whether commits reach the
     *     disk ({@code on} or {@code off}), the application, further options of the server's JVM
     * @throws Exception if anything fails
     */
    public static void main(String[] arguments) throws Exception {
        Path directory = Files.createDirectories(Path.of(arguments[0]));
        try (Postgres postgres = Postgres.builder()
                .dataDirectory(directory.resolve("postgres"))
                // What would hit one kind and not the other: no checkpoint and no vacuum during the run.
                .config("checkpoint_timeout", "1h")
                .config("max_wal_size", "8GB")
                .config("autovacuum", "off")
                .config("fsync", arguments[3])
                .start()) {
            createTables(postgres);
            PayaraMicroBuilder builder = PayaraMicro.builder()
                    .directory(directory.resolve("payara"))
                    .jvmArgument("-Xmx1g")
                    .library(Classpath.jar("org.postgresql.Driver"))
                    .jdbcResource(JdbcResource.of(RESOURCE, postgres))
                    // No broker: the relay is off, but its channel is wired all the same.
                    .systemProperty("kafka.bootstrap.servers", "localhost:9092")
                    .systemProperty("outbox.relay", "off")
                    .deploy(configured(Path.of(arguments[4]), directory, "entity"))
                    .deploy(configured(Path.of(arguments[4]), directory, "sql"));
            Arrays.stream(arguments).skip(5).forEach(builder::jvmArgument);
            try (PayaraMicro server = builder.start()) {
                server.awaitReady(server.uri().resolve("entity/index.html"), BOOT);
                server.awaitReady(server.uri().resolve("sql/index.html"), BOOT);
                new CaptureBenchmark(postgres, server, Integer.parseInt(arguments[1]), Integer.parseInt(arguments[2]))
                        .run();
            }
        }
    }

    /** A copy of the application with its own {@code outbox.capture}, so that one server runs both ways. */
    private static Path configured(Path war, Path directory, String capture) throws IOException {
        Path copy = Files.copy(war, directory.resolve(capture + ".war"), StandardCopyOption.REPLACE_EXISTING);
        try (FileSystem archive = FileSystems.newFileSystem(copy)) {
            Path config = archive.getPath("WEB-INF/classes/META-INF/microprofile-config.properties");
            Files.writeString(config, Files.readString(config) + "\noutbox.capture=" + capture + "\n");
        }
        return copy;
    }

    private void run() throws SQLException {
        warmUp();
        Map<Integer, Samples> samples = new TreeMap<>();
        for (int round = 1; round <= rounds; round++) {
            System.err.println("Round " + round + " of " + rounds + " ...");
            for (int connections : CONNECTIONS) {
                execute(postgres, "TRUNCATE plain_event, outbox_event, plain_inbox, outbox_inbox");
                List<Kind> kinds = new ArrayList<>(List.of(Kind.values()));
                Collections.rotate(kinds, round);
                for (Kind kind : kinds) {
                    samples.computeIfAbsent(connections, c -> new Samples())
                            .add(kind, measure(kind, connections, millis));
                }
            }
        }
        print(samples);
    }

    /** Counts transactions rather than time: on a slow machine, the JIT compiler would still take a core in the rounds. */
    private void warmUp() {
        System.err.println("Warming up ...");
        int connections = 4;
        int slice = 500;
        double transactions = 0;
        while (transactions < WARM_UP_TRANSACTIONS) {
            for (Kind kind : Kind.values()) {
                transactions += connections * slice * 1_000.0 / measure(kind, connections, slice);
            }
        }
    }

    private void print(Map<Integer, Samples> samples) {
        System.out.println(
                "| connections | one transaction | µs per transaction and connection | transactions/s | throughput"
                        + " vs baseline, median | minimum–maximum |");
        System.out.println("|---|---|---|---|---|---|");
        samples.forEach((connections, of) -> of.rows(connections).forEach(System.out::println));
    }

    /** Microseconds of one connection per transaction. */
    private double measure(Kind kind, int connections, int duration) {
        String[] answer = get(kind.capture() + "/run?kind=" + kind.path + "&events=" + kind.events + "&threads="
                        + connections + "&millis=" + duration)
                .split(" ");
        return Double.parseDouble(answer[1]) / 1_000 * connections / Double.parseDouble(answer[0]);
    }

    private String get(String path) {
        URI address = server.uri().resolve(path);
        try {
            var response = http.send(HttpRequest.newBuilder(address).build(), BodyHandlers.ofString());
            if (response.statusCode() != 200) {
                throw new IllegalStateException(address + " answers " + response.statusCode() + ": " + response.body());
            }
            return response.body();
        } catch (IOException e) {
            throw new IllegalStateException("No answer from " + address, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting for " + address, e);
        }
    }

    private static void createTables(Postgres postgres) throws IOException, SQLException {
        for (String script : List.of("v1.sql", "v2.sql", "v3.sql")) {
            try (InputStream in =
                    CaptureBenchmark.class.getResourceAsStream("/META-INF/outbox/ddl/postgresql/" + script)) {
                execute(postgres, new String(in.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        execute(postgres, PLAIN_TABLE);
    }

    private static void execute(Postgres postgres, String sql) throws SQLException {
        try (Connection connection = postgres.dataSource().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
