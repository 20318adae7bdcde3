package org.eeoutbox.jpa.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.lang.reflect.Proxy;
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
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.jpa.DatabaseServer;
import org.eeoutbox.jpa.PostgreSqlServer;
import org.eeoutbox.jpa.dialect.ClaimReader;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.EventColumns;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.jpa.store.state.Transitions;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.OutboxStore.Limits;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.eeoutbox.spi.ShardId;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

@Tag("default")
@Tag("guard")
class PostgreSqlOutboxStoreIT extends ServerStoreContract {

    private static final int WRITERS = 16;
    private static final Duration WRITING = Duration.ofSeconds(3);

    private static PostgreSqlServer postgres;

    @BeforeAll
    static void start() {
        postgres = PostgreSqlServer.start("synchronous_commit=on");
    }

    /** The build runs this class once more with each other version's binaries, and says which. */
    @Test
    void theVersionIsTheOneThatTheBuildMeans() {
        String meant = System.getProperty("outbox.tests.postgresql", "18");
        assertThat(texts("SHOW server_version").get(0)).startsWith(meant + ".");
    }

    @AfterAll
    static void stop() {
        postgres.close();
    }

    @Override
    DataSource dataSource() {
        return postgres.owner();
    }

    @Override
    List<String> secondVersion() {
        return List.of("TABLE outbox_inbox_sequence", "INDEX outbox_published_default_at");
    }

    /** MariaDB's dialect sets the level by itself. */
    @Test
    void aPoolOfAnotherIsolationLevelIsRefused() {
        DataSource strict = postgres.embedded()
                .dataSource("postgres", "postgres", Map.of("options", "-c default_transaction_isolation=serializable"));
        OutboxStore store = new JdbcOutboxStore(strict, schema(), 8, true);
        assertThatThrownBy(() -> store.open(Set.of("orders")))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContaining("READ COMMITTED")
                .hasMessageContaining("outbox.relay.datasource");
    }

    @Test
    void theRelaysRoleSeesOtherClientsCommitsAndTheirEvents() {
        OutboxStore store = new JdbcOutboxStore(ofRelay(), schema(), 8, true);
        String draw = "SELECT nextval('outbox_position'), pg_current_xact_id()";
        texts(draw);
        OutboxStore.Counters before = store.counters().orElseThrow();

        for (int i = 0; i < 30; i++) {
            texts(draw);
        }

        OutboxStore.Counters after = store.counters().orElseThrow();
        assertThat(after.events() - before.events()).isEqualTo(30);
        assertThat(after.transactions() - before.transactions()).isBetween(30L, 59L);
    }

    @Test
    void aRoleThatCannotReadTheSequenceGetsNoCountersAndNoError() {
        assertThat(new JdbcOutboxStore(withoutTheSequence(), schema(), 8, true).counters())
                .isEmpty();
    }

    DataSource withoutTheSequence() {
        return postgres.as("outbox_eraser");
    }

    /** A user with no privilege but to use the schema. */
    static DataSource visitorOf(String schema) {
        DatabaseServer.execute(
                postgres.superuser(),
                "CREATE ROLE visitor LOGIN",
                "GRANT USAGE ON SCHEMA \"" + schema + "\" TO visitor");
        return postgres.embedded().dataSource("visitor", "postgres");
    }

    /** A dump that was restored says the same of its age. */
    @Test
    void aCopyOfTheOutboxIsAnotherOne() throws SQLException {
        DatabaseServer.execute(postgres.superuser(), "CREATE DATABASE copied");
        DataSource copy = postgres.embedded().dataSource("postgres", "copied");
        new Schema(copy, Schema.Mode.CREATE, names()).dialect();
        String made =
                texts("SELECT applied_at FROM outbox_schema WHERE version = 1").get(0);
        try (Connection connection = copy.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(names().in("UPDATE outbox_schema SET applied_at = '" + made + "' WHERE version = 1"));
        }
        OutboxStore store = new JdbcOutboxStore(copy, schema(), 8, true);
        assertThatThrownBy(() -> store.open(Set.of("orders")))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContaining("outbox.relay.datasource points to a different outbox");
    }

    @Test
    void writersThatTheirSnapshotWouldRollBackAreWarnedOf() throws SQLException {
        try (Connection connection = dataSource().getConnection()) {
            Dialect dialect = schema().dialect();
            assertThat(dialect.advice(connection)).isEmpty();
            connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            assertThat(dialect.advice(connection))
                    .hasValueSatisfying(advice -> assertThat(advice).contains("READ COMMITTED"));
        }
    }

