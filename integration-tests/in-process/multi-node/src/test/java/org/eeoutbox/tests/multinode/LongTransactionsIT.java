package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.multinode.BatchEndingsContract.execute;
import static org.eeoutbox.tests.multinode.BatchEndingsContract.write;
import static org.eeoutbox.tests.multinode.Deployed.eventually;

import com.arjuna.ats.arjuna.coordinator.TxControl;
import com.arjuna.ats.internal.jta.transaction.arjunacore.TransactionImple;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Status;
import jakarta.transaction.Transactional;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import javax.transaction.xa.XAException;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.simulation.host.Application;
import org.eeoutbox.simulation.host.Link;
import org.eeoutbox.simulation.host.ProductionDatabase;
import org.eeoutbox.tests.multinode.BatchEndingsContract.Action;
import org.eeoutbox.tests.multinode.Shop.Placed;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls that outlast a timeout of the server or the database, and a method that leaves its transaction to its caller. */
class LongTransactionsIT {

    /** Longer than any call takes on a slow machine, so that only the node's clock makes a call slow. */
    private static final Duration SLOW_AFTER = Duration.ofSeconds(40);

    private static volatile Action billing;
    private static ProductionDatabase database;

    private final int serversTimeout = TxControl.getDefaultTimeout();
    private final CompletableFuture<Node> started = new CompletableFuture<>();

    @ApplicationScoped
    static class Billing {
        @Incoming("orders")
        @Idempotent("billing")
        void placed(Placed event) throws Exception {
            write("billing 1");
            billing.run();
        }
    }

    @ApplicationScoped
    static class Mandatory {
        @Incoming("orders")
        @Idempotent("billing")
        @Transactional(Transactional.TxType.MANDATORY)
        void placed(Placed event) throws Exception {
            write("billing 1");
            billing.run();
        }
    }

    @ApplicationScoped
    static class FailedStage {
        @Incoming("orders")
        @Transactional(Transactional.TxType.MANDATORY)
        CompletionStage<Void> placed(Placed event) throws Exception {
            write("billing 1");
            return CompletableFuture.failedStage(new IOException("declined"));
        }
    }

    @BeforeAll
    static void start() throws SQLException {
        database = new ProductionDatabase(Postgres.builder().fsync(false).start());
    }

    @AfterEach
    void reset() throws SQLException {
        TxControl.setDefaultTimeout(serversTimeout);
        database.execute("TRUNCATE effect, outbox_event, outbox_waiting, outbox_quarantine, outbox_blocked");
    }

    @AfterAll
    static void stop() {
        database.close();
    }

