package org.eeoutbox.jpa.retention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.sql.DataSource;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.jpa.PostgreSqlRoles;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.lab.Postgres;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** With a reader that reads when it is told to. */
@Tag("smoke")
@Tag("guard")
class PostgreSqlReadEventsIT {

    private static final String SLOT = "SELECT pg_create_logical_replication_slot('reader', 'pgoutput')";
    private static final String DROP_SLOT =
            "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE slot_name = 'reader'";

    private static Postgres postgres;

    /** With the rights that the relay has, and no others. */
    private static DataSource relay;

    @BeforeAll
    static void start() {
        postgres = Postgres.startNonDurable("wal_level=logical");
    }

    @AfterAll
    static void stop() {
        postgres.close();
    }

    @BeforeEach
    void begin() throws SQLException {
        execute(DROP_SLOT);
        execute("DROP SCHEMA public CASCADE");
        execute("CREATE SCHEMA public");
        execute("GRANT USAGE ON SCHEMA public TO PUBLIC");
        execute("DROP PUBLICATION IF EXISTS dbz_publication");
        new Schema(postgres.dataSource(), Schema.Mode.CREATE, TableNames.DEFAULT).dialect();
        relay = PostgreSqlRoles.as("outbox_relay", postgres);
        execute("CREATE PUBLICATION dbz_publication FOR TABLE outbox_event WITH (publish = 'insert')");
        execute(SLOT);
    }

    @Test
    void whatIsReadGoesToTheHistoryAndNothingElseGoes() throws SQLException {
        ReadEvents node = node(Duration.ofDays(1));
        node.open();
        insert(1, 2_500);
        followTwice(node);
        assertThat(positions()).hasSize(2_500);

        assertThat(read()).isEqualTo(2_500);
        insert(2_501, 2_510);
        node.follow();
        assertThat(positions())
                .containsExactly("2501", "2502", "2503", "2504", "2505", "2506", "2507", "2508", "2509", "2510");
        assertThat(texts("SELECT count(*) FROM outbox_published")).containsExactly("2500");

        followTwice(node);
        assertThat(positions()).hasSize(10);
        read();
        followTwice(node(Duration.ZERO));
        assertThat(positions())
                .as("a node that has just begun has seen nothing")
                .hasSize(10);
        node.follow();
        assertThat(positions()).isEmpty();
    }

    @Test
    void aNodeWithoutHistoryKeepsThatOfAnotherApplication() throws SQLException {
        Duration day = Duration.ofDays(1);
        Application other =
                new Application("a", Set.of("orders"), new RetentionPeriods(day, day, day), List.of(), "", true);
        new Registration(other, Optional.of(postgres.dataSource()), schema()).renew();
        ReadEvents node = node(Duration.ZERO);
        node.open();
        insert(1, 3);
        node.follow();
        read();
        followTwice(node);
        assertThat(positions()).isEmpty();
        assertThat(texts("SELECT count(*) FROM outbox_published")).containsExactly("3");
    }

    @Test
    void anEventThatCommitsLateStaysUntilItIsRead() throws SQLException {
        ReadEvents node = node(Duration.ZERO);
        node.open();
        try (Connection late = postgres.dataSource().getConnection()) {
            late.setAutoCommit(false);
            late.setSavepoint();
            insert(late, 1, 1);
            insert(2, 2);
            node.follow();
            read();
            late.commit();
        }
        followTwice(node);
        followTwice(node);
        assertThat(positions()).contains("1");
        assertThat(read()).isEqualTo(1);
        followTwice(node);
        assertThat(positions()).isEmpty();
    }

