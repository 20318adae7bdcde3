package org.eeoutbox.tests.multinode;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.multinode.BatchEndingsContract.execute;
import static org.eeoutbox.tests.multinode.BatchEndingsContract.write;
import static org.eeoutbox.tests.multinode.Deployed.eventually;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.MySql;
import org.eeoutbox.simulation.host.Application;
import org.eeoutbox.simulation.host.Link;
import org.eeoutbox.simulation.host.ProductionDatabase;
import org.eeoutbox.tests.multinode.Shop.Placed;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** After a caught deadlock, InnoDB commits only the later statements. Without an inbox, a savepoint has to reveal that. */
@NullMarked
@Tag("smoke")
@Tag("guard")
class MySqlCaughtDeadlockIT {

    private static final List<SQLException> CAUGHT = new CopyOnWriteArrayList<>();
    private static final CountDownLatch LOCKED = new CountDownLatch(1);

    private static DatabaseServer server;
    private static ProductionDatabase database;

    @ApplicationScoped
    static class Careless {
        @Incoming("orders")
        @Transactional
        void placed(Placed event) throws Exception {
            write(event.quantity() + " before");
            if (event.quantity() == 2) {
                execute(lock("a"));
                LOCKED.countDown();
                try {
                    execute(lock("b"));
                } catch (SQLException e) {
                    CAUGHT.add(e);
                }
            }
            write(event.quantity() + " after");
        }
    }

    @ApplicationScoped
    static class WithInbox {
        @Incoming("orders")
        @Transactional
        @Idempotent("billing")
        void placed(Placed event) throws Exception {
            write(Integer.toString(event.quantity()));
        }
    }

    @BeforeAll
    static void install() throws SQLException {
        server = MySql.start("--skip-log-bin", "--innodb-flush-log-at-trx-commit=0");
        database = new ProductionDatabase(server);
        database.execute(
                "CREATE TABLE account (id char(1) PRIMARY KEY, n integer)",
                "INSERT INTO account VALUES ('a', 0), ('b', 0)",
                "GRANT SELECT, UPDATE ON account TO outbox_application");
    }

    @BeforeEach
    void forgetEffects() throws SQLException {
        database.execute("DELETE FROM effect");
    }

    @AfterAll
    static void stopServer() {
        database.close();
    }

    @Test
    void aCallThatCatchesADeadlockIsRepeatedAndLosesNoWrite() throws Exception {
        try (Connection rival = server.dataSource().getConnection()) {
            rival.setAutoCommit(false);
            Sql sql = Sql.verbatim(rival);
            // InnoDB rolls back the transaction that has written less.
            sql.execute("INSERT INTO effect (name) VALUES ('rival')" + ", ('rival')".repeat(100));
            sql.execute(lock("b"));

            deliverThreeEvents(Careless.class, () -> {}, () -> {
                assertThat(LOCKED.await(2, MINUTES)).isTrue();
                sql.execute(lock("a"));
                rival.rollback();
            });
        }

        assertThat(CAUGHT).extracting(SQLException::getSQLState).containsExactly("40001");
        assertThat(effects()).containsExactly("1 before", "1 after", "2 before", "2 after", "3 before", "3 after");
    }

    @Test
    void aConsumerWithAnInboxPaysForNoSavepoint() throws Exception {
        List<String> before = new ArrayList<>();
        // The relay registers the consumer with a savepoint of its own.
        BatchEndingsContract.Action countOnceRegistered = () -> {
            eventually(() ->
                    database.strings("SELECT consumer FROM outbox_consumer").contains("billing"));
            before.addAll(savepoints());
        };

        deliverThreeEvents(WithInbox.class, countOnceRegistered, () -> {});

        assertThat(effects()).containsExactly("1", "2", "3");
        assertThat(savepoints()).isEqualTo(before);
    }

    private static void deliverThreeEvents(
            Class<?> consumer, BatchEndingsContract.Action first, BatchEndingsContract.Action meanwhile)
            throws Exception {
        Map<String, String> config = Map.of(
                "outbox.source",
                Node.SOURCE,
                "outbox.shards",
                Integer.toString(Node.SHARDS),
                "outbox.attempts.min-delay",
                "2ms");
        List<Placed> events =
                IntStream.rangeClosed(1, 3).mapToObj(n -> new Placed("42", n)).toList();
        try (Application application =
                        new Application(database.nodes, config, List.of(Placed.class, Shop.Orders.class, consumer));
                Node node = new Node(application, database.nodes.source(), false, new Link())) {
            node.startHeartbeats();
            first.run();
            application.call(() -> {
                application.beans().select(Shop.Orders.class).get().fire(events);
                return true;
            });
            meanwhile.run();
            eventually(
                    () -> database.strings("SELECT channel FROM outbox_event UNION SELECT channel FROM outbox_waiting")
                            .isEmpty());
        }
    }

    private static String lock(String account) {
        return "UPDATE account SET n = n + 1 WHERE id = '" + account + "'";
    }

    private static List<String> effects() throws SQLException {
        return database.strings("SELECT name FROM effect ORDER BY id");
    }

    private static List<String> savepoints() throws SQLException {
        try (Connection connection = server.dataSource().getConnection()) {
            return Sql.verbatim(connection).list(row -> row.getString(2), "SHOW GLOBAL STATUS LIKE 'Com_savepoint'");
        }
    }
}
