package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.multinode.Deployed.eventually;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.simulation.host.Application;
import org.eeoutbox.simulation.host.Link;
import org.eeoutbox.simulation.host.ProductionDatabase;
import org.eeoutbox.tests.multinode.Shop.Placed;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * The third of an order's five events commits, rolls back or hangs in the middle of a batch. Each call writes one row before
 * that point and one after it.
 */
@NullMarked
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class BatchEndingsContract {

    static final String NEVER_SLOW = "1h";
    static final String SOON_SLOW = "2s";

    private static final AtomicReference<@Nullable Action> PENDING = new AtomicReference<>();

    interface Action {
        void run() throws Exception;
    }

    @ApplicationScoped
    static class Steps {
        @Resource
        TransactionSynchronizationRegistry registry;

        @Incoming("orders")
        @Idempotent("steps")
        void placed(Placed event) throws Exception {
            boolean inBatch = registry.getResource(Steps.class) != null;
            registry.putResource(Steps.class, event);
            write(event.quantity() + " before");
            Action action = inBatch && event.quantity() == 3 ? PENDING.getAndSet(null) : null;
            if (action != null) {
                action.run();
            }
            write(event.quantity() + " after");
        }
    }

    ProductionDatabase database;
    private Application application;
    private final List<Node> nodes = new ArrayList<>();

    abstract DatabaseServer startServer();

    @BeforeAll
    void install() throws SQLException {
        database = new ProductionDatabase(startServer());
    }

    @AfterEach
    void undeploy() throws SQLException {
        stopNodes();
        application.close();
        database.execute("DELETE FROM outbox_event", "DELETE FROM outbox_waiting");
    }

    @AfterAll
    void stopServer() {
        database.close();
    }

    @Test
    void theEventsBehindACallThatCommitsAreStillDelivered() throws SQLException {
        runInABatch(NEVER_SLOW, () -> execute("COMMIT"));

        assertEveryEffectOnce();
    }

    @Test
    void aCallThatCommitsAndThenThrowsRepeatsNothing() throws SQLException {
        runInABatch(NEVER_SLOW, () -> {
            execute("COMMIT");
            write("3 uncommitted");
            throw new IllegalStateException("The call fails after its commit.");
        });

        assertThat(finalEffects())
                .isEqualTo(everyEffect().stream()
                        .filter(effect -> !effect.equals("3 after"))
                        .toList());
    }

    @Test
    void theEventsBeforeACallThatRollsBackAreDeliveredAgain() throws SQLException {
        runInABatch(NEVER_SLOW, () -> execute("ROLLBACK"));

        assertEveryEffectOnce();
    }

    @Test
    void aSlowCallThatHasCommittedKeepsItsLaterWrites() throws SQLException {
        runInABatch(SOON_SLOW, () -> {
            execute("COMMIT");
            isInterruptedBefore(new CountDownLatch(1));
        });

        assertEveryEffectOnce();
    }

    /** Returns when the action has begun. A slow first call turns a node's batches off, so a new node then gets a new order. */
    void runInABatch(String slowAfter, Action action) throws SQLException {
        Map<String, String> config = Map.of(
                "outbox.source",
                Node.SOURCE,
                "outbox.shards",
                Integer.toString(Node.SHARDS),
                "outbox.attempts.min-delay",
                "2ms",
                "outbox.consumer.orders.batch-size",
                "50",
                "outbox.consumer.orders.slow-after",
                slowAfter);
        application = new Application(database.nodes, config, List.of(Placed.class, Shop.Orders.class, Steps.class));
        PENDING.set(action);
        for (int attempt = 0; attempt < 5 && PENDING.get() != null; attempt++) {
            stopNodes();
            database.execute("DELETE FROM effect");
            placeOrder();
            Node node = new Node(application, database.nodes.source(), false, new Link());
            nodes.add(node);
            node.startHeartbeats();
            eventually(() -> PENDING.get() == null || isDrained());
        }
        assertThat(PENDING.get()).as("an action that has not run in a batch").isNull();
    }

    private void stopNodes() {
        nodes.forEach(Node::close);
        nodes.clear();
    }

    private void placeOrder() {
        String order = UUID.randomUUID().toString();
        List<Placed> events =
                IntStream.rangeClosed(1, 5).mapToObj(n -> new Placed(order, n)).toList();
        application.call(() -> {
            application.beans().select(Shop.Orders.class).get().fire(events);
            return true;
        });
    }

    private boolean isDrained() throws SQLException {
        return database.strings("SELECT channel FROM outbox_event UNION ALL SELECT channel FROM outbox_waiting")
                .isEmpty();
    }

    void assertEveryEffectOnce() throws SQLException {
        assertThat(finalEffects()).isEqualTo(everyEffect());
    }

    private List<String> finalEffects() throws SQLException {
        eventually(this::isDrained);
        return effects();
    }

    List<String> effects() throws SQLException {
        return database.strings("SELECT name FROM effect ORDER BY id");
    }

    private static List<String> everyEffect() {
        return IntStream.rangeClosed(1, 5)
                .mapToObj(n -> List.of(n + " before", n + " after"))
                .flatMap(List::stream)
                .toList();
    }

    static boolean isInterruptedBefore(CountDownLatch release) {
        try {
            release.await();
            return false;
        } catch (InterruptedException e) {
            return true;
        }
    }

    static void write(String effect) throws SQLException, NamingException {
        execute("INSERT INTO effect (name) VALUES ('" + effect + "')");
    }

    /** Runs a statement in the transaction of the calling consumer. */
    static void execute(String statement) throws SQLException, NamingException {
        try (Connection connection =
                InitialContext.<DataSource>doLookup("java:app/jdbc/shop").getConnection()) {
            Sql.verbatim(connection).execute(statement);
        }
    }
}