    @Test
    void aDelayedEventIsPutIntoTheLogWhenItIsDue() throws SQLException {
        ReadEvents node = node(Duration.ZERO);
        node.open();
        insert(1, 3);
        String columns = Schema.EVENT_COLUMNS;
        execute("WITH moved AS (DELETE FROM outbox_event RETURNING " + columns + ") INSERT INTO outbox_waiting ("
                + columns + ", reason, available_at) SELECT " + columns + ", 'delayed', CURRENT_TIMESTAMP"
                + " + (position - 2) * interval '1 hour' FROM moved");
        read();
        node.follow();
        assertThat(positions()).containsExactly("1", "2");
        assertThat(read()).isEqualTo(2);
        assertThat(texts("SELECT position FROM outbox_waiting")).containsExactly("3");
    }

    @Test
    void aScheduledEventIsPutIntoTheLogWhenItIsDue() throws SQLException {
        ReadEvents node = node(Duration.ZERO);
        node.open();
        insert(1, 3);
        String columns = Schema.EVENT_COLUMNS;
        execute("WITH moved AS (DELETE FROM outbox_event RETURNING " + columns + ") INSERT INTO outbox_waiting ("
                + columns + ", reason, available_at) SELECT " + columns + ", 'scheduled', CURRENT_TIMESTAMP"
                + " + (position - 2) * interval '1 hour' FROM moved; UPDATE outbox_waiting SET shard = -1");
        read();
        node.follow();
        assertThat(read()).isEqualTo(2);
        assertThat(texts("SELECT position FROM outbox_waiting")).containsExactly("3");
    }

    @Test
    void anAggregatesOverdueEventsEnterTheLogByDueTime() throws SQLException {
        ReadEvents node = node(Duration.ZERO);
        node.open();
        execute("INSERT INTO outbox_waiting (channel, shard, position, id, aggregatetype, aggregateid, type,"
                + " schema_version, content_type, occurred_at, reason, available_at) SELECT 'orders', -1, n,"
                + " gen_random_uuid(), 'order', 'a', 'event-' || n, 1, 'text/plain', now(), 'scheduled',"
                + " now() - n * interval '1 minute' FROM generate_series(1, 3) n");

        node.follow();

        assertThat(readEach("substring(encode(data, 'escape') FROM 'event-[0-9]')"))
                .containsExactly("event-3", "event-2", "event-1");
    }

    /** Shards that are too many stay, and history names them. */
    @Test
    void aReplayOfAFormerShardIsPutIntoTheLogToo() throws SQLException {
        node(Duration.ZERO).open();
        pause();
        ReadEvents node = node(4, Duration.ZERO);
        node.open();
        execute("UPDATE outbox_channel SET paused_since = NULL");
        String columns = Schema.EVENT_COLUMNS;
        insert(6, 6);
        execute("WITH moved AS (DELETE FROM outbox_event RETURNING " + columns + ") INSERT INTO outbox_waiting ("
                + columns + ", reason, available_at) SELECT " + columns + ", 'replay', CURRENT_TIMESTAMP FROM moved");
        read();
        node.follow();
        assertThat(positions()).containsExactly("6");
        read();
        followTwice(node);
        followTwice(node);
        assertThat(positions()).isEmpty();
    }

    @Test
    void aReaderThatMayHaveMissedSomethingEndsAllRemoval() throws SQLException {
        missing(DROP_SLOT, "the slot is missing");
        missing(DROP_SLOT + ";" + SLOT, "the slot was recreated");
        missing("DROP PUBLICATION dbz_publication", "the publication is missing or omits");
        missing(
                "DROP PUBLICATION dbz_publication; CREATE PUBLICATION dbz_publication FOR ALL TABLES",
                "the publication was recreated or altered");
    }

    @Test
    void aSlotThatIsMadeAnewBeforeItHasGivenAnythingIsNoticed() throws SQLException {
        ReadEvents node = node(Duration.ZERO);
        node.open();
        insert(1, 3);
        node.follow();
        execute(DROP_SLOT);
        execute(SLOT);
        followTwice(node);
        followTwice(node);
        assertThat(positions()).hasSize(3);
        assertThat(texts("SELECT reason FROM outbox_audit WHERE action = 'pause'"))
                .singleElement()
                .satisfies(text -> assertThat(text).contains("the slot was recreated"));
    }