    @Override
    DataSource ofRelay() {
        return postgres.as("outbox_relay");
    }

    /** As a process that is stopped while the rows of its claim are on their way: its transaction does not stand still. */
    @Test
    @Tag("smoke")
    void aHolderThatStopsReadingLosesItsShard() throws Exception {
        for (int i = 0; i < 40; i++) {
            insert("orders", 3, "a" + i, 1, "x".repeat(1_000_000));
        }
        StallingSockets.reset();
        PGSimpleDataSource stalling = new PGSimpleDataSource();
        stalling.setUrl(postgres.embedded().jdbcUrl("postgres", "postgres"));
        stalling.setSocketFactory(StallingSockets.class.getName());
        OutboxStore frozen = new JdbcOutboxStore(stalling, schema(), 8, true);
        Limits large = new Limits(100, 1 << 30, Duration.ofSeconds(1));
        CompletableFuture<Optional<Claim>> claim = CompletableFuture.supplyAsync(() -> frozen.claim(SHARD, large));
        try {
            StallingSockets.awaitStall();
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> store(8).claim(SHARD, LIMITS)
                            .map(taken -> {
                                taken.close();
                                return taken;
                            })
                            .isPresent());
        } finally {
            StallingSockets.goOn();
        }
        assertThat(claim).failsWithin(Duration.ofSeconds(30));
    }

    /** As an operator whose process is stopped, or a relay that settles late. */
    @Test
    @Tag("smoke")
    void whoeverWaitedForAShardAndStandsStillLosesItToo() throws SQLException {
        insert("orders", 3, "a", 1, "x");
        OutboxStore other = store(8);
        try (Connection frozen = dataSource().getConnection()) {
            frozen.setAutoCommit(false);
            new Transitions(schema().context().on(frozen), schema().dialect(), SHARD).lock();
            assertThat(other.claim(SHARD, LIMITS)).isEmpty();
            await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
                Optional<Claim> taken = other.claim(SHARD, LIMITS);
                taken.ifPresent(Claim::close);
                assertThat(taken).isPresent();
            });
        }
    }

    /** As when a bean that starts with the application is the first to need them, in a transaction of its own. */
    @Test
    void tablesThatAreNotCommittedYetAreLookedForAgain() throws SQLException {
        try (Connection transaction = dataSource().getConnection()) {
            transaction.setAutoCommit(false);
            Schema fresh = new Schema(enlisted(transaction), Schema.Mode.CREATE, new TableNames("fresh", "outbox_"));
            fresh.dialect();
            OutboxStore store = new JdbcOutboxStore(dataSource(), fresh, 8, true);
            assertThatThrownBy(() -> store.open(Set.of("orders"))).isInstanceOf(OutboxStoreException.class);
            transaction.commit();
            store.open(Set.of("orders"));
        } finally {
            execute("DROP SCHEMA IF EXISTS fresh CASCADE");
        }
    }

    /** Always gives the one connection of a running transaction, as a server's data source does. */
    private static DataSource enlisted(Connection transaction) {
        ClassLoader loader = PostgreSqlOutboxStoreIT.class.getClassLoader();
        Object connection = Proxy.newProxyInstance(
                loader,
                new Class<?>[] {Connection.class},
                (proxy, method, arguments) ->
                        method.getName().equals("close") ? null : method.invoke(transaction, arguments));
        return (DataSource) Proxy.newProxyInstance(
                loader, new Class<?>[] {DataSource.class}, (proxy, method, arguments) -> connection);
    }

    /** A driver with a read time-out would give up on a statement that moved them all. */
    @Test
    @Tag("smoke")
    void manyEventsThatStandBehindAnotherComeBackInParts() throws SQLException {
        execute("CREATE FUNCTION refuse_many() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN"
                + " IF (SELECT COUNT(*) FROM moved) > 1000 THEN RAISE 'too many'; END IF; RETURN NULL; END $$");
        execute("CREATE TRIGGER refuse_many AFTER INSERT ON outbox_event REFERENCING NEW TABLE AS moved"
                + " FOR EACH STATEMENT EXECUTE FUNCTION refuse_many()");
        try {
            manyEventsThatStandBehindAnotherComeBackInOrder();
        } finally {
            execute("DROP FUNCTION refuse_many() CASCADE");
        }
    }

    /** The planner alone takes the whole table while it is small, and a plan that is kept would go on with that. */
    @Test
    void aRelayReadsAndSettlesByItsIndexWhateverTheStatisticsSay() throws SQLException {
        execute("TRUNCATE outbox_event");
        insert("orders", 3, "a", 1, "x");
        execute("ANALYZE outbox_event");
        Dialect dialect = schema().dialect();
        ClaimReader reader = dialect.newClaimReader();
        String read = reader.query(ClaimReader.Source.EVENTS);
        String readSmall = firstStatement(sql -> reader.events(
                        sql,
                        new ClaimReader.Lock(new ShardId("none", 0), 0, false),
                        100,
                        1_000_000,
                        Fragment.EMPTY,
                        row -> null))
                .replace("<= ?", "<= 10000");
        String settle = firstStatement(sql ->
                dialect.moveToHistory(sql, "outbox_event", EventColumns.ALL, dialect.inShard(sql, SHARD, List.of())));
        try (Connection relay = dataSource().getConnection()) {
            relay.setAutoCommit(false);
            assertThat(plan(relay, read, 0L, 100, 1_000_000L)).contains("Seq Scan");
            reader.lock(schema().context().on(relay), SHARD, Duration.ofSeconds(5));
            assertThat(plan(relay, read, 0L, 100, 1_000_000L))
                    .containsPattern("Index Cond: .*position")
                    .doesNotContain("Seq Scan", "Sort");
            assertThat(plan(relay, readSmall, 0L, 100))
                    .containsPattern("Index Cond: .*position")
                    .doesNotContain("Seq Scan", "Sort", "WindowAgg");
            assertThat(plan(relay, reader.query(ClaimReader.Source.DUE), 100, 1_000_000L))
                    .containsPattern("Index Cond: .*available_at")
                    .doesNotContain("Seq Scan", "Sort");
            assertThat(plan(relay, settle, relay.createArrayOf("bigint", new Long[] {1L, 9L}), 1L, 9L))
                    .containsPattern("Index Cond: .*position")
                    .containsOnlyOnce("Index Cond")
                    .doesNotContain("Seq Scan");
        }
    }

    /** Of a statement whose first parameters are channel and shard. */
    private String plan(Connection connection, String sql, Object... more) throws SQLException {
        try (PreparedStatement explain = connection.prepareStatement(schema().text("EXPLAIN " + sql))) {
            explain.setString(1, SHARD.channel());
            explain.setInt(2, SHARD.shard());
            for (int i = 0; i < more.length; i++) {
                explain.setObject(i + 3, more[i]);
            }
            StringBuilder plan = new StringBuilder();
            try (ResultSet line = explain.executeQuery()) {
                while (line.next()) {
                    plan.append(line.getString(1)).append('\n');
                }
            }
            return plan.toString();
        }
    }

    /**
     * Claims leave out what is below a bound, and a writer that takes its time commits below what has long left. All has
     * to come before the minute is over after which claims read everything.
     */
    @Test
    @Tag("smoke")
    void whatCommitsLateIsFoundInTime() throws Exception {
        Set<String> committed = ConcurrentHashMap.newKeySet();
        Set<String> found = ConcurrentHashMap.newKeySet();
        AtomicBoolean writing = new AtomicBoolean(true);
        ExecutorService writers = Executors.newFixedThreadPool(WRITERS);
        List<Future<?>> all = new ArrayList<>();
        for (int i = 0; i < WRITERS; i++) {
            String name = "w" + i;
            all.add(writers.submit(() -> {
                for (int n = 0; writing.get(); n++) {
                    writeSlowly(name + '-' + n);
                    committed.add(name + '-' + n);
                }
                return null;
            }));
        }
        for (long end = System.nanoTime() + WRITING.toNanos(); System.nanoTime() < end; ) {
            drain(found);
        }
        writing.set(false);
        for (Future<?> writer : all) {
            writer.get();
        }
        writers.shutdown();
        await().atMost(Duration.ofSeconds(10)).untilAsserted(() -> {
            drain(found);
            assertThat(found).containsExactlyInAnyOrderElementsOf(committed);
        });
        assertThat(store().pending(Set.of("orders"))).isEmpty();
    }

    /** One in ten commits up to a second after it has drawn its position. */
    private void writeSlowly(String aggregate) throws SQLException {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        try (Connection connection = dataSource().getConnection();
                PreparedStatement insert = connection.prepareStatement(names().in("INSERT INTO outbox_event"
                        + " (channel, shard, id, aggregatetype, aggregateid, type, schema_version, content_type,"
                        + " occurred_at) VALUES ('orders', ?, gen_random_uuid(), 'order', ?, 'x', 1, 'x', now())"))) {
            connection.setAutoCommit(false);
            insert.setInt(1, random.nextInt(2));
            insert.setString(2, aggregate);
            insert.executeUpdate();
            LockSupport.parkNanos(random.nextLong(random.nextInt(10) == 0 ? 1_000_000_000 : 10_000_000));
            connection.commit();
        }
    }

    private void drain(Set<String> found) {
        for (int shard = 0; shard < 2; shard++) {
            Claim claim = store().claim(new ShardId("orders", shard), LIMITS).orElseThrow();
            claim.events().forEach(event -> found.add(event.event().message().aggregateId()));
            claim.settle(Outcome.published(claim.events()));
        }
    }

    /** Its successors may have left by then. */
    @Test
    @Tag("smoke")
    void anEventThatIsLeftOutStaysSoThroughACrash() throws SQLException {
        for (int i = 0; i < 5; i++) {
            String aggregate = "a" + i;
            insert("orders", 3, aggregate, 1, aggregate);
            Claim claim = store().claim(SHARD, LIMITS).orElseThrow();
            claim.settle(new Outcome(
                    List.of(),
                    List.of(new Failed(claim.events().get(0), true, "kind", "error", Optional.empty(), false))));
            crash();
            await().atMost(Duration.ofSeconds(30))
                    .ignoreExceptions()
                    .untilAsserted(() -> assertThat(texts("SELECT aggregateid FROM outbox_quarantine"))
                            .contains(aggregate));
        }
    }

    private void crash() throws SQLException {
        try (Connection victim = dataSource().getConnection();
                ResultSet row = victim.createStatement().executeQuery("SELECT pg_backend_pid()")) {
            row.next();
            ProcessHandle backend = ProcessHandle.of(row.getLong(1)).orElseThrow();
            backend.destroyForcibly();
            backend.onExit().join();
        }
    }

    /** What it had committed last may be lost, and positions be given out again. */
    @Test
    @Tag("smoke")
    void aServerThatHasRecoveredFromACrashCountsAsAnother() throws SQLException {
        String writers = "SELECT writers FROM ("
                + firstStatement(sql -> schema().dialect().newClaimReader().lock(sql, SHARD, Duration.ofSeconds(5)))
                        .replace("channel = ?", "channel = 'orders'")
                        .replace("shard = ?", "shard = 3")
                + ") claim";
        String before = server(writers);
        crash();
        await().atMost(Duration.ofSeconds(30))
                .ignoreExceptionsInstanceOf(IllegalStateException.class)
                .untilAsserted(() -> assertThat(server(writers)).isNotEqualTo(before));
    }

    /** Without the timeout, a node that freezes during a late settlement would keep its row locks for ever. */
    @Test
    void lateAcksAndReservationsUseTheIndexesAndLimitTheirIdleTime() throws SQLException {
        insert("orders", 3, "a", 1, "a1");
        insert("orders", 3, "b", 1, "b1");
        List<OutboxStore.Claimed> events;
        try (Claim claim = store().claim(SHARD, LIMITS).orElseThrow()) {
            events = claim.events();
        }
        SentStatements sent = new SentStatements();
        OutboxStore late = new JdbcOutboxStore(sent.through(ofRelay()), schema(), 8, true);
        late.open(Set.of("orders"));
        sent.take();

        assertThat(late.settle(SHARD, Outcome.published(events.subList(0, 1)))).isOne();
        assertThat(sent.take()).anySatisfy(PostgreSqlOutboxStoreIT::assertPreparesASettlement);

        Optional<Duration> lease = Optional.of(Duration.ofMinutes(1));
        assertThat(late.reserve(SHARD, List.of(new Failed(events.get(1), false, Failed.RUNNING, "", lease, true))))
                .hasSize(1);
        assertThat(sent.take()).anySatisfy(PostgreSqlOutboxStoreIT::assertPreparesASettlement);
    }

    private static void assertPreparesASettlement(String statement) {
        assertThat(statement).contains("'enable_seqscan', 'off'", "'idle_in_transaction_session_timeout'");
    }

    private String server(String writers) {
        return texts(writers).get(0).split(" ")[0];
    }

    @Override
    void endIdleTransactions() throws SQLException {
        DatabaseServer.execute(
                postgres.superuser(),
                "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE state = 'idle in transaction'");
    }

    /** The first statement that an operation runs. */
    private String firstStatement(Sql.Work<?> operation) throws SQLException {
        Schema schema = schema();
        List<String> statements = new ArrayList<>();
        UnaryOperator<String> recording = text -> {
            statements.add(text);
            return schema.text(text);
        };
        try (Connection connection = dataSource().getConnection()) {
            operation.in(new Sql(connection, schema.dialect(), recording, 0));
        }
        return statements.get(0);
    }
}
