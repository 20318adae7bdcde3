package org.eeoutbox.bench.suite.isolation;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.eeoutbox.bench.contenders.Database;
import org.eeoutbox.bench.suite.isolation.PaymentService.Fault;
import org.jspecify.annotations.NullMarked;

/** Takes one channel of one application through the steps of {@link RetriesBenchmark}. */
@NullMarked
record RetryLoad(IsolationIncidents shop, Database database, PaymentService service, String channel) {

    private static final Duration ROUND = Duration.ofSeconds(8);

    /**
     * The lags of healthy events in milliseconds, and the failed retries a second.
     *
     * @param lag the median in the consumer that has no retries
     * @param ownLag the median in the consumer whose retries fail
     */
    record Round(double lag, double ownLag, double ownP99, double retries) {}

    /** Like a bad import: nothing succeeds in between, so the circuit breaker opens until the first healthy event. */
    void parkWithOpenBreaker(int events) throws SQLException, InterruptedException {
        service.set(Fault.FAILS_AT_ONCE_FOR_POISON);
        for (int i = 0; i < events; i++) {
            firePoison(i);
        }
        awaitParked(events, () -> {});
        service.set(Fault.FAILS_SOON_FOR_POISON);
    }

    /** Healthy events come in between, so that the circuit breaker sees poison events and no outage. */
    void park(int events) throws SQLException, InterruptedException {
        service.set(Fault.FAILS_AT_ONCE_FOR_POISON);
        for (int i = 0; i < events; i++) {
            firePoison(i);
            if (i % 10 == 0) {
                fireHealthy();
            }
        }
        awaitParked(events, this::fireHealthy);
        service.set(Fault.FAILS_SOON_FOR_POISON);
        // As after some hours of retries. The circuit breaker may have spared them their first attempts.
        database.execute("UPDATE outbox_waiting SET attempts = 20, error_kind = 'IOException' WHERE id IN"
                + " (SELECT id FROM outbox_waiting WHERE reason = 'retry' FOR UPDATE SKIP LOCKED)");
        makeRetriesDue();
    }

    /** Fires healthy events for a while, and waits for their effects. */
    Round round(int perSecond) throws SQLException, InterruptedException {
        int attempts = service.failures();
        long start = System.currentTimeMillis();
        if (new ScheduledClients(2, perSecond, ROUND, i -> fireHealthy()).join().failed() > 0) {
            throw new IllegalStateException("A request has failed.");
        }
        long end = System.currentTimeMillis();
        double retries = (service.failures() - attempts) * 1e3 / (end - start);
        double[] other = sortedLags(OrderLog.HEALTHY, start, end);
        double[] own = sortedLags(OrderLog.SICK, start, end);
        return new Round(other[other.length / 2], own[own.length / 2], own[own.length * 99 / 100], retries);
    }

    private double[] sortedLags(String consumer, long start, long end) throws SQLException, InterruptedException {
        IsolationIncidents.await(() -> lags(consumer, start, end).stream().allMatch(OrderLog.Lag::delivered));
        return lags(consumer, start, end).stream()
                .mapToLong(OrderLog.Lag::millis)
                .sorted()
                .asDoubleStream()
                .toArray();
    }

    /** Fixes the service, and returns the seconds until all parked events have taken effect. */
    double fix() throws SQLException, InterruptedException {
        long start = System.currentTimeMillis();
        service.set(Fault.NONE);
        // A call that was running at the fix still fails, and gets a new delay.
        IsolationIncidents.await(() -> {
            makeRetriesDue();
            return shop.count("SELECT COUNT(*) FROM outbox_waiting") == 0;
        });
        shop.drain();
        OrderLog log = shop.log();
        if (log.missing() + log.wrong() > 0) {
            throw new IllegalStateException(log.missing() + " effects are missing, and " + log.wrong() + " repeated.");
        }
        database.execute("TRUNCATE order_log");
        return (log.lastCommit() - start) / 1e3;
    }

    private void makeRetriesDue() throws SQLException {
        database.execute(
                "UPDATE outbox_waiting SET available_at = now() WHERE reason = 'retry' AND available_at > now()");
    }

    private List<OrderLog.Lag> lags(String consumer, long start, long end) throws SQLException {
        return shop.log().lags(consumer, start, end, System.currentTimeMillis());
    }

    private void fireHealthy() {
        shop.fire(channel + ".healthy." + UUID.randomUUID(), 1);
    }

    private void firePoison(int number) {
        shop.fire(channel + "." + PaymentService.POISON + "." + number, 1);
    }

    private void awaitParked(int events, Runnable meanwhile) throws SQLException, InterruptedException {
        if (!IsolationIncidents.await(() -> {
            meanwhile.run();
            return shop.count("SELECT COUNT(*) FROM outbox_waiting WHERE reason = 'retry'") >= events;
        })) {
            throw new IllegalStateException("The poison events of '" + channel + "' were not parked in time.");
        }
    }
}
