package org.eeoutbox.bench.suite.capture;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.eeoutbox.bench.contenders.Database;
import org.eeoutbox.bench.contenders.Lab;
import org.eeoutbox.bench.contenders.PayaraOutbox;
import org.eeoutbox.bench.contenders.Web;
import org.eeoutbox.bench.harness.Table;
import org.eeoutbox.bench.harness.WarmUp;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.PayaraMicroBuilder;
import org.eeoutbox.lab.Ports;
import org.eeoutbox.lab.Postgres;

/**
 * What firing an event and the inbox cost, compared with hand-written code, with the relay off. The comparison's table has
 * the main kinds of transaction, and {@code bin/bench capture} has all.
 */
public final class Capture {

    public static final String RATIO = "throughput, ratio to by hand";

    private static final Map<Kind, String> ROWS = new EnumMap<>(Map.of(
            Kind.PERSIST, "`em.persist` by hand",
            Kind.ENTITY_UNORDERED, "one unordered event",
            Kind.ENTITY_ORDERED, "one ordered event",
            Kind.UNORDERED, "one unordered event, `sql`",
            Kind.ORDERED, "one ordered event, `sql`",
            Kind.ORDER_BY_HAND, "an order, `em.persist` by hand",
            Kind.ORDER, "an order with one ordered event"));

    /** The rows whose ratios are headlines. */
    public static final Map<String, String> HEADLINES = Map.of(
            "capture_unordered", ROWS.get(Kind.ENTITY_UNORDERED),
            "capture_ordered", ROWS.get(Kind.ENTITY_ORDERED),
            "capture_unordered_sql", ROWS.get(Kind.UNORDERED),
            "capture_ordered_sql", ROWS.get(Kind.ORDERED),
            "capture_realistic", ROWS.get(Kind.ORDER));

    private static final List<Integer> CONNECTIONS = List.of(1, 4, 16);
    private static final int MILLIS = 300;
    private static final int WARM_UPS = 5;
    private static final int WARM_UP_MILLIS = 1_500;
    private static final int WARM_UP_TRANSACTIONS = 240_000;
    private static final Duration BOOT = Duration.ofMinutes(3);

    private final Database database;
    private final PayaraMicro server;

    /** Creates the tables that are written by hand, with the same columns, keys and indexes, and those of the orders. */
    private Capture(Database database, PayaraMicro server) throws SQLException {
        this.database = database;
        this.server = server;
        server.awaitReady(server.uri().resolve("entity/index.html"), BOOT);
        server.awaitReady(server.uri().resolve("sql/index.html"), BOOT);
        database.execute("""
                CREATE SEQUENCE plain_position AS bigint CACHE 1;
                CREATE TABLE plain_event (LIKE outbox_event INCLUDING ALL);
                ALTER TABLE plain_event ALTER position SET DEFAULT nextval('plain_position');
                CREATE TABLE plain_inbox (LIKE outbox_inbox INCLUDING ALL);
                CREATE TABLE product (id integer PRIMARY KEY, name text NOT NULL, price numeric NOT NULL);
                INSERT INTO product SELECT i, 'Product ' || i, 1.99 + i FROM generate_series(0, 999) i;
                CREATE TABLE purchase (id uuid PRIMARY KEY, customer text NOT NULL, total numeric NOT NULL);
                CREATE TABLE purchase_line (id uuid PRIMARY KEY, purchase_id uuid NOT NULL REFERENCES purchase,
                  product_id integer NOT NULL, quantity integer NOT NULL);
                ANALYZE product;
                """);
    }

    /** Measures all kinds for {@code millis} each, and prints a table in Markdown. */
    static void measureAllKinds(Lab.Site site, int rounds, int millis, String fsync) throws Exception {
        Path directory = Files.createDirectories(site.directory());
        try (Postgres postgres = Postgres.builder()
                .dataDirectory(directory.resolve("postgres"))
                // What would hit one kind and not the other: no checkpoint and no vacuum during the run.
                .config("checkpoint_timeout", "1h")
                .config("max_wal_size", "8GB")
                .config("autovacuum", "off")
                .config("fsync", fsync)
                .start()) {
            Database database = Database.of(postgres, "postgres").withOutbox();

            try (PayaraMicro server = start(database, site.war(), directory, site.jvm())) {
                new Capture(database, server).printAllKinds(rounds, millis);
            }
        }
    }

