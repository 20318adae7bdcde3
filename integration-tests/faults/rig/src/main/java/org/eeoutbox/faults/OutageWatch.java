package org.eeoutbox.faults;

import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.eeoutbox.faults.EffectTable.Effect;
import org.jspecify.annotations.NullMarked;

/**
 * Begins a run with an outage of shipping's service. Shipping's calls hang until billing has processed new events, so the
 * verdict does not depend on the machine's speed. The outage then lasts into the run's faults. One that refuses calls
 * ends as they begin. Used by one thread.
 */
@NullMarked
final class OutageWatch {

    /** How long billing may have no new effect. */
    private static final Duration STALL = Duration.ofSeconds(60);

    private static final Duration DURING_FAULTS = Duration.ofSeconds(6);

    /** Longer than an event's attempts, and than the 15 seconds for which an undecided circuit breaker delays the last one. */
    private static final Duration REFUSAL = Duration.ofSeconds(20);

    private static final long POLL_MILLIS = 200;
    private static final int PER_TRANSACTION = 8;

    private final Cluster cluster;
    private final String run;
    private final Probes probes;
    private final ServiceOutage service;
    private final OutageChecker checker;

    OutageWatch(Cluster cluster, String run, Probes probes, ServiceOutage service) {
        this.cluster = cluster;
        this.run = run;
        this.probes = probes;
        this.service = service;
        this.checker =
                new OutageChecker(cluster.nodes().size(), cluster.consumers().callsAtOnce());
    }

    Verdict carryOut(ServiceOutage.Kind kind) throws SQLException, InterruptedException {
        // Nodes that have just started are still sharing out their partitions, and their first calls are slow.
        Set<String> first = fire(2 * PER_TRANSACTION);
        await(effects -> Consumers.OF_LEDGER.stream()
                .allMatch(consumer -> OutageChecker.effectsOf(consumer, first, effects) == first.size()));
        if (kind == ServiceOutage.Kind.REFUSES) {
            return refuse();
        }
        if (kind == ServiceOutage.Kind.FAILS) {
            service.failFor(Duration.ofDays(1));
            Set<String> failing = fire(2 * PER_TRANSACTION);
            await(effects -> service.calls() >= failing.size()
                    && OutageChecker.effectsOf(Consumers.BILLING, failing, effects) == failing.size());
        }
        service.hang();
        try {
            Set<String> watched = fire(checker.eventsToWatch());
            List<Effect> seen = await(effects -> checker.hasProgressed(watched, effects) && service.calls() > 0);
            return checker.check(watched, seen, service.calls());
        } finally {
            service.failFor(DURING_FAULTS);
        }
    }

    private Verdict refuse() throws SQLException, InterruptedException {
        service.setRefusing(true);
        try {
            Set<String> watched = fire(checker.eventsToWatch());
            List<Effect> seen = await(effects ->
                    checker.hasProgressed(watched, effects) && service.refused().containsAll(watched));
            Thread.sleep(REFUSAL.toMillis());
            return checker.checkRefusal(watched, seen, service.refused());
        } finally {
            service.setRefusing(false);
        }
    }

    /** Commits at least so many events, each for a new account, unless the nodes stop answering. */
    private Set<String> fire(int count) throws SQLException, InterruptedException {
        Set<String> keys = new HashSet<>();
        long movedAt = System.nanoTime();
        while (keys.size() < count && System.nanoTime() - movedAt < STALL.toNanos()) {
            List<String> accounts = probes.newAccounts(PER_TRANSACTION);
            new Tables(cluster.dataSource()).open(accounts);
            if (keys.addAll(probes.fire(accounts))) {
                movedAt = System.nanoTime();
            } else {
                Thread.sleep(POLL_MILLIS);
            }
        }
        return keys;
    }

    /** Returns the effects once they meet the condition, or have stopped coming. */
    private List<Effect> await(Predicate<List<Effect>> condition) throws SQLException, InterruptedException {
        EffectTable table = new EffectTable(cluster.dataSource());
        List<Effect> effects = table.read(run);
        long movedAt = System.nanoTime();
        while (!condition.test(effects) && System.nanoTime() - movedAt < STALL.toNanos()) {
            Thread.sleep(POLL_MILLIS);
            int before = effects.size();
            effects = table.read(run);
            movedAt = effects.size() > before ? System.nanoTime() : movedAt;
        }
        return effects;
    }
}
