package org.eeoutbox.jpa.production;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.eeoutbox.jpa.DatabaseServer.execute;
import static org.eeoutbox.jpa.DatabaseServer.strings;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import javax.sql.DataSource;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.jpa.DatabaseServer;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlContext;
import org.eeoutbox.jpa.retention.Application;
import org.eeoutbox.jpa.retention.Registration;
import org.eeoutbox.jpa.retention.RetentionPeriods;
import org.eeoutbox.jpa.schema.MigrationAttempts;
import org.eeoutbox.jpa.schema.Migrations;
import org.eeoutbox.jpa.schema.Scripts;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.spi.OutboxStore;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Long readers, frozen nodes and slow statements, with the roles and a read timeout. */
abstract class ProductionContract {

    static final Duration SHORT = Duration.ofSeconds(3);
    static final Duration DEADLINE = Duration.ofSeconds(45);
    static final Set<String> CHANNELS = Set.of("orders");

    @AutoClose("shutdownNow")
    private final ExecutorService threads = Executors.newCachedThreadPool();

    abstract DatabaseServer server();

    /** The sessions that wait for a lock. */
    abstract List<String> waiting();

    /** Makes recording the last schema version take longer than {@link #SHORT}. */
    abstract void slowDownVersion(int version);

    /** A query for the session settings that a migration changes. */
    abstract String settings();

    @BeforeEach
    void dropTables() {
        server().reset();
    }

    /** The other tests prove nothing about production if their set-up allows more than it does. */
    @Test
    void usersHaveOnlyTheirPrivilegesAndAReadTimeout() throws SQLException {
        server().install();
        DataSource application = server().as("outbox_application");

        assertThatThrownBy(() -> strings(application, "SELECT payload FROM outbox_event"))
                .hasMessageContaining("denied");
        assertThatThrownBy(() ->
                        strings(server().owner(), "SELECT 1 FROM " + (isPostgreSql() ? "pg_authid" : "mysql.user")))
                .hasMessageContaining("denied");
        for (DataSource source : List.of(server().owner(), application)) {
            try (Connection connection = source.getConnection()) {
                assertThat(connection.getNetworkTimeout()).isEqualTo(DatabaseServer.READ_TIMEOUT.toMillis());
            }
        }
    }

    /**
     * On InnoDB the second case stops in the middle of a script, which cannot be rolled back. Plain SQL stands for the last
     * release's nodes, which run on these tables.
     */
    @ParameterizedTest
    @CsvSource({"2, outbox_published", "2, outbox_aggregate", "4, outbox_audit"})
    void eventsFlowWhileAMigrationWaitsForALongReader(int version, String table) throws Exception {
        server().install(version);
        DataSource node = server().as("outbox_application", "outbox_relay");
        Future<?> migration;

        try (Connection reader = holding("SELECT 1 FROM " + table)) {
            CountDownLatch blocked = new CountDownLatch(1);
            migration = async(() -> migrate(server().owner(SHORT), failed -> {
                blocked.countDown();
                return true;
            }));
            await().atMost(DEADLINE)
                    .until(() -> blocked.getCount() == 0 || !waiting().isEmpty());

            assertThat(async(() -> fireAndPublish(node))).succeedsWithin(DEADLINE);
            assertThat(strings(node, "SELECT aggregateid FROM outbox_published"))
                    .containsExactly("a");
            await().atMost(DEADLINE).until(() -> blocked.getCount() == 0);
            assertThat(migration).isNotDone();
            reader.rollback();
        }

        assertThat(migration).succeedsWithin(DEADLINE);
        assertThat(installed()).isEqualTo(latest());
        execute(server().owner(), "SELECT idle_since FROM outbox_aggregate", "SELECT origin_source FROM outbox_audit");
    }

    @Test
    void aSlowMigrationCompletesAndLeavesItsConnectionAsItWas() throws SQLException {
        server().install(2);
        slowDownVersion(latest());

        try (Connection connection = server().owner(SHORT).getConnection()) {
            List<String> before = Sql.verbatim(connection).strings(settings());
            migrate(connection, failed -> true);

            assertThat(Sql.verbatim(connection).strings(settings())).isEqualTo(before);
            assertThat(connection.getNetworkTimeout()).isEqualTo(SHORT.toMillis());
            assertThat(connection.getAutoCommit()).isTrue();
        }
        assertThat(installed()).isEqualTo(latest());
    }

    @Test
    void noStatementWaitsInTheServerAfterItsClientHasGivenUp() throws SQLException {
        server().install();
        OutboxStore store = open(server().as(SHORT, "outbox_relay"));

        try (Connection blocker = holding("SELECT 1 FROM outbox_schema FOR UPDATE")) {
            assertThatThrownBy(() -> store.open(CHANNELS)).isInstanceOf(OutboxStoreException.class);

            await().atMost(Duration.ofSeconds(10))
                    .pollInterval(Duration.ofMillis(200))
                    .until(() -> waiting().isEmpty());
            blocker.rollback();
        }
    }

