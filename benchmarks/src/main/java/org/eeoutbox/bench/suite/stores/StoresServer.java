package org.eeoutbox.bench.suite.stores;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.eeoutbox.bench.contenders.Database;
import org.eeoutbox.bench.contenders.Web;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.PayaraMicroBuilder;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.War;
import org.jspecify.annotations.NullMarked;

/** Payara Micro with an application whose tenants {@code t1}, {@code t2} and so on have a database and a pool each. */
@NullMarked
final class StoresServer implements AutoCloseable {

    /** The tenants from 1 to this number are busy. */
    static final int BUSY = 5;

    static final String TOPIC = "orders";

    /** Payara closes a connection after one to two such intervals without use. */
    static final Duration IDLE_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration BOOT = Duration.ofMinutes(5);
    private static final String APPLICATION = "stores";
    private static final String JNDI_PREFIX = "java:global/jdbc/";

    private static final String POOL = """
              <data-source>
                <name>%s</name>
                <class-name>org.postgresql.ds.PGSimpleDataSource</class-name>
                <url>%s</url>
                <user>postgres</user>
                <password>postgres</password>
                <max-pool-size>16</max-pool-size>
                <min-pool-size>0</min-pool-size>
                <max-idle-time>%d</max-idle-time>
              </data-source>
            """;

    private final Postgres postgres;
    private final PayaraMicro server;

    /** Creates the databases and starts the server, which lists no store yet. */
    StoresServer(Path directory, Path war, List<String> jvm, Postgres postgres, KafkaBroker broker, int databases)
            throws SQLException, IOException {
        this.postgres = postgres;
        Database unit = Database.create(postgres, "unit").withOutbox();
        Database.create(postgres, "tenant").withOutbox();
        Path deployed = War.copy(war, directory)
                .withFile("WEB-INF/web.xml", descriptor(databases))
                .path();
        PayaraMicroBuilder builder = PayaraMicro.builder()
                .directory(directory.resolve("server"))
                .jvmArgument("-Xmx1g")
                .systemProperty("kafka.bootstrap.servers", broker.bootstrapServers())
                .systemProperty("stores.jndi-prefix", JNDI_PREFIX)
                .library(Classpath.jar("org.postgresql.Driver"))
                .jdbcResource(JdbcResource.of("jdbc/ledger", postgres).with("URL", url(unit)))
                .deploy(deployed, "/");
        jvm.forEach(builder::jvmArgument);
        server = builder.start();
        for (int tenant = 1; tenant <= databases; tenant++) {
            administration().execute("CREATE DATABASE t" + tenant + " TEMPLATE tenant");
        }
        server.awaitReady(bench("threads"), BOOT);
        server.awaitReady(server.uri().resolve("health"), BOOT);
    }

    private String descriptor(int databases) {
        return IntStream.rangeClosed(1, databases)
                .mapToObj(tenant ->
                        POOL.formatted(JNDI_PREFIX + "t" + tenant, url(database(tenant)), IDLE_TIMEOUT.toSeconds()))
                .collect(Collectors.joining(
                        "",
                        "<web-app xmlns=\"https://jakarta.ee/xml/ns/jakartaee\" version=\"6.0\">\n",
                        "</web-app>\n"));
    }

    private static String url(Database database) {
        return "jdbc:postgresql://127.0.0.1:" + database.port() + "/" + database.name() + "?ApplicationName="
                + APPLICATION;
    }

    /** Lists the first tenants' stores, and waits until the health check reports each of them as available. */
    void list(int stores) throws InterruptedException {
        Web.get(bench("resize?count=" + stores));
        Instant deadline = Instant.now().plus(BOOT);
        while (true) {
            String health = Web.get(server.uri().resolve("health"));
            if (health.contains("\"" + stores + " of " + stores + " available")) {
                return;
            }
            if (Instant.now().isAfter(deadline)) {
                throw new IllegalStateException("Not all of " + stores + " stores are available: " + health);
            }
            Thread.sleep(250);
        }
    }

    /** Commits as fast as one thread can, and returns the number of events. */
    long write(int tenant, Duration length) {
        return Long.parseLong(Web.get(bench("write?tenant=t" + tenant + "&millis=" + length.toMillis())));
    }

    /** When a transaction began and ended, in microseconds of the epoch. */
    record Commit(long begin, long end) {}

    /** Commits one event, whose aggregate id begins with the prefix. */
    Commit commit(int tenant, String prefix) {
        String[] micros =
                Web.get(bench("commit?tenant=t" + tenant + "&prefix=" + prefix)).split(" ", -1);
        return new Commit(Long.parseLong(micros[0]), Long.parseLong(micros[1]));
    }

    long pid() {
        return server.pid();
    }

    /** All live threads of the JVM. */
    int threads() {
        return Integer.parseInt(Web.get(bench("threads")));
    }

    /** The server's open connections to all databases, and to those of the idle tenants. */
    record Connections(int all, int idle) {}

    Connections connections() throws SQLException {
        String[] counts = administration()
                .text("SELECT count(*) || ' ' || count(*) FILTER (WHERE substring(datname FROM '^t(\\d+)$')::int > "
                        + BUSY + ") FROM pg_stat_activity WHERE application_name = '" + APPLICATION + "'")
                .split(" ", -1);
        return new Connections(Integer.parseInt(counts[0]), Integer.parseInt(counts[1]));
    }

    /** Gives each measurement the same tables to begin with. */
    void clearBusyStores() throws SQLException {
        for (int tenant = 1; tenant <= BUSY; tenant++) {
            database(tenant).execute("TRUNCATE outbox_published");
            database(tenant).execute("VACUUM outbox_event, outbox_aggregate");
        }
        administration().execute("CHECKPOINT");
    }

    private Database database(int tenant) {
        return Database.of(postgres, "t" + tenant);
    }

    private Database administration() {
        return Database.of(postgres, "postgres");
    }

    private URI bench(String path) {
        return server.uri().resolve("bench/" + path);
    }

    @Override
    public void close() {
        server.close();
    }
}
