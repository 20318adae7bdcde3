package org.eeoutbox.simulation;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eeoutbox.simulation.Service.Outage;
import org.eeoutbox.simulation.Service.Symptom;
import org.eeoutbox.simulation.Settings.OnFailure;
import org.eeoutbox.simulation.oracle.Consumer;
import org.eeoutbox.simulation.oracle.Event;
import org.eeoutbox.simulation.oracle.Progress;
import org.eeoutbox.simulation.oracle.Row;
import org.eeoutbox.simulation.oracle.Violation;

/**
 * An outage of one consumer's service. It begins among a run's other faults, outlasts them, and ends only when the others have
 * shown the progress that the settings promise. So no verdict depends on how fast they are. Confined to the run's thread.
 */
final class Incident {

    /** Ends the incident early. */
    private static final class Broken extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final transient Violation violation;

        Broken(Violation violation) {
            this.violation = violation;
        }
    }

    /** More than a node has threads, so that hanging calls with their copies could take all of them. */
    private static final int DIVERTED_EVENTS = 14;

    private static final List<Symptom> SYMPTOMS = List.of(Symptom.values());

    private static final int DIRECT_EVENTS = 2;

    /** How long a consumer stays diverted at most, once its calls succeed. A node remembers its calls for longer. */
    private static final Duration LONGEST_DIVERSION = Duration.ofMinutes(5);

    /** So many aggregates may fail without opening a circuit breaker. */
    private static final int FEW = 5;

    private final World world;
    private final Settings settings;
    private final Cluster cluster;
    private final Producer producer;
    private final Supplier<Drain> drains;
    private final Progress progress;
    private final Dice dice;

    Incident(World world, Cluster cluster, Producer producer, Supplier<Drain> drains) {
        this.world = world;
        this.settings = world.settings();
        this.cluster = cluster;
        this.producer = producer;
        this.drains = drains;
        this.progress = new Progress(world.history());
        this.dice = new Dice(world.seed(), "incident");
    }

    /** Does nothing while the service is down already. */
    void begin() {
        if (world.service().outage() == null) {
            String tenant = settings.hasTenants() && dice.chance(0.7) ? Aggregate.FIRST_TENANT : "";
            // They take turns, so that the few seeds for outages have all of them.
            Symptom symptom = SYMPTOMS.get(Math.floorMod(world.seed(), SYMPTOMS.size()));
            world.service().goDown(new Outage(dice.among(consumers()).orElseThrow(), tenant, symptom));
        }
    }

    private List<Consumer> consumers() {
        return cluster.consumers().stream()
                .filter(consumer -> consumer != Consumer.REFUNDS)
                .toList();
    }

    /** For nodes that have just started: without any success in between, a few poison events must not open the breaker. */
    Optional<Violation> poisonFirst() {
        return checked(() -> awaitQuarantine(poison(dice.among(consumers()).orElseThrow(), FEW)));
    }

    /** For when the other faults have stopped. The service has recovered afterwards. */
    Optional<Violation> watchAndEnd() {
        begin();
        Outage outage = requireNonNull(world.service().outage());
        return checked(() -> {
            if (settings.hasAllSpareThreads()) {
                world.service().hangUntilRecovery();
            }
            if (diverts(outage.symptom())) {
                watchHealthyConsumer(outage.consumer());
            }
            List<Event> poisoned = List.of();
            if (settings.isolation().breaker()) {
                poisoned = poison(outage.consumer(), 2);
                outlastAttempts(outage);
            }
            world.conditions().clock().setCallsAreQuick(true);
            if (!outage.tenant().isEmpty() && (settings.local() || parks()) && settings.hasAllSpareThreads()) {
                watchOtherTenant(outage.consumer());
            }
            world.service().recover();
            if (parks()) {
                watchRecovery(outage.consumer());
            }
            awaitQuarantine(poisoned);
        });
    }

    private Optional<Violation> checked(Runnable steps) {
        try {
            steps.run();
            return Optional.empty();
        } catch (Broken broken) {
            return Optional.of(broken.violation);
        } finally {
            world.service().recover();
        }
    }

    private boolean parks() {
        return settings.onFailure() == OnFailure.PARK;
    }

    private boolean diverts(Symptom symptom) {
        return parks()
                && consumers().size() > 1
                && settings.hasSpareThreads()
                && symptom != Symptom.FAILS
                && (symptom != Symptom.SLOW || settings.isolation().parksSlow());
    }

    /** Each event has an aggregate of its own, since one whose call already hangs does hold back its aggregate. */
    private void watchHealthyConsumer(Consumer sick) {
        Consumer healthy =
                consumers().stream().filter(each -> each != sick).findFirst().orElseThrow();
        List<Event> events = new ArrayList<>();
        while (events.size() - progress.calledDirectly(sick, events) < DIVERTED_EVENTS) {
            Event event = producer.produceForNewAggregate(false, each -> {});
            events.add(event);
            await(
                    () -> progress.hasReached(healthy, event) || progress.wasCalledDirectly(sick, event),
                    () -> Progress.starved(healthy, event));
            // A node needs a while to notice the outage, and longer if slow calls have succeeded before.
            long direct = progress.calledDirectly(sick, events);
            linger(settings.slowAfter().plusMillis(200 * direct), () -> progress.hasPassed(sick, event));
            progress.notDiverted(sick, events).ifPresent(Incident::fail);
        }
    }

    /** Lets enough aggregates fail to open both nodes' breakers, and gives further events the time to use their attempts. */
    private void outlastAttempts(Outage outage) {
        boolean fails = settings.hasTimeout()
                || (outage.symptom() != Symptom.SLOW && !outage.symptom().hangs());
        if (fails) {
            for (int i = diverts(outage.symptom()) ? DIVERTED_EVENTS : 0; i < DIVERTED_EVENTS + 2; i++) {
                producer.produceForNewAggregate(false, each -> {});
            }
            linger(
                    Duration.ofSeconds(5),
                    () -> world.tables().unpublished().stream().anyMatch(Incident::waitsForBreaker));
            producer.produceForNewAggregate(false, each -> {});
            linger(Duration.ofSeconds(1), () -> false);
        }
    }

    /** The consumer works for a tenant that is new to the nodes, so it must get that tenant's events, and not only by parking. */
    private void watchOtherTenant(Consumer consumer) {
        // A loaded machine can have made an earlier call slow. The pauses add up to more than the diversion that
        // follows.
        watchDirectCalls(consumer, true, parked -> linger(Duration.ofMillis(100 * parked), () -> false));
    }

    /** Without an operator, the consumer must get its events directly again. */
    private void watchRecovery(Consumer consumer) {
        skipWhenIdle();
        endBreakersWait(world.tables().unpublished());
        watchDirectCalls(consumer, false, parked -> skipWhenIdle());
    }

    private void skipWhenIdle() {
        linger(Drain.DEADLINE, () -> !world.history().hasOpenCall());
        world.conditions().skip(LONGEST_DIVERSION);
    }

    private void endBreakersWait(List<Row> rows) {
        rows.stream().filter(Incident::waitsForBreaker).forEach(world.tables()::makeDue);
    }

    private static boolean waitsForBreaker(Row row) {
        return row.errorKind().equals("circuit-open");
    }

    private void watchDirectCalls(Consumer consumer, boolean ofOtherTenant, LongConsumer afterParked) {
        List<Event> events = new ArrayList<>();
        while (progress.calledDirectly(consumer, events) < DIRECT_EVENTS) {
            Event event = producer.produceForNewAggregate(ofOtherTenant, each -> {});
            events.add(event);
            for (Consumer each : consumers()) {
                await(() -> progress.hasReached(each, event), () -> Progress.starved(each, event));
            }
            progress.stillDiverted(consumer, events).ifPresent(Incident::fail);
            if (parks() && !progress.wasCalledDirectly(consumer, event)) {
                afterParked.accept(events.size() - progress.calledDirectly(consumer, events));
            }
        }
    }

    private List<Event> poison(Consumer consumer, int count) {
        return Stream.generate(() -> producer.produceForNewAggregate(
                        false, event -> world.calls().poison(consumer, event)))
                .limit(count)
                .toList();
    }

    /** A node without a success since the outage keeps its breaker open, and postpones a row for up to 30 s at each claim. */
    private void awaitQuarantine(List<Event> poisoned) {
        for (Event event : poisoned) {
            await(
                    () -> {
                        List<Row> rows = rowsOf(event);
                        endBreakersWait(rows);
                        return rows.stream().anyMatch(Row::isQuarantined);
                    },
                    () -> Progress.notQuarantined(event, rowsOf(event)));
        }
        poisoned.forEach(world.calls()::fix);
    }

    private List<Row> rowsOf(Event event) {
        return world.tables().unpublished().stream()
                .filter(row -> row.event().equals(event))
                .toList();
    }

    private void await(BooleanSupplier condition, Supplier<Violation> otherwise) {
        if (!drains.get().await(Drain.DEADLINE, condition)) {
            Violation violation = otherwise.get();
            fail(new Violation(
                    violation.promise(), violation.aggregate(), violation.text() + " Threads:" + cluster.stacks()));
        }
    }

    /** The limit only shapes the history. */
    private void linger(Duration limit, BooleanSupplier until) {
        drains.get().await(limit, until);
    }

    private static void fail(Violation violation) {
        throw new Broken(violation);
    }
}
