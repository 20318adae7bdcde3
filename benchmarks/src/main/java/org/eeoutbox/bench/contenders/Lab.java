package org.eeoutbox.bench.contenders;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import org.eeoutbox.bench.harness.Failures;
import org.eeoutbox.bench.report.Origin;
import org.eeoutbox.bench.report.Report;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.Ports;
import org.eeoutbox.lab.Postgres;

/** PostgreSQL and Kafka, and the contenders beside them, each with its own database and topic. */
public final class Lab implements AutoCloseable {

    /** All contenders. */
    public static final List<String> NAMES = List.of(
            "outbox",
            "outbox-throughput",
            "outbox-cdc",
            "outbox-smallrye",
            "gruelbox",
            "modulith",
            "debezium",
            "debezium-large",
            "hand-read",
            "hand-delete");

    /** Those of a quick run. */
    public static final List<String> QUICK_NAMES = List.of("outbox", "gruelbox", "debezium", "hand-read");

    /** These read the whole log of their server, and would read what the others write if it were theirs too. */
    private static final Set<String> LOG_READERS = Set.of("outbox-cdc", "debezium", "debezium-large");

    /** As benchmarks/results.md recommends it for large backlogs. */
    private static final Map<String, String> THROUGHPUT =
            Map.of("outbox.retention", "PT0S", "outbox.relay.batch-size", "2000");

    /** SmallRye's connector, with the settings that it needs to be fast. */
    private static final Map<String, String> SMALLRYE = Map.of(
            PayaraOutbox.CONNECTOR,
            "smallrye-kafka",
            "mp.messaging.outgoing.outbox.value.serializer",
            "org.apache.kafka.common.serialization.ByteArraySerializer",
            "mp.messaging.outgoing.outbox.linger.ms",
            "0",
            "mp.messaging.outgoing.outbox.batch.size",
            "131072",
            "mp.messaging.outgoing.outbox.max-inflight-messages",
            "10000");

    private static final Map<String, String> POSTGRES = Map.ofEntries(
            // What would hit one contender and not the next: checkpoints come when they are asked for.
            Map.entry("checkpoint_timeout", "1h"),
            Map.entry("max_wal_size", "16GB"),
            Map.entry("min_wal_size", "2GB"), // Segments are recycled, as on a server that has run for a while.
            Map.entry("shared_buffers", "1GB"),
            Map.entry("wal_level", "logical"),
            Map.entry("shared_preload_libraries", "pg_stat_statements"));

    private final Map<String, String> postgresSettings = new TreeMap<>(POSTGRES);
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final Map<Contender, Topic> contenders = new LinkedHashMap<>();
    private final Site site;
    private final Collection<String> names;
    private final Postgres postgres;
    private final KafkaBroker broker;
    private final Distance distance;
    private final Map<Postgres, Integer> contenderPorts = new HashMap<>();
    private final String bootstrapServers;
    private String checkedDistance;
    private int namesGiven;

    /**
     * What is measured, and where.
     *
     * @param directory for everybody's files
     * @param war the application with EE Outbox
     * @param adapter the resource adapter
     * @param peers the folder with the modules of the peers
     * @param jvm options for the JVM of the application's server
     */
    public record Site(Path directory, Path war, Path adapter, Path peers, List<String> jvm) {

        /** A site in this checkout, whose files go to a folder of the run's directory. */
        public static Site of(String folder, String war, List<String> jvm) {
            Path root = Path.of("").toAbsolutePath();
            return new Site(
                    root.resolve("benchmarks/target/run").resolve(folder),
                    root.resolve(war),
                    root.resolve("outbox-ra/rar/target/outbox-ra.rar"),
                    root.resolve("benchmarks"),
                    jvm);
        }
    }

    private Lab(Site site, Collection<String> names, Map<String, String> settings, Distance distance) {
        this.distance = distance;
        this.site = site;
        this.names = names;
        postgresSettings.putAll(settings);
        postgres = postgres("postgres");
        KafkaBroker.Builder kafka =
                KafkaBroker.builder().fast().directory(site.directory().resolve("kafka"));
        if (distance.proxied()) {
            int port = Ports.choose(0);
            int proxyPort = route(port, distance.broker());
            broker = opened(kafka.listener("DISTANT", port, proxyPort).start());
            bootstrapServers = "127.0.0.1:" + proxyPort;
        } else {
            broker = opened(kafka.start());
            bootstrapServers = broker.bootstrapServers();
        }
    }