    /** The open transaction stands for a frozen session that has no idle timeout. */
    @Test
    void aNodeStartsAlthoughItsRulesStayLocked() throws SQLException {
        server().install();
        DataSource application = server().as("outbox_application");
        register(application, 1);

        try (Connection frozen = holding("SELECT 1 FROM outbox_inbox_sequence FOR UPDATE")) {
            assertThat(threads.submit(() -> register(application, 2))).succeedsWithin(Duration.ofSeconds(35));

            await().atMost(Duration.ofSeconds(10))
                    .pollInterval(Duration.ofMillis(200))
                    .until(() -> waiting().isEmpty());
            frozen.rollback();
        }
    }

    @Test
    void aNodeThatFreezesWhileItRenewsItsRulesLosesItsLocks() throws Exception {
        server().install();
        DataSource application = server().as("outbox_application");
        register(application, 1);

        freezeAtCommit(application, frozen -> register(frozen, 2));

        await().atMost(DEADLINE).untilAsserted(() -> {
            register(application, 3);
            assertThat(strings(application, "SELECT last_sequence FROM outbox_inbox_sequence"))
                    .containsOnly(Long.toString(Duration.ofDays(3).toMillis()));
        });
    }

    @Test
    void aNodeThatFreezesWhileItRegistersItsChannelsLosesItsLocks() throws Exception {
        server().install();
        DataSource relay = server().as("outbox_relay");

        freezeAtCommit(relay, ProductionContract::open);

        assertThat(async(() -> open(relay))).succeedsWithin(DEADLINE);
        assertThat(strings(relay, "SELECT channel FROM outbox_channel")).containsExactly("orders");
    }

    /** Returns when a node has reached its first commit, where it stays until the test ends. */
    private void freezeAtCommit(DataSource source, Consumer<DataSource> node) {
        CountDownLatch frozen = new CountDownLatch(1);
        DataSource freezing = proxy(DataSource.class, (pool, get, none) -> {
            Connection connection = source.getConnection();
            return proxy(Connection.class, (handle, method, arguments) -> {
                if (method.getName().equals("commit") && frozen.getCount() > 0) {
                    frozen.countDown();
                    new CountDownLatch(1).await();
                }
                return invoke(connection, method, arguments);
            });
        });
        Future<?> running = threads.submit(() -> node.accept(freezing));
        await().atMost(DEADLINE).until(() -> frozen.getCount() == 0 || running.isDone());
        assertThat(running).isNotDone();
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static Object invoke(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private static void register(DataSource source, int days) {
        Duration period = Duration.ofDays(days);
        RetentionPeriods periods = new RetentionPeriods(period, period, period, Optional.of(period));
        new Registration(
                        new Application("shop", CHANNELS, periods, List.of(), "", true),
                        Optional.of(source),
                        schema(source))
                .renew();
    }

    private static int fireAndPublish(DataSource node) throws SQLException {
        String columns =
                "channel, shard, id, aggregatetype, aggregateid, type, schema_version, content_type, occurred_at";
        try (Connection connection = node.getConnection()) {
            Sql sql = new SqlContext(Dialect.of(connection), TableNames.DEFAULT).on(connection);
            sql.update("INSERT INTO outbox_aggregate (channel, aggregatetype, aggregateid, last_sequence)"
                    + " VALUES ('orders', 'order', 'a', 1)");
            sql.update(
                    "INSERT INTO outbox_event (" + columns + ")"
                            + " VALUES ('orders', 0, ?, 'order', 'a', 'placed', 1, 'text/plain', CURRENT_TIMESTAMP)",
                    UUID.randomUUID());
            sql.update("INSERT INTO outbox_published (position, published_at, " + columns + ")"
                    + " SELECT position, CURRENT_TIMESTAMP, " + columns + " FROM outbox_event");
            return sql.update("DELETE FROM outbox_event");
        }
    }

    static OutboxStore open(DataSource source) {
        OutboxStore store = new JdbcOutboxStore(source, schema(source), 1, true);
        store.open(CHANNELS);
        return store;
    }

    static Schema schema(DataSource source) {
        return new Schema(source, Schema.Mode.VALIDATE, TableNames.DEFAULT);
    }

    /** As outboxctl does it. */
    static Optional<String> migrate(DataSource owner, IntPredicate retry) throws SQLException {
        try (Connection connection = owner.getConnection()) {
            return migrate(connection, retry);
        }
    }

    private static Optional<String> migrate(Connection connection, IntPredicate retry) throws SQLException {
        Dialect dialect = Dialect.of(connection);
        return new MigrationAttempts(connection, dialect)
                .run(sql -> new Migrations(connection, dialect, TableNames.DEFAULT).check(true, "."), retry);
    }

    /** An open transaction that has run a statement. */
    Connection holding(String statement) throws SQLException {
        Connection connection = server().superuser().getConnection();
        connection.setAutoCommit(false);
        Sql.verbatim(connection).execute(statement);
        return connection;
    }

    <T> Future<T> async(Callable<T> task) {
        return threads.submit(task);
    }

    int installed() {
        return Integer.parseInt(strings(server().superuser(), "SELECT MAX(version) FROM outbox_schema")
                .get(0));
    }

    int latest() throws SQLException {
        return new Scripts(dialect(), TableNames.DEFAULT).latest();
    }

    private Dialect dialect() throws SQLException {
        try (Connection connection = server().superuser().getConnection()) {
            return Dialect.of(connection);
        }
    }

    private boolean isPostgreSql() {
        return schema(server().superuser()).dialect().name().equals("postgresql");
    }
}
