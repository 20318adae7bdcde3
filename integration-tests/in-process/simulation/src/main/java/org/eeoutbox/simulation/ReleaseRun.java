package org.eeoutbox.simulation;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.eeoutbox.simulation.oracle.Event;
import org.eeoutbox.simulation.oracle.ReleaseOracle;
import org.eeoutbox.simulation.oracle.Violation;
import org.jspecify.annotations.Nullable;

/** One seed of rolling releases, rollbacks and kills under load, without an operator. In every third seed with a local channel, the
 * mailer belongs to a second application, which comes and goes. Confined to one thread. */
final class ReleaseRun {

    private static final int RELEASES = 4;
    private static final long PAUSE_NANOS = 30_000_000;

    private final ReleaseShop shop;
    private final ReleaseOracle oracle = new ReleaseOracle();
    private final Dice plan;
    private final Dice load;
    private final Dice polls;
    private final Map<ReleaseNode, Set<ReleasedMethod>> started = new HashMap<>();
    private final List<ReleaseNode> running = new ArrayList<>();

    /** The killed nodes that still count as running. */
    private final List<ReleaseNode> killed = new ArrayList<>();

    /** For each running method, how many events had been produced when its first node had started. */
    private final Map<ReleasedMethod, Integer> runsSince = new EnumMap<>(ReleasedMethod.class);

    private final List<Violation> violations = new ArrayList<>();

    private final boolean hasWorker;
    private final Dice workerPlan;
    private @Nullable ReleaseNode worker;

    ReleaseRun(long seed, Site site) {
        shop = new ReleaseShop(seed, site);
        hasWorker = shop.local && seed % 3 == 1;
        workerPlan = new Dice(seed, "worker");
        plan = new Dice(seed, "plan");
        load = new Dice(seed, "load");
        polls = new Dice(seed, "polls");
    }

    /** Returns the report of a broken promise, with at most {@code lines} lines of history. */
    Optional<String> run(int lines) {
        try {
            Set<ReleasedMethod> current = nextRelease(Set.of());
            for (int left = plan.between(2, 3); left > 0; left--) {
                start(current);
            }
            for (int left = RELEASES; left > 0 && violations.isEmpty(); left--) {
                startOrEndWorker();
                current = releaseOrRollBack(current);
            }
            drain();
        } finally {
            live().forEach(node -> node.stop(Duration.ZERO));
            worker = null;
            running.clear();
            await("the nodes' threads to end", () -> started.keySet().stream().noneMatch(ReleaseNode::hasThreads));
        }
        return violations.stream()
                .findFirst()
                .map(first -> first + "\n" + shop + "\n" + shop.history.shortened(first, shop.tables.effects(), lines));
    }

    /** Either adds methods or removes some. A release that does both may be a rename, for which nothing is promised. */
    private Set<ReleasedMethod> nextRelease(Set<ReleasedMethod> current) {
        while (true) {
            Set<ReleasedMethod> next = EnumSet.allOf(ReleasedMethod.class);
            next.removeIf(method -> method != ReleasedMethod.BILLING && plan.chance(0.5));
            next.removeIf(method -> hasWorker && method == ReleasedMethod.MAILER);
            if (next.containsAll(current) != current.containsAll(next)) {
                return next;
            }
        }
    }

    /** Returns the methods that all nodes have afterwards. */
    private Set<ReleasedMethod> releaseOrRollBack(Set<ReleasedMethod> current) {
        Set<ReleasedMethod> next = nextRelease(current);
        if (plan.chance(0.6)) {
            replace(running.size(), current, next);
            return next;
        }
        int nodes = plan.between(1, running.size() - 1);
        replace(nodes, current, next);
        shop.history.note("the release is rolled back");
        replace(nodes, next, current);
        return current;
    }

    private void replace(int nodes, Set<ReleasedMethod> from, Set<ReleasedMethod> to) {
        for (int left = nodes; left > 0 && violations.isEmpty(); left--) {
            ReleaseNode old = running.stream()
                    .filter(node -> methodsOf(node).equals(from))
                    .findFirst()
                    .orElseThrow();
            if (plan.chance(0.5)) {
                start(to);
                retire(old);
            } else {
                retire(old);
                start(to);
            }
            if (plan.chance(0.25)) {
                // Its methods must miss nothing, even if no other node has them.
                ReleaseNode victim = plan.among(running).orElseThrow();
                kill(victim);
                start(methodsOf(victim));
            }
        }
    }

    private void start(Set<ReleasedMethod> methods) {
        String name = "n" + (started.size() + 1);
        shop.history.note(name + " starts with " + methods);
        produceAndPoll();
        ReleaseNode node = shop.start(name, methods, /* worker= */ false);
        started.put(node, methods);
        running.add(node);
        shop.history.note(name + " has started");
        methods.forEach(method -> runsSince.putIfAbsent(method, shop.produced().size()));
        produceAndPoll();
        if (!shop.local) {
            shop.broker.rebalance(load);
        }
        produceAndPoll();
    }