    /** Returns the port through which the contenders reach a server. */
    private int route(int port, Duration delay) {
        return distance.proxied() ? opened(new DelayingProxy(port, delay)).port() : port;
    }

    private Database createDatabase(Postgres server, String name) throws SQLException {
        return Database.create(server, name).through(contenderPorts.get(server));
    }

    private void checkDistance() throws SQLException {
        checkedDistance = distance.check(createDatabase(postgres, "distance"));
    }

    private Postgres postgres(String directory) {
        var builder = Postgres.builder().dataDirectory(site.directory().resolve(directory));
        postgresSettings.forEach(builder::config);
        Postgres server = opened(builder.start());
        contenderPorts.put(server, route(server.port(), distance.database()));
        return server;
    }

    /** Starts everything; returns when it can be measured. Those that do not start are {@link #missing}. */
    public static Lab open(Site site, Collection<String> names, Distance distance, Failures failures)
            throws InterruptedException, SQLException {
        return open(site, names, Map.of(), distance, failures);
    }

    /** The same, with other settings of PostgreSQL. */
    public static Lab open(
            Site site, Collection<String> names, Map<String, String> settings, Distance distance, Failures failures)
            throws InterruptedException, SQLException {
        Lab lab = new Lab(site, names, settings, distance);
        if (distance.proxied()) {
            // Before the contenders start and keep the processors busy.
            lab.checkDistance();
        }
        for (String name : names) {
            failures.alone(name, () -> lab.add(lab.start(name)));
        }
        for (Contender contender : List.copyOf(lab.contenders.keySet())) {
            if (!failures.alone(contender.name(), contender::awaitReady)) {
                lab.contenders.remove(contender);
                contender.close();
            }
        }
        return lab;
    }

    /** Lets a contender take part, with a topic of its own, and closes it in the end. */
    public void add(Contender contender) {
        contenders.put(opened(contender), opened(topic(contender)));
    }

    private Contender start(String name) throws SQLException {
        Postgres server = LOG_READERS.contains(name) ? postgres("postgres-" + name) : postgres;
        Database database = createDatabase(server, name.replace('-', '_'));
        return switch (name) {
            case "outbox" -> new PayaraOutbox(name, Map.of(), false, database.withOutbox(), site, bootstrapServers);
            case "outbox-cdc" -> new PayaraOutbox(name, Map.of(), true, database.withOutbox(), site, bootstrapServers);
            case "outbox-throughput" ->
                new PayaraOutbox(name, THROUGHPUT, false, database.withOutbox(), site, bootstrapServers);
            case "outbox-smallrye" ->
                new PayaraOutbox(name, SMALLRYE, false, database.withOutbox(), site, bootstrapServers);
            case "hand-read" -> new HandWritten(name, false, database.withOutbox(), bootstrapServers);
            case "hand-delete" -> new HandWritten(name, true, database.withOutbox(), bootstrapServers);
            default -> new Peer(name, database, site, bootstrapServers);
        };
    }

    /** Tells the settings that figures depend on, as the servers have them. */
    public void describe(Report report) throws SQLException {
        report.setting(Origin.COMMIT, Origin.commit());
        report.setting("machine", Origin.machine());
        Database database = Database.of(postgres, "postgres");
        report.setting(
                "PostgreSQL",
                database.text("SELECT current_setting('server_version') || ', fsync ' || current_setting('fsync')"
                        + " || ', synchronous_commit ' || current_setting('synchronous_commit')"
                        + " || ', shared_buffers ' || current_setting('shared_buffers')"
                        + " || ', max_wal_size ' || current_setting('max_wal_size')"
                        + " || ', autovacuum ' || current_setting('autovacuum')"));
        report.setting("Kafka", kafkaVersion() + ", a JVM of its own, " + Topic.PARTITIONS + " partitions");
        if (distance.proxied()) {
            report.setting("distance", checkedDistance);
        }
        contenders.keySet().forEach(contender -> report.setting("`" + contender.name() + "`", contender.settings()));
        missing().forEach(name -> report.setting("`" + name + "`", "missing: it was not built, or did not start"));
    }

