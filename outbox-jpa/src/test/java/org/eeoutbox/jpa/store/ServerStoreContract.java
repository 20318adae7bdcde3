package org.eeoutbox.jpa.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Limits;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.eeoutbox.spi.ShardId;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the store must do on a database that is a server of its own, and outlives a relay. */
abstract class ServerStoreContract extends JdbcOutboxStoreContract {

    /** Breaks the connections whose transaction stands still. */
    abstract void endIdleTransactions() throws SQLException;

    @Test
    void aHolderThatStandsStillLosesItsShardAndIsToldSo() throws SQLException {
        insert("orders", 3, "a", 1, "x");
        OutboxStore frozen = store(8);
        Claim claim = frozen.claim(SHARD, new Limits(10, 1000, Duration.ofMillis(200)))
                .orElseThrow();

        OutboxStore other = store(8);
        await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            Optional<Claim> taken = other.claim(SHARD, LIMITS);
            assertThat(taken).isPresent();
            assertThat(taken.get().events()).hasSize(1);
            taken.get().close();
        });
        assertThatThrownBy(() -> claim.settle(Outcome.published(claim.events())))
                .isInstanceOf(OutboxStoreException.class);
    }

    /** It does not understand what this one is told. */
    @Test
    void aDataSourceThatLeadsToAnotherKindOfDatabaseIsRefused() {
        JdbcConnectionPool h2 = JdbcConnectionPool.create("jdbc:h2:mem:another-kind", "sa", "");
        try {
            OutboxStore store = new JdbcOutboxStore(h2, schema(), 8, true);
            assertThatThrownBy(() -> store.open(Set.of("orders")))
                    .isInstanceOf(OutboxConfigurationException.class)
                    .hasMessageContaining("outbox.relay.datasource points to a different outbox");
        } finally {
            h2.dispose();
        }
    }

    /** As an operator does who replays history. */
    @Test
    void whoeverLocksAChannelKeepsNoRelayFromIt() throws SQLException {
        insert("orders", 3, "a", 1, "x");
        for (boolean paused : new boolean[] {false, true}) {
            pause("orders", paused);
            try (Connection operator = dataSource().getConnection();
                    Statement statement = operator.createStatement()) {
                operator.setAutoCommit(false);
                statement.executeQuery(schema().text("SELECT channel FROM outbox_channel FOR UPDATE"));
                Optional<Claim> claim = store(8).claim(SHARD, LIMITS);
                claim.ifPresent(Claim::close);
                assertThat(claim.isPresent()).isEqualTo(!paused);
                operator.rollback();
            }
        }
    }

    /** It may not hold the shard, but it holds the rows that it settles. */
    @Test
    @Tag("smoke")
    void whoeverSettlesLateAndStandsStillLosesItsRows() throws SQLException {
        insert("orders", 3, "a", 1, "x");
        OutboxStore other = store(8);
        Claim claim = other.claim(SHARD, LIMITS).orElseThrow();
        Outcome outcome = Outcome.published(claim.events());
        claim.close();
        try (Connection frozen = dataSource().getConnection()) {
            OutboxStore late = new JdbcOutboxStore(lostAtCommit(frozen), schema(), 8, true);
            assertThatThrownBy(() -> late.settle(SHARD, outcome)).isInstanceOf(OutboxStoreException.class);
            assertThat(CompletableFuture.supplyAsync(() -> other.settle(SHARD, outcome)))
                    .succeedsWithin(Duration.ofSeconds(30))
                    .isEqualTo(1);
            // Connector/J would try to roll back on close, and fail.
            frozen.abort(Runnable::run);
        }
        assertThat(texts("SELECT aggregateid FROM outbox_published")).containsExactly("a");
    }

    /** Gives a connection that nobody reaches any more from the commit on, while the database keeps its transaction. */
    private static DataSource lostAtCommit(Connection transaction) {
        AtomicBoolean lost = new AtomicBoolean();
        Object connection = proxy(Connection.class, (handle, method, arguments) -> {
            if (method.getName().equals("commit") || lost.get()) {
                lost.set(true);
                throw new SQLException("the test lets the connection be lost");
            }
            return method.invoke(transaction, arguments);
        });
        return (DataSource) proxy(DataSource.class, (source, method, arguments) -> connection);
    }

    private static Object proxy(Class<?> type, InvocationHandler handler) {
        return Proxy.newProxyInstance(ServerStoreContract.class.getClassLoader(), new Class<?>[] {type}, handler);
    }

    /** It fits the column, and is longer than what this release would take. */
    @Test
    void aRowWhoseAggregateNobodyCanNameHoldsUpItsLikeToo() {
        holdsUpItsLike("\ud83d\ude00".repeat(200));
    }

    /** A leak of one connection for each failure would leave the application without any. */
    @Test
    void connectionsThatBreakAreGivenBack() throws SQLException {
        insert("orders", 3, "a", 1, "x");
        CountedPool pool = new CountedPool(dataSource());
        OutboxStore store = new JdbcOutboxStore(pool.dataSource(), schema(), 8, true);

        Claim settled = store.claim(SHARD, LIMITS).orElseThrow();
        Claim closed = store.claim(new ShardId("orders", 4), LIMITS).orElseThrow();
        assertThat(pool.inUse()).isEqualTo(2);
        endIdleTransactions();

        assertThatThrownBy(() -> settled.settle(Outcome.published(settled.events())))
                .isInstanceOf(OutboxStoreException.class);
        assertThatThrownBy(closed::close).isInstanceOf(RuntimeException.class);
        assertThat(pool.inUse()).isZero();
    }
}
