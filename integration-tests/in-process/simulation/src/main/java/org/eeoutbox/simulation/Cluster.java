package org.eeoutbox.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.simulation.Settings.Topology;
import org.eeoutbox.simulation.oracle.Consumer;
import org.eeoutbox.simulation.oracle.Step;

/** Two nodes, their restarts and redeployments, and their outages. Confined to the run's thread. */
final class Cluster {

    private static final int SIZE = 2;
    private static final long POLL_NANOS = 15_000_000;

    private final World world;
    private final Broker broker;
    private final List<Set<Consumer>> consumers = new ArrayList<>();
    private final List<Node> running = new ArrayList<>();
    private final List<Node> stopped = new ArrayList<>();
    private final Map<Consumer, Step> deployed = new EnumMap<>(Consumer.class);
    private final List<Step> outages = new ArrayList<>();
    private int starts;
    private int polls;

    Cluster(World world, Broker broker) {
        this.world = world;
        this.broker = broker;
        Settings settings = world.settings();
        consumers.add(EnumSet.copyOf(settings.consumers()));
        consumers.add(
                settings.topology() == Topology.SHARED
                        ? EnumSet.of(Consumer.REFUNDS)
                        : EnumSet.copyOf(settings.consumers()));
    }

    void start() {
        for (int place = 0; place < SIZE; place++) {
            running.add(newNode(place));
            running.get(place).start(broker);
        }
        consumers.forEach(each -> each.forEach(this::recordDeployed));
    }

    private Node newNode(int place) {
        return new Node("n" + ++starts, world, consumers.get(place));
    }

    private void recordDeployed(Consumer consumer) {
        deployed.computeIfAbsent(
                consumer,
                key -> world.history().step(Step.Kind.DEPLOYED).consumer(key).begin());
    }

    /** The consumers that some node has. */
    Set<Consumer> consumers() {
        Set<Consumer> all = EnumSet.noneOf(Consumer.class);
        consumers.forEach(all::addAll);
        return all;
    }

    /** The channels that the relays serve. */
    List<String> channels() {
        Settings settings = world.settings();
        Stream<String> parked = consumers().stream()
                .filter(consumer -> settings.onFailure() == Settings.OnFailure.PARK)
                .map(consumer -> Settings.CHANNEL + '@' + Beans.nameOf(consumer));
        return Stream.concat(Stream.of(Settings.CHANNEL).filter(channel -> settings.local()), parked)
                .toList();
    }

    /** Lets one node poll, another one each time, and waits a moment. */
    void poll() {
        running.get(++polls % SIZE).poll();
        LockSupport.parkNanos(POLL_NANOS);
    }

    /** Returns whether all nodes with a consumer have come to see it as paused, or as not paused. The limit only shapes the history. */
    boolean awaitPause(Consumer consumer, boolean paused) {
        for (int left = 50; left > 0; left--) {
            if (running.stream().allMatch(node -> node.isPaused(consumer).orElse(paused) == paused)) {
                return true;
            }
            poll();
        }
        return false;
    }

    /** A node that crashes loses its database and the broker first. */
    void restart(Dice dice) {
        int place = dice.between(0, SIZE - 1);
        if (dice.chance(0.5)) {
            cut(running.get(place), world.history().step(Step.Kind.OUTAGE).note("(crash)"));
            broker.leave(running.get(place).name());
        }
        restart(place, Duration.ofMillis(dice.of(0, 100)));
    }

    private void restart(int place, Duration grace) {
        stop(running.get(place), grace, false);
        running.set(place, newNode(place));
        running.get(place).start(broker);
    }

    private void stop(Node node, Duration grace, boolean runIsOver) {
        stopped.add(node);
        node.stop(grace, runIsOver);
        broker.leave(node.name());
    }

    /** Restarts the nodes whose channel a nack has stopped. */
    void restartStoppedChannels() {
        for (int place = 0; place < SIZE && !world.settings().local(); place++) {
            if (!broker.hasMember(running.get(place).name())) {
                restart(place, Duration.ZERO);
            }
        }
    }

    /** Gives one more node the consumer of refunds, and returns whether there was one without it. */
    boolean addRefunds() {
        for (int place = 0; place < SIZE; place++) {
            if (consumers.get(place).add(Consumer.REFUNDS)) {
                world.history().note("refunds is added to the next node");
                restart(place, Duration.ZERO);
                if (place == SIZE - 1) {
                    recordDeployed(Consumer.REFUNDS);
                }
                return true;
            }
        }
        return false;
    }

    /** For when everything has drained, as the manual requires. */
    void renameBilling() {
        Step billing = deployed.remove(Consumer.BILLING);
        if (billing != null) {
            billing.end(Step.Result.OK);
            for (int place = 0; place < SIZE; place++) {
                consumers.get(place).remove(Consumer.BILLING);
                consumers.get(place).add(Consumer.INVOICING);
                restart(place, Duration.ZERO);
            }
            recordDeployed(Consumer.INVOICING);
        }
    }

    /** Cuts one node or both off the database. */
    void beginOutage(Dice dice) {
        beginOutage(dice.of(running, running.subList(0, 1), running.subList(1, SIZE)));
    }

    void beginOutageOfAll() {
        beginOutage(running);
    }

    private void beginOutage(List<Node> nodes) {
        for (Node node : nodes) {
            Step outage = world.history().step(Step.Kind.OUTAGE);
            outages.add(outage);
            cut(node, outage);
        }
    }

    private void cut(Node node, Step outage) {
        world.history().atomically(() -> {
            outage.on(node.name()).begin();
            node.link.setCut(true);
        });
    }

    void endOutages() {
        world.history().atomically(() -> {
            running.forEach(node -> node.link.setCut(false));
            outages.forEach(outage -> outage.end(Step.Result.OK));
        });
        outages.clear();
    }

    boolean isDelivering(UUID row) {
        return running.stream().anyMatch(node -> node.isDelivering(row));
    }

    /** Whether a stopped node can still do something. */
    boolean hasStragglers() {
        stopped.removeIf(node -> !node.hasThreads());
        return !stopped.isEmpty();
    }

    String stacks() {
        return Stream.concat(running.stream(), stopped.stream())
                .map(Node::stacks)
                .collect(Collectors.joining());
    }

    void stop() {
        running.forEach(node -> stop(node, Duration.ZERO, true));
        running.clear();
    }
}
