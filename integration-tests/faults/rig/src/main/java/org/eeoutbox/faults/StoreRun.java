package org.eeoutbox.faults;

import java.io.PrintWriter;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.eeoutbox.faults.StoreChecker.Watch;
import org.eeoutbox.faults.StoreVerdict.Kind;
import org.jspecify.annotations.NullMarked;

/** One run: clients write to all stores while one has an outage; then everything has to drain, and is checked. */
@NullMarked
final class StoreRun {

    private static final Duration BEFORE_AND_AFTER = Duration.ofSeconds(3);

    /** Time for the unavailable store's calls to occupy whatever they can, before the others are watched. */
    private static final Duration SPREAD = Duration.ofSeconds(8);

    private static final Duration WATCHED = Duration.ofSeconds(5);

    /** Longer than a killed or frozen node keeps its local events. */
    private static final Duration TO_MOVE = Duration.ofSeconds(30);

    private static final Duration TO_DRAIN = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofSeconds(1);

    private final StoreCluster cluster;
    private final StorePlan plan;
    private final PrintWriter log;
    private final String name;

    StoreRun(StoreCluster cluster, StorePlan plan, PrintWriter log) {
        this.cluster = cluster;
        this.plan = plan;
        this.log = log;
        name = "s" + plan.seed() + "-";
    }

    StoreVerdict carryOut(int rate) throws SQLException, InterruptedException {
        log(plan.toString());
        StoreClients clients = new StoreClients(cluster.addresses(), cluster.tenants(), name, plan.seed(), rate);
        Watch watch;
        try {
            Thread.sleep(BEFORE_AND_AFTER.toMillis());
            watch = outage();
            cluster.inject(plan.after());
            log("the second fault is over");
            Thread.sleep(BEFORE_AND_AFTER.toMillis());
        } finally {
            clients.stop();
        }
        log("the clients have stopped");
        return drain(watch);
    }

    /** The outage ends only when the other stores have shown that they move, or have had their time. */
    private Watch outage() throws SQLException, InterruptedException {
        StoreDatabases databases = cluster.databases();
        databases.beginOutage(plan.store(), plan.outage());
        log("the outage begins");
        Instant spread = Instant.now().plus(SPREAD);
        cluster.inject(plan.during());
        log("the first fault is over");
        boolean caughtUp = awaitCatchUp();
        Instant from = Collections.max(List.of(spread, Instant.now()));
        Instant to = from.plus(WATCHED);
        Thread.sleep(Duration.between(Instant.now(), to).toMillis());
        do {
            Thread.sleep(POLL.toMillis());
        } while (waiting(from, to) > 0 && Instant.now().isBefore(to.plus(TO_MOVE)));
        Watch watch = new Watch(plan.store(), caughtUp ? from : Instant.EPOCH, to, Instant.now());
        databases.endOutage(plan.store());
        log("the outage ends; commits were watched from " + from + " to " + to);
        return watch;
    }

    /**
     * A slow restart leaves a backlog that is not the outage's. Waits while the other stores reduce it, and returns whether
     * it is gone.
     */
    private boolean awaitCatchUp() throws SQLException, InterruptedException {
        Instant to = Instant.now();
        Instant progress = to;
        long least = Long.MAX_VALUE;
        while (least > 0 && Instant.now().isBefore(progress.plus(TO_MOVE))) {
            Thread.sleep(POLL.toMillis());
            long left = waiting(Instant.EPOCH, to);
            if (left < least) {
                least = left;
                progress = Instant.now();
            }
        }
        return least == 0;
    }

    /** Counts what the other stores have committed in that time, and not yet published and consumed. */
    private long waiting(Instant from, Instant to) throws SQLException {
        List<String> others = cluster.tenants().stream()
                .filter(tenant -> !tenant.equals(plan.store()))
                .toList();
        List<StoreRows> rows = cluster.databases().read(name, others);
        return StoreChecker.check(rows, new Watch(plan.store(), from, to, Instant.now()))
                .count(Kind.STALLED);
    }

    /** Rows count as final only if the cluster is idle before and after they are read. */
    private StoreVerdict drain(Watch watch) throws SQLException, InterruptedException {
        Instant deadline = Instant.now().plus(TO_DRAIN);
        boolean wasDrained = false;
        while (true) {
            boolean idle = cluster.isIdle();
            StoreVerdict verdict = StoreChecker.check(cluster.databases().read(name, cluster.tenants()), watch);
            boolean drained = idle && verdict.count(Kind.LEFT_OVER) == 0;
            if (drained && wasDrained) {
                return verdict;
            }
            if (Instant.now().isAfter(deadline)) {
                if (verdict.good()) {
                    throw new IllegalStateException("Timed out waiting for the nodes' transactions and for Kafka's"
                            + " offsets after seed " + plan.seed());
                }
                return verdict;
            }
            wasDrained = drained;
            Thread.sleep(POLL.toMillis());
        }
    }

    private void log(String what) {
        log.println(Instant.now() + " " + what);
    }
}
