package org.eeoutbox.bench.compare;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.Postgres;

/** PostgreSQL and Kafka, and the contenders beside them, each with its own database and topic. */
final class Lab implements AutoCloseable {

    /** All contenders. */
    static final List<String> NAMES = List.of(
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
    static final List<String> QUICK_NAMES = List.of("outbox", "gruelbox", "debezium", "hand-read");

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

    /**
     * What is measured, and where.
     *
     * @param directory for everybody's files
     * @param war the application with EE Outbox
     * @param adapter the resource adapter
     * @param peers the folder with the modules of the peers
     * @param jvm options for the JVM of the application's server
     */
    record Site(Path directory, Path war, Path adapter, Path peers, List<String> jvm) {}

    private Lab(Site site, Collection<String> names, Map<String, String> settings) {
        this.site = site;
        this.names = names;
        postgresSettings.putAll(settings);
        postgres = postgres("postgres");
        broker = opened(KafkaBroker.builder()
                .fast()
                .directory(site.directory().resolve("kafka"))
                .start());
    }

    private Postgres postgres(String directory) {
        var builder = Postgres.builder().dataDirectory(site.directory().resolve(directory));
        postgresSettings.forEach(builder::config);
        return opened(builder.start());
    }

    /** Starts everything; returns when it can be measured. Those that do not start are {@link #missing}. */
    static Lab open(Site site, Collection<String> names, Failures failures) throws InterruptedException {
        return open(site, names, Map.of(), failures);
    }

    /** The same, with other settings of PostgreSQL. */
    static Lab open(Site site, Collection<String> names, Map<String, String> settings, Failures failures)
            throws InterruptedException {
        Lab lab = new Lab(site, names, settings);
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
    void add(Contender contender) {
        contenders.put(opened(contender), opened(topic(contender)));
    }

    private Contender start(String name) throws SQLException {
        Postgres server = LOG_READERS.contains(name) ? postgres("postgres-" + name) : postgres;
        Database database = Database.create(server, name.replace('-', '_'));
        return switch (name) {
            case "outbox" -> new PayaraOutbox(name, Map.of(), false, database.withOutbox(), site, broker);
            case "outbox-cdc" -> new PayaraOutbox(name, Map.of(), true, database.withOutbox(), site, broker);
            case "outbox-throughput" -> new PayaraOutbox(name, THROUGHPUT, false, database.withOutbox(), site, broker);
            case "outbox-smallrye" -> new PayaraOutbox(name, SMALLRYE, false, database.withOutbox(), site, broker);
            case "hand-read" -> new HandWritten(name, false, database.withOutbox(), broker);
            case "hand-delete" -> new HandWritten(name, true, database.withOutbox(), broker);
            default -> new Peer(name, database, site, broker);
        };
    }

    /** Tells the settings that figures depend on, as the servers have them. */
    void describe(Report report) throws SQLException {
        Runtime machine = Runtime.getRuntime();
        report.setting(
                "machine",
                machine.availableProcessors() + " processors, " + System.getProperty("os.arch") + ", Java "
                        + System.getProperty("java.version"));
        Database database = Database.of(postgres, "postgres");
        report.setting(
                "PostgreSQL",
                database.text("SELECT current_setting('server_version') || ', fsync ' || current_setting('fsync')"
                        + " || ', synchronous_commit ' || current_setting('synchronous_commit')"
                        + " || ', shared_buffers ' || current_setting('shared_buffers')"
                        + " || ', max_wal_size ' || current_setting('max_wal_size')"
                        + " || ', autovacuum ' || current_setting('autovacuum')"));
        report.setting("Kafka", kafkaVersion() + ", a JVM of its own, " + Topic.PARTITIONS + " partitions");
        contenders.keySet().forEach(contender -> report.setting("`" + contender.name() + "`", contender.settings()));
        missing().forEach(name -> report.setting("`" + name + "`", "missing: it was not built, or did not start"));
        report.setting(
                "missing",
                "Namastack's Kafka module and transactional-event: Maven Central did not give their libraries");
    }

    /** Those who were to take part and do not. */
    List<String> missing() {
        List<String> there = contenders.keySet().stream().map(Contender::name).toList();
        return names.stream().filter(name -> !there.contains(name)).toList();
    }

    /** The contender of that name, if it takes part. */
    Optional<Map.Entry<PayaraOutbox, Topic>> outbox(String name) {
        return contenders.entrySet().stream()
                .filter(entry -> entry.getKey().name().equals(name))
                .map(entry -> Map.entry((PayaraOutbox) entry.getKey(), entry.getValue()))
                .findAny();
    }

    Site site() {
        return site;
    }

    /** A server of its own with an application, starting; the caller's to close. */
    PayaraOutbox server(String name, Path war) throws SQLException {
        return server(name, war, Map.of());
    }

    /** The same with other settings. */
    PayaraOutbox server(String name, Path war, Map<String, String> configuration) throws SQLException {
        Site other = new Site(site.directory(), war, site.adapter(), site.peers(), site.jvm());
        return new PayaraOutbox(
                name, configuration, false, Database.create(postgres, name).withOutbox(), other, broker);
    }

    /** A new JVM of a peer, with its own database and a folder of that name, starting; the caller's to close. */
    Peer peer(String name, String database) throws SQLException, IOException {
        Path directory = Files.createDirectories(site.directory().resolve(database));
        Site other = new Site(directory, site.war(), site.adapter(), site.peers(), site.jvm());
        return new Peer(name, Database.create(postgres, database), other, broker);
    }

    /** A server with other settings and its own database, starting; the caller's to close. */
    PayaraOutbox configured(String name, Map<String, String> configuration) throws SQLException {
        return server(name, site.war(), configuration);
    }

    /** Creates the topic of such a server; the caller's to close. */
    Topic topic(Contender contender) {
        return new Topic(broker, contender.topic());
    }

    /** Another server on the database and topic of a contender, starting; the caller's to close. */
    PayaraOutbox relayBeside(PayaraOutbox first, String name) {
        return new PayaraOutbox(name, Map.of("bench.topic", first.topic()), false, first.database(), site, broker);
    }

    /** An empty database with the outbox's tables. */
    Database database(String name) throws SQLException {
        return Database.create(postgres, name).withOutbox();
    }

    /** The same application as EE Outbox has, without a relay, on another contender's database; the caller's to close. */
    PayaraOutbox writerBeside(Contender peer) throws SQLException {
        return new PayaraOutbox(
                peer.name() + "-writer",
                Map.of("outbox.relay", "off"),
                false,
                peer.database().withOutbox(),
                site,
                broker);
    }

    KafkaBroker kafka() {
        return broker;
    }

    /** The process of the broker. */
    long broker() {
        return broker.pid();
    }

    Map<Contender, Topic> contenders() {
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
