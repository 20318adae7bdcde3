package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.operations.OutboxOperations;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The status blames a backlog on what limits it. {@link StatusAdviceIT} follows the advice to add threads. */
@NullMarked
class BacklogAdviceIT extends Releases {

    private static final String ORDERS = "orders";
    private static final String BILLING = "orders@billing";
    private static final String MAX_RATE = "outbox.channel.orders.max-rate";

    private final Semaphore answers = new Semaphore(0);

    @Override
    DatabaseServer startServer() {
        return Postgres.builder().fsync(false).start();
    }

    @BeforeEach
    void configure() {
        settings.put("outbox.payload.keys", "k1:AAECAwQFBgcICQoLDA0ODw==");
        settings.put("outbox.consumer.orders.slow-after", "4min");
        settings.put("outbox.consumer.orders.timeout", "1d");
        answers.drainPermits();
    }

    @AfterEach
    void answerAllCalls() {
        Shop.billing = event -> {};
        answers.release(1_000);
    }

    /** The last two cases divert billing, whose calls then outlast {@code slow-after}, so its backlog is of parked events. */
    @ParameterizedTest
    @CsvSource({
        "LOCAL, false, 4min, orders",
        "LOCAL, true, 4min, orders",
        "CONNECTOR, false, 4min, orders@billing",
        "CONNECTOR, true, 4min, orders@billing",
        "LOCAL, true, 100ms, orders@billing",
        "CONNECTOR, true, 100ms, orders@billing"
    })
    void aConsumerThatIsTooSlowWithTheDefaultOfOneCallIsAdvisedItsConcurrency(
            Deployed.Source source, boolean besideShipping, String slowAfter, String name) throws SQLException {
        useBroker(source);
        settings.put("outbox.consumer.orders.slow-after", slowAfter);
        Shop.billing = event -> LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
        Release release = besideShipping
                ? deploy(Shop.Placed.class, Shop.Paid.class, Shop.Billing.class, Shop.Shipping.class)
                : deploy(Shop.Placed.class, Shop.Paid.class, Shop.Billing.class);
        release.node().startReports();

        // Slow calls get eight spare threads, which must not drain the backlog before the status has named it.
        int backlog = 600;
        if (source == Deployed.Source.LOCAL) {
            fireBacklog(release, backlog);
        } else {
            for (int i = 0; i < backlog; i++) {
                var _ = release.node().receive(BrokerIncidents.record(i));
            }
        }

        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() ->
                        assertThat(adviceFor(name)).containsIgnoringCase("raise outbox.consumer.orders.concurrency"));
    }

    /** Follows a consumer's reference to its channel, which has the backlog until the consumer's events are parked. */
    private String adviceFor(String name) {
        String reason = row(name).status().reason();
        return reason.startsWith("Its channel 'orders' is")
                ? row(ORDERS).status().reason()
                : reason;
    }

    @Test
    void aRateLimitIsNamed() throws SQLException {
        settings.put(MAX_RATE, "5");
        Release limited = startWithBacklog(300);

        awaitReason(ORDERS, "Raise " + MAX_RATE);

        stop(limited);
        settings.put(MAX_RATE, "10000");
        start();
        assertRecovers(300);
    }

    @Test
    void anExhaustedPoolIsNamed() throws SQLException {
        settings.put("outbox.consumer.orders.concurrency", "12");
        Shop.billing = event -> LockSupport.parkNanos(Duration.ofMillis(400).toNanos());
        List<Connection> leaked = new ArrayList<>();
        try {
            // The pool has 60.
            while (leaked.size() < 55) {
                leaked.add(database.nodes.source().getConnection());
            }
            startWithBacklog(400);
            awaitReason(ORDERS, "Enlarge the connection pool, or find what holds its connections");
        } finally {
            for (Connection each : leaked) {
                each.close();
            }
        }
        assertRecovers(400);
    }

    @Test
    void aCatchUpThatLeavesThreadsIdleNeedsOnlyTime() throws Exception {
        Release old = deploy(Shop.Placed.class, Shop.Shipping.class);
        old.fire(IntStream.range(0, 3).mapToObj(n -> new Shop.Placed("1", n)).toList());
        awaitDrained();
        stop(old);
        Release next = start();
        Deployed.eventually(
                () -> database.strings("SELECT consumer FROM outbox_consumer").contains("billing"));
        next.node().stopHeartbeats();
        paste(
                "outboxctl catch-up --channel orders --consumer billing --from '1h ago' --until now --reason OPS-17 --yes");
        database.execute("UPDATE outbox_waiting SET available_at = available_at - INTERVAL '5' MINUTE,"
                + " occurred_at = occurred_at - INTERVAL '5' MINUTE");

        awaitReason(BILLING, "catch-up");

        next.node().startHeartbeats();
        assertRecovers(3);
    }

    @Test
    void aProducersClockIsNoLag() throws SQLException {
        useBroker(Deployed.Source.CONNECTOR);
        Release release = deploy(Shop.Placed.class, Shop.Paid.class, Shop.Billing.class);
        release.node().receive(BrokerIncidents.record(1)).join();
        Shop.billing = event -> answers.acquireUninterruptibly();
        var ack = release.node().receive(BrokerIncidents.record(2));
        Deployed.eventually(answers::hasQueuedThreads);

        release.node().report();

        assertThat(row(BILLING).shownState()).isEqualTo("ok");
        answerAllCalls();
        ack.join();
        assertThat(effects("billing")).hasSize(2);
    }

    private Release start() {
        Release release = deploy(Shop.Placed.class, Shop.Paid.class, Shop.Billing.class);
        release.node().startReports();
        return release;
    }

    private Release startWithBacklog(int orders) throws SQLException {
        Release first = start();
        fireBacklog(first, orders);
        return first;
    }

    private void fireBacklog(Release release, int orders) throws SQLException {
        Deployed.eventually(
                () -> database.strings("SELECT channel FROM outbox_channel").contains(ORDERS));
        OutboxOperations operations = new OperationsDatabase(database.operator, database.schema).as("olga");
        operations.pause(ORDERS, Deployed.WHY);
        release.fire(IntStream.range(0, orders)
                .mapToObj(n -> new Shop.Placed("o" + n, n))
                .toList());
        database.execute("UPDATE outbox_event SET occurred_at = occurred_at - INTERVAL '5' MINUTE");
        operations.resume(ORDERS, Deployed.WHY);
    }

    private void awaitReason(String name, String advice) {
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() ->
                        assertThat(row(name).status().reason()).contains(advice).doesNotContain(".concurrency"));
    }

    private void assertRecovers(int effects) throws SQLException {
        assertThat(effects("billing")).hasSize(effects);
        assertThat(overview().rows()).allMatch(row -> row.shownState().equals("ok"));
    }
}
