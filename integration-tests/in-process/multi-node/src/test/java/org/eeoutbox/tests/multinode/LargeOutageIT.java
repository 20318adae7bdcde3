package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.enterprise.context.ApplicationScoped;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.simulation.host.Application;
import org.eeoutbox.simulation.host.Link;
import org.eeoutbox.simulation.host.ProductionDatabase;
import org.eeoutbox.tests.multinode.Shop.Placed;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Billing's service is down while 50,000 aggregates get two events each. {@code -Doutage.aggregates} sets another number. The
 * figures are printed to the test's log.
 */
class LargeOutageIT {

    private static final int AGGREGATES = Integer.getInteger("outage.aggregates", 50_000);
    private static final int PER_TRANSACTION = 100;
    private static final Duration REST = Duration.ofSeconds(30);

    /** A probe every few seconds, and the node's reports of its consumers. */
    private static final double MAX_WRITES_PER_SECOND = 2;

    private static final AtomicInteger REFUSED_CALLS = new AtomicInteger();
    private static final Set<String> REFUSED_ORDERS = ConcurrentHashMap.newKeySet();
    private static volatile boolean down;

    private ProductionDatabase database;
    private Application application;
    private Node node;

    @ApplicationScoped
    static class Billing {
        @Incoming("orders")
        @Idempotent("billing")
        void placed(Placed event) {
            if (down) {
                REFUSED_CALLS.incrementAndGet();
                REFUSED_ORDERS.add(event.order());
                throw new IllegalStateException("The tax service is down.");
            }
            Shop.effect(event.order() + " " + event.quantity());
        }
    }

    @BeforeEach
    void deploy() throws SQLException {
        database = new ProductionDatabase(Postgres.builder().fsync(false).start());
        // PostgreSQL's own statistics arrive late, so they would include the writes from before a rest.
        database.execute(
                "CREATE SEQUENCE writes",
                "CREATE FUNCTION count_write() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER"
                        + " AS 'BEGIN PERFORM nextval(''writes''); RETURN NULL; END'");
        for (String table : database.strings(
                "SELECT relname FROM pg_class WHERE relkind IN ('r', 'p') AND NOT relispartition AND relname LIKE 'outbox%'")) {
            database.execute("CREATE TRIGGER counted AFTER INSERT OR UPDATE OR DELETE ON " + table
                    + " FOR EACH ROW EXECUTE FUNCTION count_write()");
        }
        Map<String, String> config = Map.of(
                "outbox.source",
                Node.SOURCE,
                "outbox.shards",
                Integer.toString(Node.SHARDS),
                "outbox.attempts.max",
                "2",
                "outbox.consumer.orders.concurrency",
                "2");
        application = new Application(
                database.nodes, config, List.of(Placed.class, Shop.Orders.class, Billing.class, Shop.Emitters.class));
        node = new Node(application, database.nodes.source(), /* subscribes= */ false, new Link());
        node.startHeartbeats();
    }

    @AfterEach
    void undeploy() {
        node.close();
        application.close();
        database.close();
    }

    @Test
    void theBacklogRestsWithoutWritesAndThenArrivesInOrder() throws SQLException {
        down = true;
        growBacklog(0, AGGREGATES / 10);
        assertThat(writesPerSecondAtRest()).isLessThan(MAX_WRITES_PER_SECOND);
        growBacklog(AGGREGATES / 10, AGGREGATES);
        assertThat(writesPerSecondAtRest()).isLessThan(MAX_WRITES_PER_SECOND);
        assertThat(REFUSED_CALLS)
                .as("a healthy service gets one call for each event")
                .hasValueLessThanOrEqualTo(2 * AGGREGATES);

        down = false;
        awaitWithoutQuarantine("drained", () -> isEmpty("outbox_event UNION ALL SELECT 1 FROM outbox_waiting"));

        assertThat(database.strings("""
                SELECT COUNT(*) || ' aggregates with ' || events FROM (
                  SELECT string_agg(split_part(name, ' ', 2), ',' ORDER BY id) AS events
                  FROM effect GROUP BY split_part(name, ' ', 1)) e
                GROUP BY events""")).containsExactly(AGGREGATES + " aggregates with 1,2");
    }

    private void growBacklog(int from, int to) {
        for (int first = from; first < to; first += PER_TRANSACTION) {
            List<Placed> events = IntStream.range(2 * first, 2 * Math.min(to, first + PER_TRANSACTION))
                    .mapToObj(i -> new Placed("order-" + i / 2, 1 + i % 2))
                    .toList();
            application.call(() -> {
                application.beans().select(Shop.Orders.class).get().fire(events);
                return true;
            });
        }
        awaitWithoutQuarantine("parked", () -> REFUSED_ORDERS.size() == to && isEmpty("outbox_event"));
    }

    private double writesPerSecondAtRest() throws SQLException {
        long start = System.nanoTime();
        long before = writes();
        assertThat(before).as("the counted writes of parking").isGreaterThan(REFUSED_ORDERS.size());
        awaitWithoutQuarantine("rested", () -> System.nanoTime() - start >= REST.toNanos());
        double rate = (writes() - before) / secondsSince(start);
        System.out.printf(
                "outage: %d aggregates, %d calls so far, %.2f rows written per second%n",
                REFUSED_ORDERS.size(), REFUSED_CALLS.get(), rate);
        return rate;
    }

    private void awaitWithoutQuarantine(String state, Callable<Boolean> condition) {
        long start = System.nanoTime();
        await(state)
                .atMost(Duration.ofMinutes(30))
                .pollInterval(Duration.ofSeconds(1))
                .failFast("An event was quarantined.", () -> !isEmpty("outbox_quarantine"))
                .until(condition);
        System.out.printf("outage: %s after %.0f s%n", state, secondsSince(start));
    }

    private boolean isEmpty(String rows) throws SQLException {
        return database.strings("SELECT 1 FROM " + rows + " LIMIT 1").isEmpty();
    }

    private long writes() throws SQLException {
        return Long.parseLong(database.strings("SELECT last_value FROM writes").get(0));
    }

    private static double secondsSince(long nanoTime) {
        return (System.nanoTime() - nanoTime) / 1e9;
    }
}