    /** Fills the comparison's table, on a server of its own. */
    public static void measure(Lab lab, Table table, int rounds, Duration extension) throws Exception {
        String name = lab.unusedName("storing");
        Database database = lab.database(name);
        Path directory = Files.createDirectories(lab.site().directory().resolve(name));
        try (PayaraMicro server =
                start(database, lab.site().war(), directory, lab.site().jvm())) {
            new Capture(database, server).measure(table, rounds, extension);
        }
    }

    private static PayaraMicro start(Database database, Path war, Path directory, List<String> jvm) throws IOException {
        PayaraMicroBuilder builder = PayaraMicro.builder()
                .directory(directory.resolve("payara"))
                .jvmArgument("-Xmx1g")
                .library(Classpath.jar("org.postgresql.Driver"))
                .jdbcResource(PayaraOutbox.pool(database))
                // No broker: the relay is off, but its channel is wired all the same.
                .systemProperty("kafka.bootstrap.servers", "127.0.0.1:" + Ports.choose(0))
                .systemProperty("outbox.relay", "off")
                .deploy(configured(war, directory, "entity"))
                .deploy(configured(war, directory, "sql"));
        jvm.forEach(builder::jvmArgument);
        return builder.start();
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

    private void measure(Table table, int rounds, Duration extension) throws Exception {
        List<Kind> order = new ArrayList<>(ROWS.keySet());
        // In turn, so that none has the advantage of the one before, whose code is partly the same.
        for (int i = 0; i < WARM_UPS; i++) {
            order.forEach(kind -> perSecond(kind, 4, WARM_UP_MILLIS));
        }
        warmUpUntilQuiet(order, extension);
        run(
                order,
                rounds,
                MILLIS,
                (connections, rates) -> ROWS.forEach((kind, row) -> {
                    table.add(row, "transactions/s, connections: " + connections, rates.get(kind));
                    table.add(row, RATIO, rates.get(kind) / rates.get(kind.baseline()));
                }));
    }

    private void printAllKinds(int rounds, int millis) throws Exception {
        List<Kind> order = new ArrayList<>(List.of(Kind.values()));
        System.err.println("Warming up ...");
        // Counts transactions rather than time: on a slow machine, the JIT compiler would still take a core in the
        // rounds.
        double transactions = 0;
        while (transactions < WARM_UP_TRANSACTIONS) {
            for (Kind kind : order) {
                transactions += perSecond(kind, 4, 500) / 2;
            }
        }
        warmUpUntilQuiet(order, WarmUp.limit(false));
        Collections.rotate(order, 1);
        Map<Integer, Samples> samples = new TreeMap<>();
        run(
                order,
                rounds,
                millis,
                (connections, rates) -> rates.forEach((kind, rate) ->
                        samples.computeIfAbsent(connections, c -> new Samples()).add(kind, connections * 1e6 / rate)));
        System.out.println(
                "| connections | one transaction | µs per transaction and connection | transactions/s | throughput"
                        + " vs baseline, median | minimum–maximum |");
        System.out.println("|---|---|---|---|---|---|");
        samples.forEach((connections, of) -> of.rows(connections).forEach(System.out::println));
    }

    /** Reports the kinds' transactions per second for each round and number of connections. Rotates the order. */
    private void run(List<Kind> order, int rounds, int millis, BiConsumer<Integer, Map<Kind, Double>> results)
            throws SQLException {
        for (int round = 1; round <= rounds; round++) {
            System.err.println("Round " + round + " of " + rounds + " ...");
            for (int connections : CONNECTIONS) {
                database.execute("TRUNCATE plain_event, outbox_event, plain_inbox, outbox_inbox");
                Map<Kind, Double> rates = new EnumMap<>(Kind.class);
                order.forEach(kind -> rates.put(kind, perSecond(kind, connections, millis)));
                results.accept(connections, rates);
            }
            Collections.rotate(order, 1);
        }
    }

    private void warmUpUntilQuiet(List<Kind> kinds, Duration limit) throws InterruptedException {
        WarmUp.untilQuiet(
                "capture", List.of(server.pid()), limit, () -> kinds.forEach(kind -> perSecond(kind, 4, 500)));
    }

    private double perSecond(Kind kind, int connections, int millis) {
        String[] answer = Web.get(server.uri().resolve(kind.capture() + "/" + kind.request(connections, millis)))
                .split(" ");
        return Double.parseDouble(answer[0]) * 1e9 / Double.parseDouble(answer[1]);
    }
}
