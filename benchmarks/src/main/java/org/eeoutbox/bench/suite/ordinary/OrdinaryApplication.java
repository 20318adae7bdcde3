package org.eeoutbox.bench.suite.ordinary;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.eeoutbox.bench.cli.Checkout;
import org.eeoutbox.bench.contenders.Database;
import org.eeoutbox.bench.contenders.Web;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.War;
import org.jspecify.annotations.NullMarked;

/** One deployment of {@code bin/bench ordinary}, with its own database, behind a proxy that counts round trips. */
@NullMarked
public final class OrdinaryApplication implements AutoCloseable {

    static final Path CLASSES = Path.of("benchmarks/app/target/bench-ordinary.war");

    private static final Duration SETTLE = Duration.ofMinutes(1);

    public static final String UNIT = """
            <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
              <persistence-unit name="bench">
                <jta-data-source>%s</jta-data-source>
                <mapping-file>META-INF/outbox-orm.xml</mapping-file>
              </persistence-unit>
            </persistence>
            """;

    /** A version of EE Outbox: a built checkout, or a folder with an application's libraries. */
    record Version(String label, Path path) {}

    private final String name;
    private final Version version;
    private final boolean relay;
    private final Database database;
    private final RoundTrips proxy;
    private final Connection observer;
    private long fired;
    private int accounts;

    OrdinaryApplication(Postgres postgres, String name, Version version, boolean relay)
            throws SQLException, IOException {
        this.name = name;
        this.version = version;
        this.relay = relay;
        database = Database.create(postgres, name).withOutbox();
        database.execute("""
                CREATE SEQUENCE plain_position AS bigint CACHE 1;
                CREATE TABLE plain_event (LIKE outbox_event INCLUDING ALL);
                ALTER TABLE plain_event ALTER position SET DEFAULT nextval('plain_position');
                CREATE TABLE customer_account (id integer PRIMARY KEY, balance bigint NOT NULL) WITH (fillfactor = 50);
                INSERT INTO customer_account SELECT i, 0 FROM generate_series(0, 999) i;
                CREATE TABLE effect (account text NOT NULL);
                """);
        proxy = new RoundTrips(postgres.port());
        observer = database.connect();
    }

    public String name() {
        return name;
    }

    String label() {
        return version.label();
    }

    boolean hasRelay() {
        return relay;
    }

    Database database() {
        return database;
    }

    RoundTrips proxy() {
        return proxy;
    }

    String url() {
        return "jdbc:postgresql://127.0.0.1:" + proxy.port() + "/" + name + "?sslmode=disable";
    }

    Path assemble(Path directory, String dataSource) throws IOException {
        War war = new War(Files.copy(CLASSES, directory.resolve(name + ".war")))
                .withResource("META-INF/persistence.xml", UNIT.formatted(dataSource))
                .withResource(
                        "META-INF/microprofile-config.properties",
                        "outbox.consumer.parking.on-failure=park\n" + (relay ? "" : "outbox.relay=off\n"));
        if (Files.exists(version.path().resolve(Checkout.QUICKSTART_WAR))) {
            return war.withLibrariesOf(version.path().resolve(Checkout.QUICKSTART_WAR), jar -> true)
                    .path();
        }
        try (Stream<Path> files = Files.list(version.path())) {
            for (Path jar :
                    files.filter(file -> file.toString().endsWith(".jar")).toList()) {
                war.withLibrary(jar);
            }
        }
        return war.path();
    }

    /** Runs transactions that fire so many events each, and returns their thread's CPU time in microseconds. */
    double run(URI server, String kind, int events, int transactions, int rate) {
        fired += (long) events * transactions;
        // Single transactions are for counts, so their account must always be in EclipseLink's cache.
        int first = transactions == 1 ? 0 : accounts;
        accounts += transactions;
        String request = "%s/run?kind=%s&events=%d&transactions=%d&rate=%d&first=%d"
                .formatted(name, kind, events, transactions, rate, first);
        return Long.parseLong(Web.get(server.resolve(request))) / 1e3;
    }

    /** Fails unless each event so far is settled and has had one effect, or is stored if the relay is off. */
    void awaitEvents() throws SQLException {
        String query =
                "SELECT CONCAT((SELECT COUNT(*) FROM effect), ' effects, ', COUNT(*), ' pending') FROM outbox_event";
        String expected = (relay ? fired : 0) + " effects, " + (relay ? 0 : fired) + " pending";
        long start = System.nanoTime();
        List<String> found = Sql.verbatim(observer).strings(query);
        while (!found.contains(expected)) {
            if (System.nanoTime() - start > SETTLE.toNanos()) {
                throw new IllegalStateException(name + " has " + found + " instead of " + expected);
            }
            LockSupport.parkNanos(10_000_000);
            found = Sql.verbatim(observer).strings(query);
        }
    }

    /** The database's processes that serve the application's pool. */
    List<Long> backends() throws SQLException {
        return Sql.verbatim(observer)
                .list(
                        row -> row.getLong(1),
                        "SELECT pid FROM pg_stat_activity WHERE datname = current_database()"
                                + " AND backend_type = 'client backend' AND pid <> pg_backend_pid()");
    }

    @Override
    public void close() throws SQLException, IOException {
        try (proxy) {
            observer.close();
        }
    }
}
