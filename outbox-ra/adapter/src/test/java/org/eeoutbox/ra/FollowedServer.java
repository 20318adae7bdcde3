package org.eeoutbox.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.eeoutbox.lab.Postgres;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;

/** A server, and those who follow its log for one test. */
abstract class FollowedServer {

    static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final String INSERT =
            "INSERT INTO outbox_event (channel, shard, id, aggregatetype, aggregateid, type,"
                    + " schema_version, sequence, content_type, headers, payload, occurred_at) VALUES ('orders', 3, ?,"
                    + " 'order', ?, 'order.placed', 2, 7, 'application/json', '{\"a\":\"é 漢 🎉\"}', ?,"
                    + " timestamptz '2026-03-29 01:30:00.123456+00')";

    static Postgres server;

    final Beans beans = new Beans();
    private final List<Follower> followers = new ArrayList<>();
    private final AtomicInteger written = new AtomicInteger();

    @BeforeAll
    static void start() throws Exception {
        server = Postgres.builder()
                .config("wal_level", "logical")
                .config("max_wal_size", "64MB")
                .config("min_wal_size", "32MB")
                .start();
        String ddl = new String(
                FollowedServer.class
                        .getResourceAsStream("/META-INF/outbox/ddl/postgresql/v1.sql")
                        .readAllBytes(),
                StandardCharsets.UTF_8);
        execute(ddl);
        execute("CREATE TABLE other (filler text)");
    }

    @AfterAll
    static void end() {
        server.close();
    }

    @BeforeEach
    void tidyUp() throws Exception {
        execute("DELETE FROM outbox_event");
        execute("DROP PUBLICATION IF EXISTS outbox");
    }

    @AfterEach
    void stop() throws Exception {
        followers.forEach(Follower::stop);
        await().atMost(PATIENCE).until(() -> isNull("SELECT max(active_pid) FROM pg_replication_slots"));
        execute("SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots");
    }

    static void execute(String sql) throws SQLException {
        try (Connection connection = server.dataSource().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    static void configure(String setting, String value) throws SQLException {
        execute("ALTER SYSTEM SET " + setting + " = '" + value + "'");
        execute("SELECT pg_reload_conf()");
    }

    static String text(String sql) throws SQLException {
        try (Connection connection = server.dataSource().getConnection();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            return row.next() ? row.getString(1) : null;
        }
    }

    static boolean isNull(String sql) throws SQLException {
        return text(sql) == null;
    }

    private static LogSettings settings(String... more) throws Exception {
        Map<String, String> values = new java.util.HashMap<>(Map.of(
                "outbox.cdc.url", server.jdbcUrl(),
                "outbox.cdc.user", server.user(),
                "outbox.cdc.password", server.password(),
                "outbox.cdc.slot", "outbox",
                "outbox.cdc.check-interval", "PT1S"));
        for (int i = 0; i < more.length; i += 2) {
            values.put(more[i], more[i + 1]);
        }
        return LogSettings.read(key -> Optional.ofNullable(values.get(key)));
    }

    Follower follow(Beans to, String... more) throws Exception {
        Follower follower = new Follower(settings(more), to, null);
        followers.add(follower);
        follower.start(Beans.threads());
        return follower;
    }

    void followAndWait() throws Exception {
        follow(beans);
        await().atMost(PATIENCE).until(beans::isLive);
    }

    /** A transaction of so many events, whose aggregates are numbered. */
    void write(int events) throws SQLException {
        write(events, "{}".getBytes(StandardCharsets.UTF_8));
    }

    void write(int events, byte[] payload) throws SQLException {
        try (Connection connection = server.dataSource().getConnection();
                PreparedStatement insert = connection.prepareStatement(INSERT)) {
            connection.setAutoCommit(false);
            for (int i = 0; i < events; i++) {
                insert.setObject(1, UUID.randomUUID());
                insert.setString(2, Integer.toString(written.getAndIncrement()));
                insert.setBytes(3, payload);
                insert.addBatch();
            }
            insert.executeBatch();
            connection.commit();
        }
    }

    static void insertOne(Connection connection, String aggregate) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement(INSERT)) {
            insert.setObject(1, UUID.randomUUID());
            insert.setString(2, aggregate);
            insert.setBytes(3, new byte[0]);
            insert.execute();
        } finally {
            if (connection.getAutoCommit()) {
                connection.close();
            }
        }
    }

    void awaitAll() {
        List<String> all =
                IntStream.range(0, written.get()).mapToObj(Integer::toString).toList();
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(beans.aggregates()).isEqualTo(all));
    }

    void awaitPhase(Beans of, LogState.Phase phase) {
        await().atMost(PATIENCE).until(() -> of.state() != null && of.state().phase() == phase);
    }

    /** Also waits for the adapter's first state. */
    void awaitMessage(String part) {
        await().atMost(PATIENCE)
                .until(() -> beans.state() != null && beans.state().message().contains(part));
    }
}