    /** As while its reader does not work yet. */
    @Test
    void eventsFromBeforeANewSlotStayAlsoIfItsPredecessorHasNeverGivenAny() throws SQLException {
        ReadEvents node = node(Duration.ZERO);
        node.open();
        followTwice(node);
        insert(1, 3);
        node.follow();
        execute(DROP_SLOT);
        execute(SLOT);
        insert(4, 4);
        node.follow();
        read();
        followTwice(node);
        assertThat(positions()).contains("1", "2", "3");
        assertThat(texts("SELECT reason FROM outbox_audit WHERE action = 'pause'"))
                .singleElement()
                .satisfies(text -> assertThat(text).contains("the slot was recreated"));
    }

    /** The server counts from zero then, as for a new slot. */
    @Test
    void statisticsThatAreResetAreNoNewSlot() throws SQLException {
        ReadEvents node = node(Duration.ZERO);
        node.open();
        insert(1, 3);
        read();
        node.follow();
        insert(4, 5);
        node.follow();
        for (int i = 0; i < 3; i++) {
            execute("CHECKPOINT");
            read();
        }
        execute("SELECT pg_stat_reset_replication_slot('reader')");
        assertThat(texts("SELECT total_txns FROM pg_stat_replication_slots")).containsExactly("0");
        followTwice(node);
        followTwice(node);
        assertThat(texts("SELECT reason FROM outbox_audit")).isEmpty();
        assertThat(positions()).isEmpty();

        insert(6, 6);
        node.follow();
        execute(DROP_SLOT);
        execute(SLOT);
        followTwice(node);
        assertThat(texts("SELECT reason FROM outbox_audit"))
                .singleElement()
                .satisfies(text -> assertThat(text).contains("the slot was recreated"));
    }

    /** Otherwise he would end the pause and never hear of what was not read. */
    @Test
    void anOperatorWhoHasPausedTheChannelBeforeHearsOfAGapToo() throws SQLException {
        ReadEvents node = node(Duration.ZERO);
        node.open();
        node.follow();
        pause();
        execute(DROP_SLOT);
        followTwice(node);
        followTwice(node);
        assertThat(texts("SELECT reason FROM outbox_audit WHERE action = 'pause'"))
                .singleElement()
                .satisfies(text -> assertThat(text).contains("the slot is missing"));
    }

    private void missing(String accident, String reason) throws SQLException {
        begin();
        ReadEvents node = node(Duration.ZERO);
        node.open();
        insert(1, 1);
        read();
        node.follow();
        insert(2, 2);
        node.follow();
        for (String sql : accident.split(";")) {
            execute(sql);
        }
        followTwice(node);
        assertThat(positions()).contains("2");
        assertThat(texts("SELECT reason FROM outbox_audit WHERE action = 'pause'"))
                .singleElement()
                .satisfies(text -> assertThat(text).contains(reason));
        assertThat(texts("SELECT channel FROM outbox_channel WHERE paused_since IS NOT NULL"))
                .containsExactly("orders");
        ReadEvents another = node(Duration.ZERO);
        another.open();
        followTwice(another);
        assertThat(positions()).contains("2");
    }

    @Test
    void aReaderDoesNotBeginBeforeItIsGivenEverything() throws SQLException {
        execute(DROP_SLOT);
        assertThatThrownBy(() -> node(Duration.ZERO).open())
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContaining("CREATE PUBLICATION dbz_publication FOR TABLE outbox_event")
                .hasMessageContaining(SLOT);
        execute(SLOT);
        execute("ALTER PUBLICATION dbz_publication SET TABLE outbox_event (id, channel)");
        assertThatThrownBy(() -> node(Duration.ZERO).open())
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContaining("the publication is missing or omits inserts or columns");
        execute("ALTER PUBLICATION dbz_publication SET TABLE outbox_event");
        node(Duration.ZERO).open();
    }

