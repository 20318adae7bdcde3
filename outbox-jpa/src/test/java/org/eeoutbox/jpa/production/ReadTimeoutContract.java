package org.eeoutbox.jpa.production;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.relay.StoreBusyException;
import org.eeoutbox.jpa.capture.DirectCapture;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.eeoutbox.jpa.jdbc.TimedSource;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.jpa.wiring.stores.JdbcStore;
import org.eeoutbox.jpa.wiring.stores.TestStores;
import org.eeoutbox.lab.DatabaseProduct;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.MySql;
import org.eeoutbox.lab.TcpProxy;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.ShardId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The outbox's own read timeout, in a pool of one connection that has none and that resets nothing. */
@Timeout(value = 90, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
abstract class ReadTimeoutContract {

    private static final Duration SHORT = Duration.ofSeconds(2);
    private static final Set<String> CHANNELS = TestStores.CHANNELS;

    private final AtomicInteger packets = new AtomicInteger();
    private final Set<Integer> timeoutsOfStatements = new HashSet<>();
    private final DataSource pool = proxy(
            DataSource.class,
            (self, method, arguments) ->
                    method.getName().equals("getConnection") ? borrow() : method.invoke(this, arguments));
    private TcpProxy network;
    private Connection physical;
    private boolean refusesTimeouts;

    abstract DatabaseServer server();

    @BeforeEach
    void connect() throws SQLException {
        network = new TcpProxy(
                server().port(), () -> (fromClient, data, length) -> packets.addAndGet(fromClient ? 1 : 0));
        physical = open();
    }

    @AfterEach
    void disconnect() throws SQLException {
        physical.abort(Runnable::run);
        network.close();
    }

    @Test
    void eachKindOfWorkHasItsTimeoutAndLeavesNoneBehind() throws SQLException {
        JdbcStore store =
                TestStores.withoutBean(pool, Schema.Mode.CREATE).stores.defaultStore();

        assertThat(timeoutsOf(store.schema()::dialect)).containsOnly(0);
        assertThat(timeoutsOf(() -> store.outbox().open(CHANNELS))).allMatch(millis -> millis >= 30_000);
        assertThat(timeoutsOf(() -> store.backlog().read(CHANNELS))).contains(30_000);
        assertThat(timeoutsOf(() -> store.housekeeping().run()))
                .contains(43_200_000)
                .isSubsetOf(0, 43_200_000);
        assertThat(timeoutsOf(() -> store.operations().inspectAs("olga").overview()))
                .containsOnly(0);
    }

    @Test
    @Tag("guard")
    void aSilentConnectionFreesTheRelayWhichThenPublishesTheEvent() throws SQLException {
        Schema schema = new Schema(pool, Schema.Mode.CREATE, new TableNames(null, "silent_"));
        OutboxStore store = new JdbcOutboxStore(new TimedSource(pool, SHORT), schema, 1, true);
        await().atMost(Duration.ofSeconds(60))
                .ignoreException(OutboxStoreException.class)
                .untilAsserted(() -> store.open(CHANNELS));
        try (Connection connection = server().dataSource().getConnection()) {
            DirectCapture.append(
                    connection,
                    schema,
                    1,
                    OutboxMessage.about("order", "a")
                            .type("placed")
                            .channel("orders")
                            .build());
        }

        network.silence();
        assertThatThrownBy(() -> store.pending(CHANNELS))
                .isInstanceOf(OutboxStoreException.class)
                .isNotInstanceOf(StoreBusyException.class);
        network.pass();

        OutboxStore.Limits limits = new OutboxStore.Limits(10, 1 << 20, Duration.ofMinutes(1));
        await().atMost(Duration.ofSeconds(60))
                .ignoreException(OutboxStoreException.class)
                .untilAsserted(() -> {
                    try (OutboxStore.Claim claim =
                            store.claim(new ShardId("orders", 0), limits).orElseThrow()) {
                        claim.settle(OutboxStore.Outcome.published(claim.events()));
                    }
                });
        assertThat(query(pool, "SELECT aggregateid FROM silent_published")).containsExactly("a");
        assertThat(query(pool, slowQuery())).as("the application's query").containsExactly("1");
    }

    @Test
    void aLostConnectionDoesNotRaiseTheTimeout() throws SQLException {
        DataSource timed = new TimedSource(pool, SHORT);
        network.silence();
        assertThatThrownBy(() -> query(timed, "SELECT 1")).isInstanceOf(SQLException.class);
        network.pass();

        assertThat(SqlRunner.withConnection(timed, Connection::getNetworkTimeout))
                .isEqualTo(2_000);
    }

    @Test
    @Tag("guard")
    void aStatementThatIsSlowerThanTheTimeoutSucceedsInARetry() throws SQLException {
        DataSource timed = new TimedSource(pool, SHORT);

        assertThatThrownBy(() -> query(timed, slowQuery())).isInstanceOf(SQLException.class);

        await().atMost(Duration.ofSeconds(60))
                .ignoreExceptionsInstanceOf(SQLException.class)
                .until(() -> query(timed, slowQuery()).equals(List.of("1")));
        assertThat(physical.getNetworkTimeout()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 60_000})
    @Tag("smoke")
    void timerThreadsDoNotGrowWithThePool(int socketTimeout) throws SQLException {
        DataSource timed = TimedSource.forRelay(pool);
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        List<Connection> idle = new ArrayList<>();
        try {
            for (int i = 0; i < 12; i++) {
                physical.setNetworkTimeout(Runnable::run, socketTimeout);
                query(timed, "SELECT 1");
                idle.add(physical);
                physical = open();
            }

            assertThat(Thread.getAllStackTraces().keySet())
                    .filteredOn(thread ->
                            !before.contains(thread) && thread.getName().matches("(?i).*timer.*"))
                    .hasSizeLessThanOrEqualTo(1);
        } finally {
            for (Connection connection : idle) {
                connection.close();
            }
        }
    }

    @Test
    void settingAndRemovingItSendsNothing() throws SQLException {
        query(pool, "SELECT 1");
        packets.set(0);

        assertThat(SqlRunner.withConnection(TimedSource.forRelay(pool), Connection::getNetworkTimeout))
                .isEqualTo(30_000);

        assertThat(packets).hasValue(0);
    }

    @Test
    void aConfiguredTimeoutStays() throws SQLException {
        physical.setNetworkTimeout(Runnable::run, 300_000);
        assertUntouched(300_000);
    }

    @Test
    void aConnectionInATransactionGetsNone() throws SQLException {
        physical.setAutoCommit(false);
        assertUntouched(0);
        physical.setAutoCommit(true);
    }

    @Test
    void aPoolMayRefuseIt() throws SQLException {
        refusesTimeouts = true;
        assertUntouched(0);
    }

    private void assertUntouched(int millis) throws SQLException {
        assertThat(query(TimedSource.forRelay(pool), "SELECT 1")).containsExactly("1");
        assertThat(timeoutsOfStatements).containsOnly(millis);
        assertThat(physical.getNetworkTimeout()).isEqualTo(millis);
    }

    private Set<Integer> timeoutsOf(Runnable work) throws SQLException {
        timeoutsOfStatements.clear();
        work.run();
        assertThat(physical.getNetworkTimeout()).isZero();
        assertThat(timeoutsOfStatements).isNotEmpty();
        return Set.copyOf(timeoutsOfStatements);
    }

    private String slowQuery() {
        return server().product() == DatabaseProduct.POSTGRESQL
                ? "SELECT 1 FROM pg_sleep(2.5)"
                : "SELECT 1 FROM (SELECT SLEEP(2.5)) slow";
    }

    private static List<String> query(DataSource source, String text) throws SQLException {
        return SqlRunner.withConnection(
                source, connection -> Sql.verbatim(connection).strings(text));
    }

    private Connection open() throws SQLException {
        String url = server().product().jdbcUrl(network.port()) + "?" + MySql.NO_CLIENT_CERTIFICATE;
        return DriverManager.getConnection(url, server().user(), server().password());
    }

    private Connection borrow() throws SQLException {
        if (physical.isClosed()) {
            physical = open();
        }
        return proxy(Connection.class, (self, method, arguments) -> {
            if (method.getName().equals("prepareStatement")) {
                timeoutsOfStatements.add(physical.getNetworkTimeout());
            } else if (refusesTimeouts && method.getName().matches("unwrap|setNetworkTimeout")) {
                throw new SQLFeatureNotSupportedException();
            }
            try {
                return method.getName().equals("close") ? null : method.invoke(physical, arguments);
            } catch (InvocationTargetException e) {
                throw e.getTargetException();
            }
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(ReadTimeoutContract.class.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
