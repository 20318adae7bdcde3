package org.eeoutbox.jpa.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeout;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import javax.sql.DataSource;
import org.eeoutbox.jpa.InnoDbServer;
import org.eeoutbox.jpa.dialect.CaptureDialect;
import org.eeoutbox.jpa.provider.TransactionSql;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Limits;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.eeoutbox.spi.ShardId;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** InnoDB's default is REPEATABLE READ, with locks on gaps. Applications may keep it; the relay never runs with it. */
abstract class InnoDbIsolationContract {

    private static final ShardId FIRST = new ShardId("orders", 3);
    private static final ShardId SECOND = new ShardId("orders", 4);
    private static final Limits LIMITS = new Limits(100, 1_000_000, Duration.ofSeconds(30));

    private static InnoDbServer server;
    static Schema schema;

    static void use(InnoDbServer started) throws SQLException {
        server = started;
        schema = new Schema(server.dataSource(), Schema.Mode.CREATE, TableNames.DEFAULT);
        schema.dialect();
        try (Connection connection = server.dataSource().getConnection()) {
            assertThat(connection.getTransactionIsolation()).isEqualTo(Connection.TRANSACTION_REPEATABLE_READ);
        }
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void empty() throws SQLException {
        try (Connection connection = connection()) {
            execute(connection, "DELETE FROM outbox_event");
            execute(connection, "DELETE FROM outbox_aggregate");
        }
        store().open(Set.of("orders"));
    }

    @Test
    void pollersAndWritersOfNeighbouringShardsDoNotWaitForEachOther() throws SQLException {
        try (Connection writer = impatient()) {
            execute(writer, "SELECT COUNT(*) FROM outbox_event");
            insert(writer, FIRST, 1);
            insert(writer, SECOND, 1);
            writer.commit();

            Claim first = store().claim(FIRST, LIMITS).orElseThrow();
            Claim second = store().claim(SECOND, LIMITS).orElseThrow();
            assertThat(first.events()).hasSize(1);
            assertThat(second.events()).hasSize(1);
            insert(writer, FIRST, 2);
            insert(writer, SECOND, 2);
            assertThat(first.settle(Outcome.published(first.events()))).isEqualTo(1);
            assertThat(second.settle(Outcome.published(second.events()))).isEqualTo(1);
            try (Claim open = store().claim(FIRST, LIMITS).orElseThrow()) {
                assertThat(open.events()).isEmpty();
                writer.commit();
                insert(writer, FIRST, 3);
                writer.commit();
            }
        }
        try (Claim after = store().claim(FIRST, LIMITS).orElseThrow()) {
            assertThat(after.events()).hasSize(2);
        }
    }

    /** Planned by the statistics of a table that was empty just now, it would walk into the writer's row and wait. */
    @Test
    void aLargeSettlementTouchesItsOwnRowsOnly() throws SQLException {
        Limits limits = new Limits(500, 1_000_000, Duration.ofSeconds(30));
        try (Connection writer = impatient()) {
            for (int i = 1; i <= 500; i++) {
                insert(writer, FIRST, i);
            }
            writer.commit();
            insert(writer, SECOND, 1);
            insert(writer, FIRST, 501);
            Claim claim = store().claim(FIRST, limits).orElseThrow();
            assertThat(claim.events()).hasSize(500);
            assertTimeout(
                    Duration.ofSeconds(20),
                    () -> assertThat(claim.settle(Outcome.published(claim.events())))
                            .isEqualTo(500));
            writer.rollback();
        }
    }

    /** Each writer has read before, so a snapshot of its own is older than what the others have counted meanwhile. */
    @Test
    void overlappingWritersAtRepeatableReadCountWithoutGapsAndWithoutDeadlocks() throws Exception {
        ExecutorService writers = Executors.newFixedThreadPool(8);
        List<Future<List<Long>>> done = new ArrayList<>();
        for (int i = 0; i < 400; i++) {
            int some = i;
            done.add(writers.submit(() -> write(List.of("a" + some % 3, "b" + some % 50, "c"))));
        }
        List<Long> common = new ArrayList<>();
        for (Future<List<Long>> writer : done) {
            common.add(writer.get().get(2));
        }
        writers.shutdown();
        assertThat(common)
                .containsExactlyInAnyOrderElementsOf(
                        LongStream.rangeClosed(1, 400).boxed().toList());
    }

    private static List<Long> write(List<String> aggregates) throws SQLException {
        try (Connection connection = impatient()) {
            execute(connection, "SELECT COUNT(*) FROM outbox_aggregate");
            List<CaptureDialect.Counter> increments = aggregates.stream()
                    .map(id -> new CaptureDialect.Counter("orders", "order", id, 1))
                    .toList();
            List<Long> sequences =
                    schema.dialect().advanceCounters(new TransactionSql.ByConnection(connection), increments).stream()
                            .sorted(Comparator.comparing(CaptureDialect.Counter::id))
                            .map(CaptureDialect.Counter::value)
                            .toList();
            insert(connection, FIRST, sequences.get(2));
            connection.commit();
            return sequences;
        }
    }

    /**
     * A snapshot that is taken while two writers commit can show the second and miss the first. That moment cannot be hit
     * on purpose, so the first writer commits just after the claim's read, which then has seen the same.
     */
    @Test
    void anEventDoesNotOvertakeAPredecessorThatTheSnapshotMissed() throws SQLException {
        try (Connection first = impatient();
                Connection others = connection()) {
            insert(others, FIRST, 1);
            insert(first, FIRST, 2);
            insert(others, FIRST, 3);
            OutboxStore store = new JdbcOutboxStore(committingAfterRead(first), schema, 8, true);

            Claim claim = store.claim(FIRST, LIMITS).orElseThrow();
            claim.settle(Outcome.published(claim.events()));

            assertThat(sequences(claim)).containsExactly(1L);
            assertThat(claim.more()).isTrue();
            try (Claim next = store.claim(FIRST, LIMITS).orElseThrow()) {
                assertThat(sequences(next)).containsExactly(2L, 3L);
            }
        }
    }

    private static List<Long> sequences(Claim claim) {
        return claim.events().stream()
                .map(each -> each.event().sequence().orElseThrow())
                .toList();
    }

    private static DataSource committingAfterRead(Connection writer) {
        return proxy(DataSource.class, (source, getConnection, none) -> {
            Connection connection = connection();
            AtomicBoolean read = new AtomicBoolean();
            return proxy(Connection.class, (handle, method, arguments) -> {
                // The timeout is asked for between preparing a statement and executing it.
                if (!method.getName().equals("getNetworkTimeout")
                        && read.getAndSet(method.getName().equals("prepareStatement")
                                && arguments[0].toString().contains("bytes_before"))) {
                    writer.commit();
                }
                return method.invoke(connection, arguments);
            });
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static OutboxStore store() {
        return new JdbcOutboxStore(server.dataSource(), schema, 8, true);
    }

    static Connection connection() throws SQLException {
        return server.dataSource().getConnection();
    }

    /** An application's transaction, which fails if it has to wait long. */
    private static Connection impatient() throws SQLException {
        Connection connection = connection();
        execute(connection, "SET innodb_lock_wait_timeout = 5");
        connection.setAutoCommit(false);
        return connection;
    }

    private static void insert(Connection connection, ShardId shard, long sequence) throws SQLException {
        execute(
                connection,
                "INSERT INTO outbox_event (channel, shard, id, aggregatetype, aggregateid, type, schema_version,"
                        + " content_type, occurred_at, sequence) VALUES ('" + shard.channel() + "', " + shard.shard()
                        + ", " + schema.dialect().uuidParameter().replace("?", "'" + UUID.randomUUID() + "'")
                        + ", 'order', 'a', 'order.placed', 1, 'text/plain',"
                        + " UTC_TIMESTAMP(6), " + sequence + ")");
    }

    static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    static String text(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return row.getString(1);
        }
    }
}