    /** Those who were to take part and do not. */
    public List<String> missing() {
        List<String> there = contenders.keySet().stream().map(Contender::name).toList();
        return names.stream().filter(name -> !there.contains(name)).toList();
    }

    /** The contender of that name, if it takes part. */
    public Optional<Map.Entry<PayaraOutbox, Topic>> outbox(String name) {
        return contenders.entrySet().stream()
                .filter(entry -> entry.getKey().name().equals(name))
                .map(entry -> Map.entry((PayaraOutbox) entry.getKey(), entry.getValue()))
                .findAny();
    }

    /** A name for the database, topic or folder of one measurement, which {@code --check} may repeat. */
    public String unusedName(String prefix) {
        return prefix + ++namesGiven;
    }

    public Site site() {
        return site;
    }

    /** A server of its own with an application, starting; the caller's to close. */
    public PayaraOutbox server(String name, Path war) throws SQLException {
        return server(name, war, Map.of());
    }

    /** The same with other settings. */
    public PayaraOutbox server(String name, Path war, Map<String, String> configuration) throws SQLException {
        Site other = new Site(site.directory(), war, site.adapter(), site.peers(), site.jvm());
        return new PayaraOutbox(
                name, configuration, false, createDatabase(postgres, name).withOutbox(), other, bootstrapServers);
    }

    /** A new JVM of a peer, with its own database and a folder of that name, starting; the caller's to close. */
    public Peer peer(String name, String database) throws SQLException, IOException {
        Path directory = Files.createDirectories(site.directory().resolve(database));
        Site other = new Site(directory, site.war(), site.adapter(), site.peers(), site.jvm());
        return new Peer(name, createDatabase(postgres, database), other, bootstrapServers);
    }

    /** A server with other settings and its own database, starting; the caller's to close. */
    public PayaraOutbox configured(String name, Map<String, String> configuration) throws SQLException {
        return server(name, site.war(), configuration);
    }

    /** Creates the topic of such a server; the caller's to close. */
    public Topic topic(Contender contender) {
        return new Topic(broker, contender.topic());
    }

    /** Another server with the application, database and topic of a contender, starting; the caller's to close. */
    public PayaraOutbox relayBeside(PayaraOutbox first, String name) {
        return new PayaraOutbox(
                name, Map.of("bench.topic", first.topic()), false, first.database(), first.site(), bootstrapServers);
    }

    /** An empty database with the outbox's tables. */
    public Database database(String name) throws SQLException {
        return createDatabase(postgres, name).withOutbox();
    }

    /** The same application as EE Outbox has, without a relay, on another contender's database; the caller's to close. */
    public PayaraOutbox writerBeside(Contender peer) throws SQLException {
        return new PayaraOutbox(
                peer.name() + "-writer",
                Map.of("outbox.relay", "off"),
                false,
                peer.database().withOutbox(),
                site,
                bootstrapServers);
    }

    /** Where the contenders connect to Kafka. */
    public String bootstrapServers() {
        return bootstrapServers;
    }

    public KafkaBroker kafka() {
        return broker;
    }

    /** The process of the broker. */
    public long broker() {
        return broker.pid();
    }

    public Map<Contender, Topic> contenders() {
        return contenders;
    }

    private <T extends AutoCloseable> T opened(T resource) {
        opened.push(resource);
        return resource;
    }

    /** Stops everything, the last started first. */
    @Override
    public void close() {
        while (!opened.isEmpty()) {
            AutoCloseable next = opened.pop();
            try {
                next.close();
            } catch (Exception e) {
                System.err.println("bench: " + next.getClass().getSimpleName() + " did not stop: " + e);
            }
        }
    }

    private static String kafkaVersion() {
        Properties build = new Properties();
        try (InputStream in = Lab.class.getResourceAsStream("/kafka/kafka-version.properties")) {
            build.load(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return build.getProperty("version");
    }
}
