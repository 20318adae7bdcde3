package org.eeoutbox.jpa.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.spi.OutboxStore;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("guard")
class H2OutboxStoreTest extends JdbcOutboxStoreContract {

    private static JdbcConnectionPool pool;

    @BeforeAll
    static void open() {
        pool = JdbcConnectionPool.create("jdbc:h2:mem:store;DB_CLOSE_DELAY=-1", "sa", "");
        pool.setMaxConnections(30);
    }

    @AfterAll
    static void close() {
        pool.dispose();
    }

    @Override
    DataSource dataSource() {
        return pool;
    }

    @Override
    int openers() {
        return 1;
    }

    /** A server may start before its database: it stores nothing in shards that no relay looks into. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theNumberOfShardsIsComparedAsSoonAsTheDatabaseAnswers(boolean lookedBefore) {
        AtomicBoolean away = new AtomicBoolean();
        DataSource late = when(() -> {
            if (away.get()) {
                throw new SQLException("away");
            }
            return pool.getConnection();
        });
        Schema schema = new Schema(late, Schema.Mode.VALIDATE, names());
        if (lookedBefore) {
            schema.dialect();
        }
        away.set(true);
        assertThatThrownBy(() -> schema.requireShards(Set.of("orders"), 16, late))
                .isInstanceOf(OutboxStoreException.class);
        away.set(false);
        assertThatThrownBy(schema::dialect)
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContaining("outbox.shards is 16");
    }

    /** They may have the connection that the look is waiting for. */
    @Test
    void whoeverKnowsTheTablesGoesOnWhileAnotherLooksAgain() {
        AtomicReference<Schema> known = new AtomicReference<>();
        DataSource small = when(() -> {
            if (known.get() != null) {
                CompletableFuture.supplyAsync(known.get()::dialect)
                        .orTimeout(10, TimeUnit.SECONDS)
                        .join();
            }
            return pool.getConnection();
        });
        Schema schema = new Schema(small, Schema.Mode.VALIDATE, names());
        schema.dialect();
        known.set(schema);
        schema.requireShards(Set.of("orders"), 8, small);
    }

    /** The first to ask may be an event, and its transaction may fail. */
    @Test
    void aChannelIsNotDividedAnewByAnApplicationsTransaction() throws SQLException {
        AtomicBoolean away = new AtomicBoolean(true);
        AtomicBoolean inTransaction = new AtomicBoolean(true);
        DataSource late = when(() -> {
            if (away.get()) {
                throw new SQLException("away");
            }
            Connection connection = pool.getConnection();
            connection.setAutoCommit(!inTransaction.get());
            return connection;
        });
        execute("INSERT INTO outbox_channel (channel, shards, paused_since) VALUES ('drained', 8, CURRENT_TIMESTAMP)");
        Schema schema = new Schema(late, Schema.Mode.VALIDATE, names());
        assertThatThrownBy(() -> schema.requireShards(Set.of("drained"), 16, late))
                .isInstanceOf(OutboxStoreException.class);
        away.set(false);
        assertThatThrownBy(schema::dialect).hasMessageContaining("outbox.shards is 16");
        assertThat(shardsOfDrained()).isEqualTo(8);
        inTransaction.set(false);
        schema.dialect();
        assertThat(shardsOfDrained()).isEqualTo(16);
    }

    private int shardsOfDrained() throws SQLException {
        try (Connection connection = pool.getConnection()) {
            return ShardNumbers.of(schema().context().on(connection), "drained", 0);
        }
    }

    private static DataSource when(Callable<Connection> connections) {
        return (DataSource) Proxy.newProxyInstance(
                H2OutboxStoreTest.class.getClassLoader(),
                new Class<?>[] {DataSource.class},
                (proxy, method, arguments) -> connections.call());
    }

    /** What the first has made may be part of its transaction, which the others do not see. */
    @Test
    void theTablesAreLookedAtOnceHoweverManyAskAtOnce() throws Exception {
        int threads = 8;
        CountDownLatch asked = new CountDownLatch(threads);
        AtomicInteger connections = new AtomicInteger();
        DataSource counted = when(() -> {
            connections.incrementAndGet();
            asked.await();
            return pool.getConnection();
        });
        Schema schema = new Schema(counted, Schema.Mode.VALIDATE, names());
        ExecutorService executor = Executors.newFixedThreadPool(threads);
        try {
            List<Future<Dialect>> answers = new ArrayList<>();
            for (int i = 0; i < threads; i++) {
                answers.add(executor.submit(() -> {
                    asked.countDown();
                    return schema.dialect();
                }));
            }
            for (Future<Dialect> answer : answers) {
                assertThat(answer.get()).isNotNull();
            }
        } finally {
            executor.shutdown();
        }
        assertThat(connections).hasValue(1);
    }

    @Test
    void tablesThatTheApplicationMakesAreWaitedFor() {
        JdbcConnectionPool empty = JdbcConnectionPool.create("jdbc:h2:mem:empty", "sa", "");
        try {
            Schema schema = new Schema(empty, Schema.Mode.AWAIT, TableNames.DEFAULT);
            assertThatThrownBy(schema::dialect)
                    .isInstanceOf(OutboxStoreException.class)
                    .hasMessageContaining("The database lacks the outbox tables");
            new Schema(empty, Schema.Mode.CREATE, TableNames.DEFAULT).dialect();
            assertThat(schema.dialect()).isNotNull();
        } finally {
            empty.dispose();
        }
    }

    @Test
    void aDataSourceThatLeadsToAnotherOutboxIsRefused() throws Exception {
        assertAnother(JdbcConnectionPool.create("jdbc:h2:mem:another;DB_CLOSE_DELAY=-1", "sa", ""), "public");
    }

    /** As where a pool sets the schema of its connections. */
    @Test
    void soIsOneThatLeadsToAnotherSchema() throws Exception {
        assertAnother(JdbcConnectionPool.create("jdbc:h2:mem:store", "sa", ""), "another");
    }

    /** Events would be stored in one and looked for in the other. */
    private void assertAnother(JdbcConnectionPool another, String schemaName) throws Exception {
        another.setMaxConnections(1);
        try {
            try (Connection connection = another.getConnection();
                    Statement statement = connection.createStatement()) {
                statement.execute("CREATE SCHEMA IF NOT EXISTS " + schemaName);
                statement.execute("SET SCHEMA " + schemaName);
            }
            OutboxStore store =
                    new JdbcOutboxStore(another, new Schema(pool, Schema.Mode.CREATE, TableNames.DEFAULT), 8, true);
            new Schema(another, Schema.Mode.CREATE, TableNames.DEFAULT).dialect();
            assertThatThrownBy(() -> store.open(Set.of("orders")))
                    .isInstanceOf(OutboxConfigurationException.class)
                    .hasMessageContaining("outbox.relay.datasource points to a different outbox");
        } finally {
            another.dispose();
        }
    }
}
