package org.eeoutbox.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import javax.sql.DataSource;
import org.eeoutbox.cli.OutboxctlIT.Answer;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.lab.Markdown;
import org.eeoutbox.lab.Postgres;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Logical replication copies neither new partitions nor the value of a sequence. */
@Tag("smoke")
@Tag("guard")
class DatabaseMoveIT {
    private static final String OWNER = "postgres";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static Postgres server;

    private final List<UUID> fired = new ArrayList<>();
    private String database;
    private ShopNode shop;
    private Sql sql;

    @BeforeAll
    static void start() {
        server = Postgres.startNonDurable("wal_level=logical", "wal_retrieve_retry_interval=100ms");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void fireThreeEvents() throws SQLException {
        database = createDatabase();
        sql = Sql.verbatim(server.dataSource(OWNER, database).getConnection());
        shop = new ShopNode(server.dataSource(OWNER, database));
        for (int i = 0; i < 3; i++) {
            fired.add(shop.fire("42", "{}"));
        }
    }

    @AfterEach
    void disconnect() throws SQLException {
        sql.connection().close();
    }

    @Test
    void theManualsStepsReplicateANewPartitionAndKeepTheOrder() throws SQLException {
        sql.execute(Markdown.read(Path.of("../../docs/operations/tables.md")).code().stream()
                .filter(block -> block.contains("CREATE PUBLICATION"))
                .findFirst()
                .orElseThrow());
        assertThat(doctor(OWNER).out()).contains("ok       replication");
        String target = createDatabase();
        try (Connection connection = server.dataSource(OWNER, target).getConnection()) {
            Sql copy = Sql.verbatim(connection);
            subscribe(copy);

            sql.execute("CREATE TABLE outbox_published_new PARTITION OF outbox_published"
                    + " FOR VALUES FROM ('2020-01-01') TO (MAXVALUE);"
                    + " ALTER TABLE outbox_published_new REPLICA IDENTITY FULL");
            shop.drain();
            sql.execute("DELETE FROM outbox_published WHERE sequence = 1");
            UUID before = shop.fire("42", "{}");
            await().atMost(TIMEOUT).until(() -> copy.exists("SELECT 1 FROM outbox_event WHERE id = ?", before));
            assertThat(copy.strings("SELECT sequence FROM outbox_published")).containsExactlyInAnyOrder("2", "3");
            copy.execute("DROP SUBSCRIPTION move");

            startRelay(OWNER, target);
            ShopNode moved = new ShopNode(server.dataSource(OWNER, target));
            UUID after = moved.fire("42", "{}");
            moved.drain();
            assertThat(moved.published()).containsExactly(before, after);
        }
    }

    /** Within one server, a subscription cannot create its own slot. */
    private void subscribe(Sql copy) throws SQLException {
        copy.execute("DELETE FROM outbox_schema");
        sql.execute("SELECT pg_create_logical_replication_slot('move', 'pgoutput')");
        copy.execute("CREATE SUBSCRIPTION move CONNECTION 'host=127.0.0.1 port=" + server.port() + " user=" + OWNER
                + " dbname=" + database + "' PUBLICATION move WITH (create_slot = false)");
        await().atMost(TIMEOUT).until(() -> !copy.exists("SELECT 1 FROM pg_subscription_rel WHERE srsubstate <> 'r'"));
    }

    @Test
    void doctorNamesEachStepThatAPublicationOfTheHistoryLacks() throws SQLException {
        sql.execute("CREATE PUBLICATION cdc FOR TABLE outbox_event; CREATE PUBLICATION \"All\" FOR ALL TABLES");

        for (String step : List.of(
                "ALTER PUBLICATION \"All\" SET (publish_via_partition_root = true);",
                "ALTER TABLE outbox_published REPLICA IDENTITY FULL;")) {
            assertThat(doctor(OWNER).out())
                    .containsOnlyOnce("advice   replication")
                    .contains(step);
            sql.execute(step);
        }

        assertThat(doctor(OWNER).out()).contains("ok       replication");
    }

    @Test
    void theStartAdvancesASequenceThatWasLeftBehind() throws SQLException {
        sql.execute("ALTER SEQUENCE outbox_position RESTART");

        String log = logOfStart(OWNER);
        fired.add(shop.fire("42", "{}"));
        shop.drain();

        assertThat(shop.published()).isEqualTo(fired);
        assertThat(log).contains("OUTBOX-126");
    }

    /** A replay and a catch-up order the history by position. */
    @Test
    void theHistoryCountsToo() throws SQLException {
        shop.drain();
        sql.execute("ALTER SEQUENCE outbox_position RESTART WITH 3");

        startRelay(OWNER, database);

        assertThat(nextPosition()).isGreaterThan(3);
    }

    @Test
    void soDoItsNewestRowsAlone() throws SQLException {
        shop.drain();
        sql.execute("CREATE TEMP TABLE history AS SELECT p.* FROM outbox_published p, generate_series(1, 4000);"
                + " DELETE FROM outbox_published; CREATE TEMP SEQUENCE numbers;"
                + " UPDATE history SET id = gen_random_uuid(), position = nextval('numbers');"
                + " INSERT INTO outbox_published SELECT * FROM history ORDER BY position;"
                + " ALTER SEQUENCE outbox_position RESTART WITH 11998");
        assertThat(doctor(OWNER).out()).contains("is behind the stored events");

        startRelay(OWNER, database);

        assertThat(nextPosition()).isGreaterThan(12_000);
    }

    @Test
    void aSequenceThatIsAheadStaysAsItIs() throws SQLException {
        assertThat(logOfStart(OWNER)).doesNotContain("OUTBOX-12");
        assertThat(nextPosition()).isEqualTo(4);

        sql.execute("ALTER SEQUENCE outbox_position RESTART WITH 5000000000");
        startRelay(OWNER, database);
        assertThat(nextPosition()).isEqualTo(5_000_000_000L);
    }

    @Test
    void aLockedHistoryDoesNotPreventTheStart() throws SQLException {
        sql.execute("ALTER SEQUENCE outbox_position RESTART");
        sql.connection().setAutoCommit(false);
        sql.execute("LOCK TABLE outbox_published");

        assertThat(logOfStart(OWNER)).contains("OUTBOX-128");
        assertThat(nextPosition()).isGreaterThan(3);
    }

    @Test
    @SuppressWarnings("DistinctVarargsChecker") // Each call starts a node.
    void nodesThatStartBesideAWriterNeverMoveItBack() throws SQLException {
        sql.execute("UPDATE outbox_event SET position = position + 1000000000");
        Runnable node = () -> startRelay(OWNER, database);
        CompletableFuture<Void> starts = CompletableFuture.allOf(
                CompletableFuture.runAsync(node, task -> new Thread(task).start()),
                CompletableFuture.runAsync(node, task -> new Thread(task).start()));

        long last = 0;
        while (!starts.isDone()) {
            long next = nextPosition();
            assertThat(next).isGreaterThan(last);
            last = next;
        }

        starts.join();
        assertThat(nextPosition()).isGreaterThan(Math.max(last, 1_000_000_003));
    }

    @Test
    void withoutThePrivilegeTheStartAndDoctorNameAStatementThatIsSafeToRepeat() throws SQLException {
        sql.execute("CREATE USER relay IN ROLE outbox_relay; CREATE USER olga IN ROLE outbox_operator");
        sql.execute("ALTER SEQUENCE outbox_position RESTART");

        String log = logOfStart("relay");

        assertThat(log).contains("OUTBOX-127");
        String statement = log.replaceFirst("(?s).*(SELECT setval.*?;).*", "$1");
        assertThat(doctor("relay").out()).contains("error    replication", statement.replace("\"public\".", ""));
        assertThat(doctor("olga").out()).contains("skipped  replication");

        sql.execute(statement);
        long position = nextPosition();
        sql.execute(statement);
        assertThat(nextPosition()).isGreaterThan(3).isEqualTo(position + 1);
        assertThat(doctor("relay").out()).contains("ok       replication");
    }

    private long nextPosition() throws SQLException {
        return Long.parseLong(sql.strings("SELECT nextval('outbox_position')").get(0));
    }

    private Answer doctor(String user) {
        return InProcess.run(Map.of("OUTBOX_URL", server.jdbcUrl(user, database)), "doctor");
    }

    private String logOfStart(String user) {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        StreamHandler handler = new StreamHandler(log, new SimpleFormatter());
        Logger logger = Logger.getLogger("org.eeoutbox");
        logger.addHandler(handler);
        try {
            startRelay(user, database);
        } finally {
            logger.removeHandler(handler);
            handler.close();
        }
        return log.toString(Charset.defaultCharset());
    }

    private static void startRelay(String user, String name) {
        DataSource source = server.dataSource(user, name);
        new JdbcOutboxStore(source, new Schema(source, Schema.Mode.VALIDATE, TableNames.DEFAULT), 1, true)
                .open(Set.of("orders"));
    }

    private static String createDatabase() throws SQLException {
        String name = "shop_" + UUID.randomUUID().toString().replace("-", "");
        try (Connection connection = server.dataSource().getConnection()) {
            Sql.verbatim(connection).execute("CREATE DATABASE " + name);
        }
        Answer migrated =
                InProcess.run(Map.of("OUTBOX_URL", server.jdbcUrl(OWNER, name)), "schema", "migrate", "--roles");
        assertThat(migrated.exitCode()).as(migrated.err()).isZero();
        return name;
    }
}
