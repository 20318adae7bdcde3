package org.eeoutbox.bench.contenders;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.eeoutbox.lab.ChildJvm;
import org.eeoutbox.lab.Ports;

/** Another outbox, in a JVM of its own. */
public final class Peer implements Writing {

    public static final String NAMASTACK = "namastack";

    /** Those that are there. */
    private static final Map<String, Setup> SETUPS = Map.of(
            "gruelbox",
            new Setup(
                    "peers",
                    "org.eeoutbox.bench.peers.PeerMain",
                    20,
                    "transaction-outbox 4.2.268, 8 threads, HikariCP, KafkaProducer; keeps no order"),
            "debezium",
            new Setup(
                    "peers",
                    "org.eeoutbox.bench.peers.PeerMain",
                    1,
                    "Debezium Engine 3.8.0 with the Outbox Event Router, pgoutput, poll.interval.ms=10; its rows stay"),
            "debezium-large",
            new Setup(
                    "peers",
                    "org.eeoutbox.bench.peers.PeerMain",
                    1,
                    "the same with max.batch.size=16384 and max.queue.size=65536"),
            "modulith",
            new Setup(
                    "modulith",
                    "org.eeoutbox.bench.modulith.ModulithMain",
                    100,
                    "Spring Modulith 2.1.1 on Spring Boot 4.1.1, JDBC registry, a listener that sends to Kafka, Boot's 8 threads;"
                            + " keeps no order; a backlog leaves as after a restart"),
            "modulith-listener",
            new Setup(
                    "modulith",
                    "org.eeoutbox.bench.modulith.ModulithMain",
                    1,
                    "Spring Modulith 2.1.1 with a listener that inserts a row"),
            NAMASTACK,
            new Setup(
                    "namastack",
                    "org.eeoutbox.bench.namastack.NamastackMain",
                    1,
                    "namastack-outbox 1.6.0, JDBC, 8 threads, 800 keys per poll, 25 ms between polls"));

    private static final long BOOT_MILLIS = 120_000;

    private final String name;
    private final Setup setup;
    private final Database database;
    private final ChildJvm process;
    private final URI address;
    private final Path log;

    /**
     * How a peer is run.
     *
     * @param module the folder with its class path
     * @param main its main class
     * @param part it gets one event where others get so many
     * @param words how it is set up
     */
    private record Setup(String module, String main, int part, String words) {}

    Peer(String name, Database database, Lab.Site site, String bootstrapServers) {
        this.name = name;
        setup = SETUPS.get(name);
        this.database = database;
        log = site.directory().resolve(name + ".log");
        int port = Ports.choose(0);
        address = URI.create("http://127.0.0.1:" + port + "/");
        process = ChildJvm.start(
                classPath(site.peers().resolve(setup.module()).resolve("target")),
                List.of("-Xmx1g"),
                List.of(
                        setup.main(),
                        name,
                        Integer.toString(port),
                        Integer.toString(database.port()),
                        database.name(),
                        bootstrapServers,
                        topic()),
                log);
    }

    private static String classPath(Path build) {
        try {
            return build.resolve("classes")
                    + File.pathSeparator
                    + Files.readString(build.resolve("classpath")).strip();
        } catch (IOException e) {
            throw new IllegalStateException("It was not built; see benchmarks/target/build.log.", e);
        }
    }

    @Override
    public void awaitReady() {
        long until = System.currentTimeMillis() + BOOT_MILLIS;
        while (!Web.answers(address)) {
            if (!process.isAlive() || System.currentTimeMillis() > until) {
                throw new IllegalStateException(name + " did not start; see " + log);
            }
            try {
                Thread.sleep(100);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String settings() {
        return setup.words();
    }

    @Override
    public String topic() {
        return "bench-" + name;
    }

    @Override
    public boolean mustKeepOrder() {
        return name.equals(NAMASTACK);
    }

    @Override
    public Work share(Work work) {
        return setup.part() == 1 ? work : new Work(Math.max(1_000, work.events() / setup.part()), work.aggregates());
    }

    /** A small share gives the JVM less to compile from. */
    @Override
    public int warmUps(int usual) {
        return setup.part() == 1 ? usual : 3;
    }

    @Override
    public void lay(Work work) throws SQLException {
        Web.get(address.resolve("lay?events=" + work.events() + "&aggregates=" + work.aggregates()));
        database.settle();
    }

    @Override
    public void go() {
        Web.get(address.resolve("go"));
    }

    @Override
    public void halt() {
        Web.get(address.resolve("halt"));
    }

    @Override
    public String write(int first, Traffic.Phase phase) {
        return Web.get(address.resolve(phase.request(first)));
    }

    @Override
    public long pid() {
        return process.pid();
    }

    @Override
    public Database database() {
        return database;
    }

    @Override
    public void close() {
        process.close();
    }
}
