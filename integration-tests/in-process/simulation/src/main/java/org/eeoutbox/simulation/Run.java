package org.eeoutbox.simulation;

import static org.eeoutbox.simulation.Calls.Scripted.FAILS;
import static org.eeoutbox.simulation.Calls.Scripted.WAITS;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.eeoutbox.simulation.Settings.OnFailure;
import org.eeoutbox.simulation.Settings.Topology;
import org.eeoutbox.simulation.oracle.Consumer;
import org.eeoutbox.simulation.oracle.Event;
import org.eeoutbox.simulation.oracle.Oracle;
import org.eeoutbox.simulation.oracle.Outcome;
import org.eeoutbox.simulation.oracle.Row;
import org.eeoutbox.simulation.oracle.Violation;

/** One seed: random actions while consumers misbehave, then a drain, and then the oracle's verdict. */
final class Run {

    private interface Action {
        void perform(Dice dice);
    }

    /** An event waits about a second for its aggregate's parked events. */
    private static final long HOLD_NANOS = 2_000_000_000L;

    /** A node whose last call was slow goes on diverting the consumer for ten minutes, unless a call succeeds there. */
    private static final Duration MEMORY = Duration.ofMinutes(11);

    private final World world;
    private final Broker broker;
    private final Cluster cluster;
    private final Producer producer;
    private final Operator operator;
    private final Incident incident;
    private final Dice plan;
    private final List<Action> actions = new ArrayList<>();
    private final List<Violation> undrained = new ArrayList<>();

    Run(long seed, Site site) {
        world = World.of(seed, site);
        plan = new Dice(seed, "plan");
        broker = new Broker(
                world.history(),
                new Broker.Connector(
                        plan.chance(0.7) || world.settings().local(),
                        plan.chance(0.7),
                        world.settings().onFailure() == OnFailure.STOP));
        cluster = new Cluster(world, broker);
        producer = new Producer(world, broker);
        operator = new Operator(world);
        incident = new Incident(world, cluster, producer, this::newDrain);
    }

    /** Adds the outcomes that it reaches, and returns the report of a broken promise with at most so many lines of history. */
    Optional<String> run(int lines, Set<Outcome> reached) {
        chooseActions();
        try {
            cluster.start();
            Dice incidents = new Dice(world.seed(), "incidents");
            boolean hasIncident = Deployments.isForOutages(world.seed()) || incidents.chance(0.1);
            if (world.settings().isolation().breaker() && incidents.chance(0.4)) {
                world.calls().setHealthy(true);
                world.conditions().clock().setCallsAreQuick(true);
                incident.poisonFirst().ifPresent(undrained::add);
                resumeFaults();
            }
            if (world.settings().onFailure() == OnFailure.PARK && plan.chance(0.25)) {
                longHold();
            }
            if (world.settings().givesUpMessages() && !cluster.consumers().contains(Consumer.BILLING)) {
                hiddenOutage();
            }
            act(hasIncident ? incidents.between(1, 10) : 0);
            if (hasIncident && undrained.isEmpty()) {
                stopFaults();
                incident.watchAndEnd().ifPresent(undrained::add);
            }
            probe();
        } finally {
            world.service().recover();
            cluster.stop();
            awaitStragglers();
        }
        Oracle oracle = world.oracle();
        List<Row> rows = Stream.concat(world.tables().unpublished().stream(), world.tables().published().stream())
                .toList();
        reached.addAll(oracle.outcomes());
        return Stream.concat(oracle.violations(rows).stream(), undrained.stream())
                .findFirst()
                .map(violation -> violation + "\n" + world.settings() + "\n" + oracle.shortened(violation, lines));
    }

    /** Each seed leaves out about half of the kinds, so that the others meet more often and no kind hides another. */
    private void chooseActions() {
        Settings settings = world.settings();
        always(14, producer::produce);
        always(3, this::await);
        always(2, this::useAttempts);
        sometimes(1, cluster::restart);
        sometimes(2, this::outage);
        always(settings.hasBatches() ? 3 : 0, producer::burst);
        always(settings.local() && settings.onFailure() == OnFailure.PARK ? 3 : 0, this::failBeforeSuccessor);
        always(settings.hasTenants() ? 1 : 0, this::unknownTenant);
        if (settings.topology() == Topology.ADDS) {
            always(1, dice -> cluster.addRefunds());
        } else if (settings.topology() == Topology.RENAMES) {
            always(1, dice -> rename());
        }
        if (!settings.local()) {
            always(1, producer::sendOneMissing);
            always(1, dice -> cluster.restartStoppedChannels());
            sometimes(3, producer::duplicate);
            sometimes(3, broker::rebalance);
            sometimes(1, dice -> broker.recreate());
        }
        if (!cluster.channels().isEmpty()) {
            chooseOperations();
        }
        always(
                new Dice(world.seed(), "pauses").chance(0.3) ? 3 : 0,
                dice -> dice.among(List.copyOf(cluster.consumers()))
                        .ifPresent(consumer -> operator.pauseOrResume(consumer, cluster)));
    }

