package org.eeoutbox.bench.contenders;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.PayaraMicroBuilder;
import org.eeoutbox.lab.Wars;

/** EE Outbox in Payara Micro; an operator's pause holds the backlog back. */
public final class PayaraOutbox implements Writing {

    static final String CONNECTOR = "mp.messaging.outgoing.outbox.connector";

    /** Ascending like the ids that capture draws; random ones would misstate what the indexes cost. */
    private static final String ID =
            "CAST(lpad(to_hex(CAST(extract(epoch FROM clock_timestamp()) * 1000 AS bigint)), 12, '0')"
                    + " || '7' || left(md5(random()::text), 19) AS uuid)";

    private static final Duration BOOT = Duration.ofMinutes(5);
    private static final Duration SAYING = Duration.ofSeconds(30);
    private static final long LOOK_NANOS = 50_000_000;
    private static final Pattern DEPLOYED = Pattern.compile("successfully deployed in ([\\d,]+) milliseconds");
    private static final int SMALLRYE_EVENTS_PER_AGGREGATE = 2_000;
    private static final int CONNECTIONS = 32;

    private final String name;
    private final Map<String, String> configuration;
    private final boolean followsLog;
    private final Database database;

    private final Lab.Site site;
    private final PayaraMicro server;

    /**
     * Starts the server.
     *
     * @param configuration what differs from the defaults
     * @param followsLog whether the database's log wakes the relay
     * @param database with the outbox's tables
     */
    PayaraOutbox(
            String name,
            Map<String, String> configuration,
            boolean followsLog,
            Database database,
            Lab.Site site,
            String bootstrapServers) {
        this.name = name;
        this.configuration = configuration;
        this.followsLog = followsLog;
        this.database = database;
        this.site = site;

        PayaraMicroBuilder builder = PayaraMicro.builder()
                .directory(site.directory().resolve(name))
                .jvmArgument("-Xmx1g")
                .systemProperty("kafka.bootstrap.servers", bootstrapServers)
                .systemProperty("bench.topic", topic())
                .library(Classpath.jar("org.postgresql.Driver"))
                .jdbcResource(pool(database));
        if (followsLog) {
            Path module = Classpath.jar("org.eeoutbox.ra.relay.LogListener");
            builder.systemProperty("outbox.cdc.url", database.url())
                    .systemProperty("outbox.cdc.user", "postgres")
                    .systemProperty("outbox.cdc.password", "postgres")
                    .deploy(site.adapter())
                    .deploy(Wars.with(site.war(), module, site.directory().resolve("wars")), "/");
        } else {
            builder.deploy(site.war(), "/");
        }
        configuration.forEach(builder::systemProperty);
        site.jvm().forEach(builder::jvmArgument);
        server = builder.start();
    }

    Lab.Site site() {
        return site;
    }

    public static JdbcResource pool(Database database) {
        return new JdbcResource(
                "jdbc/bench",
                "org.postgresql.ds.PGSimpleDataSource",
                Map.of("URL", database.url(), "user", "postgres", "password", "postgres"),
                CONNECTIONS);
    }

    @Override
    public void awaitReady() {
        server.awaitReady(server.uri().resolve("index.html"), BOOT);
    }

    /** How long the server says that the application took; it may answer before it says so. */
    public double deploySeconds() throws IOException {
        return deploySeconds(server);
    }

    public static double deploySeconds(PayaraMicro server) throws IOException {
        long until = System.nanoTime() + SAYING.toNanos();
        Matcher matcher = DEPLOYED.matcher(Files.readString(server.log()));
        while (!matcher.find()) {
            if (System.nanoTime() - until > 0) {
                throw new IllegalStateException("No time of deployment in " + server.log());
            }
            LockSupport.parkNanos(LOOK_NANOS);
            matcher = DEPLOYED.matcher(Files.readString(server.log()));
        }
        return Integer.parseInt(matcher.group(1).replace(",", "")) / 1_000.0;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String settings() {
        return "EE Outbox in Payara Micro, -Xmx1g, " + (followsLog ? "the resource adapter" : "polling")
                + ", " + configuration.getOrDefault(CONNECTOR, "outbox-kafka") + ", "
                + (configuration.isEmpty() ? "defaults" : new TreeMap<>(configuration))
                + "; the relay's own transactions with synchronous_commit off";
    }

    @Override
    public String topic() {
        return "bench-" + name;
    }

    @Override
    public long pid() {
        return server.pid();
    }

    @Override
    public Database database() {
        return database;
    }

    @Override
    public boolean mustKeepOrder() {
        return true;
    }

    /** SmallRye's connector gets one event per aggregate at a time, so few aggregates are slow. */
    @Override
    public Work share(Work work) {
        if (!"smallrye-kafka".equals(configuration.get(CONNECTOR))) {
            return work;
        }
        return new Work(Math.min(work.events(), SMALLRYE_EVENTS_PER_AGGREGATE * work.aggregates()), work.aggregates());
    }

    @Override
    public void lay(Work work) throws SQLException {
        clear();
        add(work);
        database.settle();
    }

    /** Nothing leaves until {@link #go}. */
    public void pause() throws SQLException {
        database.execute("UPDATE outbox_channel SET paused_since = now()");
    }

    /** Pauses the channel and empties the tables. */
    public void clear() throws SQLException {
        pause();
        database.execute("TRUNCATE outbox_event, outbox_published");
    }

    /** Events as the capture would have stored them. */
    public void add(Work work) throws SQLException {
        database.execute(insert(work));
    }

    public static String insert(Work work) {
        return insert(work, "outbox", 0, work.payload());
    }

    /** Each aggregate's sequence continues after {@code lastSequence}; {@code payload} is like {@link Work#payload}. */
    public static String insert(Work work, String channel, int lastSequence, String payload) {
        return "INSERT INTO outbox_event (channel, shard, id, aggregatetype, aggregateid, type, schema_version,"
                + " sequence, content_type, payload, occurred_at) SELECT '" + channel + "', "
                + new BacklogShards("order-", work.aggregates()).postgreSql("i") + ", " + ID
                + ", 'order', 'order-' || i % " + work.aggregates()
                + ", 'order.placed', 1, i / " + work.aggregates() + " + " + (lastSequence + 1)
                + ", 'application/json', convert_to("
                + payload + ", 'UTF8'), now() FROM generate_series(0, " + (work.events() - 1) + ") i";
    }

    @Override
    public void go() throws SQLException {
        database.execute("UPDATE outbox_channel SET paused_since = NULL");
    }

    @Override
    public DeferredWork deferredWork() throws SQLException {
        return "PT0S".equals(configuration.get("outbox.retention"))
                ? Writing.super.deferredWork()
                : new PreviousPartition(database);
    }

    @Override
    public void halt() {
        // It has nothing left to do.
    }

    @Override
    public void cleanUp() throws SQLException {
        clear();
    }

    @Override
    public String write(int first, Traffic.Phase phase) {
        return get(phase.request(first));
    }

    /** Asks the application. */
    public String get(String path) {
        return Web.get(server.uri().resolve(path));
    }

    @Override
    public void close() {
        server.close();
    }

    @Override
    public OptionalLong serverPid() {
        return OptionalLong.of(pid());
    }
}
