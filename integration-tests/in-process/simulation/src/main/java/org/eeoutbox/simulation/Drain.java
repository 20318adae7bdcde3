package org.eeoutbox.simulation;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.eeoutbox.simulation.oracle.Consumer;
import org.eeoutbox.simulation.oracle.Oracle;
import org.eeoutbox.simulation.oracle.Row;
import org.eeoutbox.simulation.oracle.Step;
import org.eeoutbox.simulation.oracle.Violation;

/**
 * Checks promise 5 once the faults have stopped. It acts as a patient operator, who republishes whatever is quarantined and
 * discards only what the settings can never let through.
 */
final class Drain {

    /** The only verdict by time. A run normally takes a second or two. */
    static final Duration DEADLINE = Duration.ofSeconds(Long.getLong("outbox.simulation.deadline", 300));

    /** So often in a row must the same rows return to quarantine, with no new effect. */
    private static final int FRUITLESS_ROUNDS = 3;

    private static final long PAUSE_NANOS = 5_000_000;

    /** A circuit breaker lets events wait for up to ten seconds in memory, for a probe or for further failures. */
    private static final Duration BREAKER_WAIT = Duration.ofSeconds(11);

    private static final long QUIET_NANOS = 400_000_000;

    private record Progress(Set<UUID> rows, int effects) {}

    private final World world;
    private final Cluster cluster;
    private final Broker broker;
    private final Operator operator;
    private final Set<UUID> republished = new HashSet<>();
    private final long deadline = System.nanoTime() + DEADLINE.toNanos();
    private long lastTick;
    private long quietSince = System.nanoTime();

    Drain(World world, Cluster cluster, Broker broker, Operator operator) {
        this.world = world;
        this.cluster = cluster;
        this.broker = broker;
        this.operator = operator;
    }

    Optional<Violation> run() {
        for (Consumer consumer : cluster.consumers()) {
            while (!cluster.awaitPause(consumer, false)) {
                if (deadline - System.nanoTime() < 0) {
                    return Optional.of(stuck(List.of(), "A node has not resumed " + consumer + ". "));
                }
            }
        }
        Progress last = new Progress(Set.of(), -1);
        int fruitless = 0;
        while (true) {
            Optional<List<Row>> resting = awaitRest();
            if (resting.isEmpty()) {
                return Optional.of(stuck(
                        world.tables().unpublished(),
                        "It has not drained within " + DEADLINE + ". Threads:" + cluster.stacks() + "\n"));
            }
            List<Row> rows = resting.get();
            if (rows.isEmpty()) {
                return Optional.empty();
            }
            List<Row> quarantined = rows.stream().filter(Row::isQuarantined).toList();
            Progress now = new Progress(
                    rows.stream().map(Row::id).collect(Collectors.toSet()),
                    world.tables().effects().size());
            fruitless = now.equals(last) && quarantined.stream().noneMatch(this::mayHaveTimedOut) ? fruitless + 1 : 0;
            last = now;
            if (fruitless == FRUITLESS_ROUNDS) {
                return Optional.of(stuck(quarantined, "Republishing does not help. "));
            }
            resolve(quarantined);
        }
    }

    /** Lets the nodes work without an operator until a condition holds, and returns whether it did within the limit. */
    boolean await(Duration limit, BooleanSupplier condition) {
        long end = System.nanoTime() + limit.toNanos();
        for (int polls = 0; !condition.getAsBoolean(); polls++) {
            if (end - System.nanoTime() < 0) {
                return false;
            }
            if (polls % 4 == 3) {
                world.tables().unpublished().forEach(this::shortenWait);
            }
            skipBreakersWait();
            cluster.poll();
            LockSupport.parkNanos(PAUSE_NANOS * Math.min(polls, 40));
        }
        return true;
    }

    private void resolve(List<Row> quarantined) {
        Oracle oracle = world.oracle();
        for (Row row : quarantined) {
            if (!republished.add(row.id()) && oracle.isHopeless(row, cluster.consumers())) {
                operator.discard(row);
            } else {
                operator.republish(row);
            }
        }
    }

    /** On a loaded machine a healthy call can exceed its timeout, again and again. */
    private boolean mayHaveTimedOut(Row row) {
        return world.settings().timeoutWithin(world.history().elapsed()).isPresent()
                && row.errorKind().contains("Timeout");
    }

    private Violation stuck(List<Row> rows, String reason) {
        return new Violation(
                5,
                rows.isEmpty() ? "" : rows.get(0).event().aggregate(),
                reason + (broker.isDrained() ? "" : "The broker awaits acks. ") + "Rows: " + rows);
    }

    /** Waits until only an operator can change something, and returns the rows that are left; empty after the deadline. */
    private Optional<List<Row>> awaitRest() {
        long restingAt = -1;
        int quiet = 0;
        while (deadline - System.nanoTime() > 0) {
            cluster.restartStoppedChannels();
            long tick = world.history().now();
            boolean idle = broker.isDrained() && !world.history().hasOpenCall() && !cluster.hasStragglers();
            List<Row> rows = world.tables().unpublished();
            rows.forEach(this::shortenWait);
            boolean resting = idle && rows.stream().allMatch(row -> awaitsOperator(row, rows));
            if (resting && restingAt == world.history().now()) {
                return Optional.of(rows);
            }
            restingAt = resting ? tick : -1;
            if (!rows.stream().allMatch(row -> awaitsOperator(row, rows))) {
                skipBreakersWait();
                cluster.poll();
            }
            // Polling costs more than anything else, most of all on a loaded machine.
            LockSupport.parkNanos(PAUSE_NANOS * (1 + quiet));
            quiet = world.history().now() == tick ? Math.min(2 * quiet + 1, 40) : 0;
        }
        return Optional.empty();
    }

    private void skipBreakersWait() {
        if (lastTick != world.history().now() || world.history().hasOpenCall()) {
            lastTick = world.history().now();
            quietSince = System.nanoTime();
        } else if (world.settings().isolation().breaker() && System.nanoTime() - quietSince > QUIET_NANOS) {
            world.conditions().skip(BREAKER_WAIT);
        }
    }

    private static boolean awaitsOperator(Row row, List<Row> rows) {
        return row.isQuarantined()
                || (row.state().equals("blocked")
                        && rows.stream()
                                .anyMatch(head -> head.isQuarantined()
                                        && !head.isRequest()
                                        && head.channel().equals(row.channel())
                                        && head.event()
                                                .aggregate()
                                                .equals(row.event().aggregate())));
    }

    /** Rows wait ten seconds or more for a node that has stopped, or for a deployment that knows their type. */
    private void shortenWait(Row row) {
        if (row.isQuarantined()) {
            return;
        }
        boolean unknown = row.errorKind().equals("unknown-type");
        if (unknown && cluster.consumers().stream().noneMatch(consumer -> consumer.takes(row.event()))) {
            operator.discard(row);
        } else if (unknown || (row.errorKind().equals("running") && !cluster.isDelivering(row.id()))) {
            Step hurry = world.history().step(Step.Kind.HURRY).of(row.event()).begin();
            world.tables().makeDue(row);
            hurry.end(Step.Result.OK);
        }
    }
}