    @Test
    void relaysAndAReaderShutEachOtherOutUntilTheChannelsArePaused() throws SQLException {
        relay().open(Set.of("orders", "audit"));
        insert(1, 1);
        refused(() -> node(Duration.ZERO).open(), "The built-in relay owns the channels [audit, orders]");
        pause();
        refused(() -> node(Duration.ZERO).open(), "[orders]");
        assertThat(relay().pending(Set.of("orders"))).isEmpty();
        execute("DELETE FROM outbox_event");

        JdbcOutboxStore running = relay();
        node(Duration.ZERO).open();
        insert(2, 2);
        assertThat(running.pending(Set.of("orders")))
                .as("a relay that still runs")
                .isEmpty();
        refused(
                () -> relay().open(Set.of("other")),
                "An external reader publishes the events of the channels [audit, orders]");

        pause();
        relay().open(Set.of("orders"));
        execute("UPDATE outbox_channel SET paused_since = NULL");
        assertThat(running.pending(Set.of("orders"))).hasSize(1);
        refused(() -> node(Duration.ZERO).open(), "[audit, orders]");
    }

    private static void refused(Runnable start, String message) {
        assertThatThrownBy(start::run)
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContaining(message);
    }

    private static void pause() throws SQLException {
        execute("UPDATE outbox_channel SET paused_since = CURRENT_TIMESTAMP");
    }

    private static Schema schema() {
        return new Schema(relay, Schema.Mode.VALIDATE, TableNames.DEFAULT);
    }

    private static JdbcOutboxStore relay() {
        return new JdbcOutboxStore(relay, schema(), 8, false);
    }

    private static ReadEvents node(Duration history) {
        return node(8, history);
    }

    private static ReadEvents node(int shards, Duration history) {
        return new ReadEvents(
                relay,
                schema(),
                new ReadEvents.Tables(Set.of("orders"), shards, history),
                new ReaderSettings("reader", "dbz_publication"),
                System::nanoTime);
    }

    /** The first time takes note of what there is, or acts on an older note. */
    private static void followTwice(ReadEvents node) {
        node.follow();
        node.follow();
    }

    /** Reads and confirms everything; returns how many events there were. */
    private static int read() throws SQLException {
        return readEach("lsn").size();
    }

    /** Like {@link #read}, but returns an expression's value for each event. */
    private static List<String> readEach(String value) throws SQLException {
        // A reader gets what is on disk, and commits here do not wait for that.
        execute("SET synchronous_commit = on; SELECT pg_logical_emit_message(true, 'test', '')");
        return texts(
                "SELECT " + value + " FROM pg_logical_slot_get_binary_changes('reader', NULL, NULL,"
                        + " 'proto_version', '1', 'publication_names', 'dbz_publication') WHERE get_byte(data, 0) = ascii('I')");
    }

    private static void insert(int from, int to) throws SQLException {
        try (Connection connection = postgres.dataSource().getConnection()) {
            insert(connection, from, to);
        }
    }

    private static void insert(Connection connection, int from, int to) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(
                    "INSERT INTO outbox_event (channel, shard, position, id, aggregatetype, aggregateid, type,"
                            + " schema_version, content_type, occurred_at) SELECT 'orders', n % 8, n, gen_random_uuid(), 'order',"
                            + " n, 'order.placed', 1, 'text/plain', now() FROM generate_series(" + from + ", " + to
                            + ") n");
            statement.execute(
                    "SELECT setval('outbox_position', greatest(" + to + ", (SELECT last_value FROM outbox_position)))");
        }
    }

    private static List<String> positions() throws SQLException {
        return texts("SELECT position FROM outbox_event ORDER BY position");
    }

    private static void execute(String sql) throws SQLException {
        try (Connection connection = postgres.dataSource().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static List<String> texts(String sql) throws SQLException {
        try (Connection connection = postgres.dataSource().getConnection();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            List<String> texts = new ArrayList<>();
            while (row.next()) {
                texts.add(row.getString(1));
            }
            return texts;
        }
    }
}
