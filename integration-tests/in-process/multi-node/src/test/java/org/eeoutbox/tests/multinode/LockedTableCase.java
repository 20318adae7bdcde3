package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.multinode.BatchEndingsContract.write;
import static org.eeoutbox.tests.multinode.Deployed.eventually;

import io.agroal.api.AgroalDataSource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.simulation.host.Application;
import org.eeoutbox.simulation.host.Database;
import org.eeoutbox.simulation.host.Link;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Five channels of two consumers, whose calls hang with a connection each because their table is locked. */
@NullMarked
abstract class LockedTableCase {

    private static final List<String> CHANNELS = List.of("orders", "returns", "refunds", "invoices", "payments");
    private static final int EVENTS = 15;
    private static final Logger LOG = Logger.getLogger("org.eeoutbox");

    @ConsumedEvent(type = "paid")
    public record Paid(String name) {}

    @ApplicationScoped
    @Idempotent("billing")
    static class Billing {
        @Incoming("orders")
        void orders(Paid event) throws Exception {
            write("billing " + event.name());
        }

        @Incoming("returns")
        void returns(Paid event) throws Exception {
            write("billing " + event.name());
        }

        @Incoming("refunds")
        void refunds(Paid event) throws Exception {
            write("billing " + event.name());
        }

        @Incoming("invoices")
        void invoices(Paid event) throws Exception {
            write("billing " + event.name());
        }

        @Incoming("payments")
        void payments(Paid event) throws Exception {
            write("billing " + event.name());
        }
    }

    @ApplicationScoped
    @Idempotent("shipping")
    static class Shipping {
        @Incoming("orders")
        void orders(Paid event) throws Exception {
            write("shipping " + event.name());
        }

        @Incoming("returns")
        void returns(Paid event) throws Exception {
            write("shipping " + event.name());
        }

        @Incoming("refunds")
        void refunds(Paid event) throws Exception {
            write("shipping " + event.name());
        }

        @Incoming("invoices")
        void invoices(Paid event) throws Exception {
            write("shipping " + event.name());
        }

        @Incoming("payments")
        void payments(Paid event) throws Exception {
            write("shipping " + event.name());
        }
    }

    @ApplicationScoped
    static class Payments {
        @Inject
        Outbox outbox;

        @Transactional
        void fire(String channel) {
            for (int i = 0; i < EVENTS; i++) {
                outbox.append(OutboxMessage.about("order", channel + i)
                        .channel(channel)
                        .type("paid")
                        .json("{\"name\":\"" + channel + i + "\"}")
                        .build());
            }
        }
    }

    /** How often OUTBOX-377 was logged. */
    final AtomicInteger warnings = new AtomicInteger();

    final Deque<AutoCloseable> opened = new ArrayDeque<>();
    Postgres postgres;
    AgroalDataSource pool;
    Node node;
    private Database database;
    private Connection lock;
    private int fired;

    @BeforeEach
    void lockTable() throws SQLException {
        postgres = Postgres.builder().fsync(false).start();
        opened.push(postgres);
        lock = postgres.dataSource().getConnection();
        Sql.verbatim(lock).execute("CREATE TABLE effect (name text)");
        lock.setAutoCommit(false);
        Sql.verbatim(lock).execute("LOCK TABLE effect");
        Handler handler = new Handler() {
            @Override
            public void publish(LogRecord line) {
                if (line.getMessage().startsWith("OUTBOX-377")) {
                    warnings.incrementAndGet();
                }
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        LOG.addHandler(handler);
        opened.push(() -> LOG.removeHandler(handler));
    }

    @AfterEach
    void stop() throws Exception {
        lock.close();
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    void connect(int port, int poolSize) throws SQLException {
        String url =
                "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=postgres&password=postgres&prepareThreshold=0";
        database = new Database(url, source -> {
            pool = (AgroalDataSource) source;
            pool.getConfiguration().connectionPoolConfiguration().setMaxSize(poolSize);
            return source;
        });
        opened.push(database);
    }

    /** Starts a node with events on so many channels, and waits until their first calls hang. */
    void hang(int channels, String onFailure) {
        Map<String, String> config = Map.of(
                "outbox.source",
                Node.SOURCE,
                "outbox.schema",
                "create",
                "outbox.shards",
                Integer.toString(Node.SHARDS),
                "outbox.channels",
                String.join(",", CHANNELS),
                "outbox.consumer.on-failure",
                onFailure,
                "outbox.consumer.concurrency",
                "2",
                // The clock skips minutes, and the calls must keep their connections.
                "outbox.consumer.timeout",
                "off");
        Application application =
                new Application(database, config, List.of(Paid.class, Payments.class, Billing.class, Shipping.class));
        opened.push(application);
        node = new Node(application, database.source(), false, new Link());
        opened.push(node);
        fired = application.call(() -> {
            CHANNELS.subList(0, channels)
                    .forEach(application.beans().select(Payments.class).get()::fire);
            return channels * EVENTS;
        });
        node.startHeartbeats();
        eventually(() -> hangingCalls() >= 2 * channels);
    }

    int hangingCalls() throws SQLException {
        return number("SELECT count(*) FROM pg_locks WHERE relation = 'effect'::regclass AND NOT granted");
    }

    void passTimeUntil(Callable<Boolean> condition) {
        eventually(() -> {
            passTime();
            return condition.call();
        });
    }

    /** Makes the running calls slow, and the last count of the pool obsolete. */
    void passTime() {
        node.advance(Duration.ofSeconds(30));
        node.awaitHeartbeats(10);
    }

    /** Waits until no further call begins, and asserts that so many of 20 connections serve transactions at once. */
    void assertLeavesFree(int connections) throws SQLException {
        passTimeUntil(() -> hangingCalls() > 20 - connections || (warnings.get() > 0 && hangingCalls() >= 10));
        for (int round = 0; round < 10; round++) {
            passTime();
        }
        assertThat(hangingCalls()).isLessThanOrEqualTo(20 - connections);
        request(connections);
    }

    private void request(int atOnce) throws SQLException {
        if (atOnce > 0) {
            try (Connection connection = pool.getConnection()) {
                connection.setAutoCommit(false);
                assertThat(Sql.verbatim(connection).strings("SELECT 1")).containsExactly("1");
                request(atOnce - 1);
                connection.commit();
            }
        }
    }

    void unlockAndAssertEachEffectOnce() throws SQLException {
        lock.setAutoCommit(true);
        eventually(() -> number("SELECT count(DISTINCT name) FROM effect") == 2 * fired);
        assertThat(number("SELECT count(*) FROM effect")).isEqualTo(2 * fired);
    }

    private int number(String query) throws SQLException {
        return Integer.parseInt(Sql.verbatim(lock).strings(query).get(0));
    }
}