    @Test
    void theTransactionLastsAsLongAsTheConsumersTimeout() throws Exception {
        billing =
                () -> assertThat(TransactionImple.getTransaction().getTimeout()).isGreaterThan(600);

        assertThat(deliver(Billing.class, "10min", 60)).isEmpty();
        assertThat(effects()).containsExactly("billing 1", "shipping 1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theServersTimeoutIsNamed(boolean writesAfterwards) throws Exception {
        billing = () -> {
            TransactionImple transaction = TransactionImple.getTransaction();
            eventually(() -> transaction.getStatus() == Status.STATUS_ROLLEDBACK);
            if (writesAfterwards) {
                write("late");
            }
        };

        assertThat(deliver(Billing.class, "off", 2))
                .containsPattern("The call took [0-9]+ s")
                .contains("the server's transaction timeout", "outbox.consumer.orders.timeout");
        assertThat(effects()).doesNotContain("billing 1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theDatabasesTimeoutIsNamed(boolean writesAfterwards) throws Exception {
        billing = () -> {
            execute("SET LOCAL application_name = 'idler'; SET LOCAL idle_in_transaction_session_timeout = 20");
            eventually(() -> database.strings("SELECT pid FROM pg_stat_activity WHERE application_name = 'idler'")
                    .isEmpty());
            started.join().advance(SLOW_AFTER);
            if (writesAfterwards) {
                write("late");
            }
        };

        try (ConsumerWarnings log = new ConsumerWarnings("org.eeoutbox")) {
            assertThat(deliver(Billing.class, "off", 60))
                    .containsPattern("The call took [0-9]+ s")
                    .contains("idle-transaction timeout");
            assertThat(log.lines()).anyMatch(line -> line.contains("OUTBOX-394"));
        }
        assertThat(effects()).containsExactly("shipping 1");
    }

    @Test
    void theNamedKeyLetsTheSameCallCommit() throws Exception {
        billing = () -> {
            long end = System.nanoTime() + Duration.ofSeconds(3).toNanos();
            TransactionImple transaction = TransactionImple.getTransaction();
            eventually(() -> transaction.getTimeout() > 2
                    ? System.nanoTime() - end > 0
                    : transaction.getStatus() == Status.STATUS_ROLLEDBACK);
        };
        assertThat(deliver(Billing.class, "off", 2)).contains("'outbox.consumer.orders.timeout'");
        reset();

        assertThat(deliver(Billing.class, "10min", 2)).isEmpty();
        assertThat(effects()).containsExactly("billing 1", "shipping 1");
    }

    /** A JPA provider marks the transaction for rollback when it throws. */
    @Test
    void aCaughtErrorInACallOfASecondBlamesNoTimeout() throws Exception {
        billing = () -> {
            started.join().advance(Duration.ofSeconds(1));
            TransactionImple.getTransaction().setRollbackOnly();
        };

        try (ConsumerWarnings log = new ConsumerWarnings("org.eeoutbox")) {
            assertThat(deliver(Billing.class, "10min", 60)).contains("rollback").doesNotContain("The call took");
            assertThat(log.lines()).noneMatch(line -> line.contains("OUTBOX-394"));
        }
    }

    /** Payara reports a lost connection as an XAException without a cause. */
    @Test
    void anySlowFailureGivesItsDurationAndLimitsAfterTheError() throws Exception {
        billing = () -> {
            started.join().advance(SLOW_AFTER);
            throw new XAException("This connection has been closed.");
        };

        assertThat(deliver(Billing.class, "10min", 60))
                .containsSubsequence(
                        "has been closed",
                        "The call took",
                        "'outbox.consumer.orders.timeout' (600 s)",
                        "idle-transaction timeout");
    }

    @Test
    void aMandatoryMethodGetsATransaction() throws Exception {
        billing = () -> {};

        assertThat(deliver(Mandatory.class, "off", 60)).isEmpty();
        assertThat(effects()).containsExactly("billing 1", "shipping 1");
    }

    @Test
    void aFailureOfItsOwnRollsThatBackAndBlamesNoTimeout() throws Exception {
        billing = () -> {
            started.join().advance(Duration.ofSeconds(1));
            throw new IOException("declined");
        };

        assertThat(deliver(Mandatory.class, "off", 60)).contains("declined").doesNotContain("timeout");
        assertThat(effects()).containsExactly("shipping 1");
    }

    @Test
    void aMandatoryMethodThatMarksItForRollbackFails() throws Exception {
        billing = () -> TransactionImple.getTransaction().setRollbackOnly();

        assertThat(deliver(Mandatory.class, "off", 60)).contains("rollback");
        assertThat(effects()).containsExactly("shipping 1");
    }

    @Test
    void aMandatoryMethodsFailedStageIsItsError() throws Exception {
        assertThat(deliver(FailedStage.class, "off", 60)).contains("declined");
        assertThat(effects()).containsExactly("shipping 1");
    }

    private static List<String> effects() throws SQLException {
        return database.strings("SELECT name FROM effect ORDER BY name");
    }

    /** Returns the error with which the event was quarantined, if any. */
    private String deliver(Class<?> consumer, String timeout, int serversSeconds) throws Exception {
        Map<String, String> config = Map.of(
                "outbox.source",
                Node.SOURCE,
                "outbox.shards",
                Integer.toString(Node.SHARDS),
                "outbox.consumer.timeout",
                timeout,
                "outbox.consumer.slow-after",
                SLOW_AFTER.toString(),
                "outbox.attempts.max",
                "1",
                // The breaker would hold the last attempt back for twice the duration of a slow failure.
                "outbox.consumer.circuit-breaker",
                "false");
        try (Application application = new Application(
                database.nodes, config, List.of(Placed.class, Shop.Orders.class, consumer, Shop.Shipping.class))) {
            application.call(() -> {
                application.beans().select(Shop.Orders.class).get().fire(List.of(new Placed("42", 1)));
                return true;
            });
            TxControl.setDefaultTimeout(serversSeconds);
            try (Node running = new Node(application, database.nodes.source(), false, new Link())) {
                started.complete(running);
                running.startHeartbeats();
                eventually(() -> database.strings("SELECT id FROM outbox_event UNION SELECT id FROM outbox_waiting")
                        .isEmpty());
            }
        }
        return String.join("", database.strings("SELECT error FROM outbox_quarantine"));
    }
}
