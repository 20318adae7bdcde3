package org.eeoutbox.bench.suite.isolation;

import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.eeoutbox.bench.contenders.Web;
import org.eeoutbox.bench.harness.Progress;
import org.eeoutbox.bench.suite.isolation.IsolationResult.Phase;
import org.eeoutbox.bench.suite.isolation.OrderLog.Step;
import org.eeoutbox.bench.suite.isolation.PaymentService.Fault;
import org.eeoutbox.bench.suite.isolation.ScheduledClients.Latencies;
import org.eeoutbox.jpa.jdbc.Sql;
import org.jspecify.annotations.NullMarked;

/** Takes one running application through the incidents of {@code bin/bench isolation}. An order's id starts with its channel. */
@NullMarked
final class IsolationIncidents {

    private static final int EVENTS_PER_SECOND = 2;
    private static final int CLIENTS = 4;
    private static final int REQUESTS_PER_SECOND = 50;
    private static final int POISON_EVENTS = 40;
    private static final int WARM_UP_EVENTS = 400;
    private static final Duration WARM_UP = Duration.ofSeconds(5);
    private static final Duration DRAIN_TIMEOUT = Duration.ofMinutes(3);
    private static final long POLL_MILLIS = 200;

    private static final String STEPS = """
            SELECT step, order_id, change, (1000 * EXTRACT(EPOCH FROM pg_xact_commit_timestamp(xmin)))::bigint
            FROM order_log ORDER BY id""";

    private static final String IN_USE = """
            SELECT COUNT(*) FROM pg_stat_activity WHERE datname = current_database()
            AND backend_type = 'client backend' AND state <> 'idle' AND pid <> pg_backend_pid()""";

    /** The events that need no operator to go on. */
    private static final String DUE = """
            SELECT (SELECT COUNT(*) FROM outbox_event) + COUNT(*) FROM outbox_waiting WHERE available_at IS NOT NULL""";

    private static final String QUARANTINED = "SELECT COUNT(*) FROM outbox_quarantine";

    private final URI application;
    private final Connection observer;
    private final PaymentService service;

    IsolationIncidents(URI application, Connection observer, PaymentService service) {
        this.application = application;
        this.observer = observer;
        this.service = service;
    }

    /** A cold control would make the incidents look better than they are. */
    void warmUp(List<String> channels) throws SQLException, InterruptedException {
        for (int i = 0; i < WARM_UP_EVENTS; i++) {
            fire(channels.get(i % channels.size()) + ".warm-up." + i, 1);
            Web.get(application.resolve("stock"));
        }
        drain();
        load(channels, "warm-up-load", WARM_UP, Fault.NONE);
        drain();
    }

    IsolationResult run(IsolationRow row, List<String> channels) throws SQLException, InterruptedException {
        Sql.verbatim(observer).update("TRUNCATE order_log");
        Phase control = load(channels, row.option() + "-control", row.controlDuration(), Fault.NONE);
        drain();
        if (row.fault() == Fault.FAILS_SLOWLY_FOR_POISON) {
            parkPoisonEvents(channels.get(0));
        }
        Phase incident = load(channels, row.option(), row.duration(), row.fault());
        // Many first events still wait for a retry, so these could overtake them.
        for (Step first : log().named(OrderLog.FIRED)) {
            fire(first.order(), 2);
        }
        drain();
        return new IsolationResult(row, control, incident, log(), count(QUARANTINED));
    }

    /** Fires events and makes requests under a fault, and then ends the fault. */
    private Phase load(List<String> channels, String name, Duration duration, Fault fault)
            throws SQLException, InterruptedException {
        // The fault outlasts the last event, so that this too can miss the limit.
        Duration whole = fault == Fault.NONE ? duration : duration.plusMillis(IsolationResult.LAG_LIMIT_MILLIS);
        service.set(fault);
        long start = System.currentTimeMillis();
        ScheduledClients writers = new ScheduledClients(
                channels.size(),
                EVENTS_PER_SECOND * channels.size(),
                duration,
                i -> fire(channels.get(i % channels.size()) + "." + name + "." + i, 1));
        ScheduledClients readers =
                new ScheduledClients(CLIENTS, REQUESTS_PER_SECOND, whole, i -> Web.get(application.resolve("stock")));
        int connections = 0;
        while (System.currentTimeMillis() - start < whole.toMillis()) {
            connections = Math.max(connections, count(IN_USE));
            Thread.sleep(POLL_MILLIS);
        }
        long end = System.currentTimeMillis();
        service.set(Fault.NONE);
        Latencies requests = readers.join();
        return new Phase(
                start, end, requests, requests.failed() + writers.join().failed(), connections);
    }

    private void parkPoisonEvents(String channel) throws SQLException, InterruptedException {
        service.set(Fault.DOWN);
        for (int i = 0; i < POISON_EVENTS; i++) {
            fire(channel + "." + PaymentService.POISON + "." + i, 1);
        }
        if (!await(() -> count("SELECT COUNT(*) FROM outbox_event WHERE channel NOT LIKE '%@%'") == 0)) {
            throw new IllegalStateException("The poison events were not parked within " + DRAIN_TIMEOUT);
        }
    }

    /** Waits until all events have taken effect, or wait for an operator. What is missing then shows in the result. */
    void drain() throws SQLException, InterruptedException {
        if (!await(() -> count(DUE) == 0 && (log().missing() == 0 || count(QUARANTINED) > 0))) {
            Progress.say("Events are still waiting after " + DRAIN_TIMEOUT.toMinutes() + " minutes; going on");
        }
    }

    interface Condition {
        boolean holds() throws SQLException;
    }

    static boolean await(Condition condition) throws SQLException, InterruptedException {
        long start = System.nanoTime();
        while (!condition.holds()) {
            if (System.nanoTime() - start > DRAIN_TIMEOUT.toNanos()) {
                return false;
            }
            Thread.sleep(POLL_MILLIS);
        }
        return true;
    }

    void fire(String order, int change) {
        String channel = order.substring(0, order.indexOf('.'));
        Web.get(application.resolve("change?channel=%s&order=%s&change=%d".formatted(channel, order, change)));
    }

    OrderLog log() throws SQLException {
        return new OrderLog(Sql.verbatim(observer)
                .list(row -> new Step(row.getString(1), row.getString(2), row.getInt(3), row.getLong(4)), STEPS));
    }

    int count(String query) throws SQLException {
        return Sql.verbatim(observer).list(row -> row.getInt(1), query).get(0);
    }
}