    private void chooseOperations() {
        sometimes(2, onRow(operator::republish));
        sometimes(1, onRow(row -> world.calls().fix(row.event())));
        sometimes(2, onRow(operator::repair));
        sometimes(2, onRow(operator::release));
        sometimes(2, onRow(operator::skip));
        sometimes(2, onRow(operator::discard));
        sometimes(1, dice -> dice.among(cluster.channels()).ifPresent(operator::pauseOrResume));
        sometimes(
                1,
                dice -> dice.among(producer.aggregates())
                        .ifPresent(aggregate ->
                                operator.replay(dice.among(cluster.channels()).orElseThrow(), aggregate)));
        sometimes(
                1,
                dice -> dice.among(producer.aggregates())
                        .filter(aggregate -> dice.chance(0.5))
                        .ifPresent(aggregate -> {
                            producer.retire(aggregate);
                            operator.erase(aggregate);
                        }));
        always(2, dice -> operator.reprocess(dice, cluster.consumers()));
    }

    private void always(int weight, Action action) {
        for (int i = 0; i < weight; i++) {
            actions.add(action);
        }
    }

    private void sometimes(int weight, Action action) {
        always(plan.chance(0.45) ? weight : 0, action);
    }

    private Action onRow(java.util.function.Consumer<Row> action) {
        return dice -> operator.choose(dice).ifPresent(action);
    }

    /** A consumer's service is down during the last so many actions. */
    private void act(int duringIncident) {
        double pace = plan.of(0.2, 0.6, 1.0);
        for (int step = plan.between(10, 30); step > 0 && undrained.isEmpty(); step--) {
            Dice dice = new Dice(world.seed(), "step " + step);
            if (step == duringIncident) {
                incident.begin();
            }
            dice.among(actions).orElseThrow().perform(dice);
            if (dice.chance(pace)) {
                cluster.poll();
            }
        }
        await(plan);
    }

    private void await(Dice dice) {
        for (int polls = dice.between(2, 10); polls > 0; polls--) {
            cluster.poll();
        }
    }

    private void outage(Dice dice) {
        cluster.beginOutage(dice);
        producer.produce(dice);
        await(dice);
        cluster.endOutages();
    }

    /** An event fails as often as the highest limit allows, and asks for waits in between. */
    private void useAttempts(Dice dice) {
        producer.anyAggregate(dice)
                .ifPresent(aggregate ->
                        producer.produceFor(aggregate, dice.of(WAITS, FAILS), WAITS, FAILS, FAILS, FAILS, FAILS));
        await(dice);
    }

    /** No poll comes between the two events, so they share a claim. The first fails twice, since a batch hides one failure. */
    private void failBeforeSuccessor(Dice dice) {
        producer.anyAggregate(dice).ifPresent(aggregate -> {
            producer.produceFor(aggregate, FAILS, FAILS);
            producer.produceFor(aggregate);
        });
    }

    private void unknownTenant(Dice dice) {
        producer.anyAggregate(dice).ifPresent(aggregate -> {
            world.conditions()
                    .removeTenant(Aggregate.of(aggregate, world.settings()).tenant());
            producer.produceFor(aggregate);
            await(dice);
            world.conditions().restoreTenants();
        });
    }

    /** An event is parked, and the relays are too slow to deliver the copy while the next event waits for it. */
    private void longHold() {
        String aggregate = producer.anyAggregate(plan).orElseThrow();
        world.conditions().whileStalled(() -> {
            awaitDelivery(producer.produceFor(aggregate, FAILS));
            awaitDelivery(producer.produceFor(aggregate));
        });
    }

    /**
     * A consumer fails during an outage, and its exception does not name the cause. An inbox or an order check would meet the
     * outage first, so this needs an unordered event and a consumer without the inbox.
     */
    private void hiddenOutage() {
        cluster.beginOutageOfAll();
        awaitDelivery(producer.produceUnordered(FAILS));
        cluster.endOutages();
    }

    /** The limit only shapes the history. */
    private void awaitDelivery(Event event) {
        long deadline = System.nanoTime() + HOLD_NANOS;
        cluster.poll();
        cluster.poll();
        while (!world.history().isDelivered(event) && deadline - System.nanoTime() > 0) {
            LockSupport.parkNanos(20_000_000);
        }
    }

    private void rename() {
        if (cluster.consumers().contains(Consumer.BILLING) && drain()) {
            cluster.renameBilling();
            resumeFaults();
        }
    }

    private void stopFaults() {
        world.history().note("the faults stop");
        world.calls().setHealthy(true);
        operator.resumeAll();
    }

    private void resumeFaults() {
        world.conditions().clock().setCallsAreQuick(false);
        world.calls().setHealthy(false);
    }

    private Drain newDrain() {
        return new Drain(world, cluster, broker, operator);
    }

    private boolean drain() {
        world.service().recover();
        stopFaults();
        world.conditions().clock().setCallsAreQuick(true);
        producer.sendAllMissing();
        while (world.settings().topology() == Topology.ADDS && cluster.addRefunds()) {
            cluster.poll();
        }
        newDrain().run().ifPresent(undrained::add);
        return undrained.isEmpty();
    }

    /** Drains, and checks that the aggregates are back to direct delivery. */
    private void probe() {
        if (undrained.isEmpty() && drain()) {
            world.conditions().skip(MEMORY);
            List<Event> probes = producer.probe();
            if (drain()) {
                Oracle oracle = world.oracle();
                probes.forEach(probe -> oracle.undrained(probe).ifPresent(undrained::add));
            }
        }
    }

    private void awaitStragglers() {
        long deadline = System.nanoTime() + Drain.DEADLINE.toNanos();
        while (cluster.hasStragglers()) {
            if (deadline - System.nanoTime() < 0) {
                throw new IllegalStateException("A stopped node still has threads:" + cluster.stacks());
            }
            LockSupport.parkNanos(2_000_000);
        }
    }
}