    /** The worker's consumer must get every event from its first start on, also those of the time without it. */
    private void startOrEndWorker() {
        ReleaseNode present = worker;
        if (present != null) {
            worker = null;
            if (workerPlan.chance(0.5)) {
                stop(present);
            } else {
                kill(present);
                shop.tables.expireNode(present.id());
            }
        } else if (hasWorker) {
            String name = "w" + (started.size() + 1);
            Set<ReleasedMethod> methods = EnumSet.of(ReleasedMethod.MAILER);
            worker = shop.start(name, methods, /* worker= */ true);
            started.put(worker, methods);
            shop.history.note(name + " has started");
            runsSince.putIfAbsent(ReleasedMethod.MAILER, shop.produced().size());
        }
    }

    private Set<ReleasedMethod> methodsOf(ReleaseNode node) {
        return requireNonNull(started.get(node));
    }

    private List<ReleaseNode> live() {
        return Stream.concat(running.stream(), Stream.ofNullable(worker)).toList();
    }

    /** Stops or kills a node for good. The methods that end with it must get the events that have been acked until now. */
    private void retire(ReleaseNode node) {
        Set<ReleasedMethod> ending = EnumSet.copyOf(methodsOf(node));
        running.stream().filter(other -> !other.equals(node)).forEach(other -> ending.removeAll(methodsOf(other)));
        if (!ending.isEmpty()) {
            killed.forEach(each -> shop.tables.expireNode(each.id()));
            killed.clear();
        }
        ReleaseOracle due = new ReleaseOracle();
        for (ReleasedMethod method : ending) {
            List<Event> events = end(method, shop.acked());
            due.expect(method.consumer, events);
            oracle.expect(method.consumer, events);
        }
        if (plan.chance(0.3)) {
            await(
                    "the effects of " + ending,
                    () -> due.missed(shop.tables.effects()).isEmpty() || isDrained());
            kill(node);
        } else {
            stop(node);
        }
        violations.addAll(due.missed(shop.tables.effects()));
    }

    /** Ends a method's time of running, and returns the candidates of its type that were produced in that time. */
    private List<Event> end(ReleasedMethod method, List<Event> candidates) {
        return shop.produced().stream()
                .skip(requireNonNull(runsSince.remove(method)))
                .filter(event -> event.type().equals(method.type) && candidates.contains(event))
                .toList();
    }

    private void stop(ReleaseNode node) {
        shop.history.note(node.name + " stops");
        running.remove(node);
        var stopped = CompletableFuture.runAsync(() -> node.stop(Drain.DEADLINE), task -> new Thread(task).start());
        produceAndPoll();
        await(node.name + " to stop", stopped::isDone);
        stopped.join();
        shop.history.note(node.name + " has stopped");
    }

    private void kill(ReleaseNode node) {
        shop.produce(load);
        node.tick();
        LockSupport.parkNanos(Duration.ofMillis(load.between(0, 10)).toNanos());
        shop.history.note(node.name + " is killed");
        running.remove(node);
        killed.add(node);
        node.kill();
    }

    /** A last node has all methods, so that it can deliver the copies for killed nodes. */
    private void drain() {
        if (violations.isEmpty()) {
            start(EnumSet.allOf(ReleasedMethod.class));
            await("all events to be delivered", this::isDrained);
            for (ReleasedMethod method : ReleasedMethod.values()) {
                oracle.expect(method.consumer, end(method, shop.produced()));
            }
            violations.addAll(oracle.violations(shop.tables.effects()));
        }
    }

    /** Reads the tables twice, since H2 may miss a row that is moving between them. */
    private boolean isDrained() {
        return shop.broker.isDrained()
                && shop.tables.unpublished().isEmpty()
                && shop.tables.unpublished().isEmpty();
    }

    private void produceAndPoll() {
        if (!running.isEmpty()) {
            shop.produce(load);
            poll();
        }
    }

    /** Lets one node poll. Rows that wait for a node with their method are made due, since that takes ten seconds or more. */
    private void poll() {
        shop.tables.unpublished().stream()
                .filter(row -> row.errorKind().equals("unknown-type"))
                .forEach(shop.tables::makeDue);
        polls.among(live()).ifPresent(ReleaseNode::tick);
        LockSupport.parkNanos(PAUSE_NANOS);
    }

    private void await(String goal, BooleanSupplier condition) {
        long deadline = System.nanoTime() + Drain.DEADLINE.toNanos();
        while (!condition.getAsBoolean()) {
            if (deadline - System.nanoTime() < 0) {
                violations.add(
                        new Violation(5, "", "Waited in vain for " + goal + ". Rows: " + shop.tables.unpublished()));
                return;
            }
            poll();
        }
    }
}
