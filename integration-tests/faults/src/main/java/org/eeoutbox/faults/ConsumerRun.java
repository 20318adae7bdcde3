package org.eeoutbox.faults;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.eeoutbox.faults.EffectChecker.Due;
import org.eeoutbox.faults.EffectChecker.Evidence;
import org.eeoutbox.faults.EffectTable.Effect;
import org.eeoutbox.faults.Misbehaviour.Kind;
import org.eeoutbox.faults.Script.Subject;
import org.eeoutbox.faults.Write.Event;
import org.eeoutbox.operations.OutboxOperations;
import org.jspecify.annotations.NullMarked;

/** The misbehaving consumers' part of one run. Used by one thread. */
@NullMarked
final class ConsumerRun {

    private final Cluster cluster;

    private final String name;
    private final Script script;
    private final Probes probes;
    private final OnCall onCall;
    private final EffectTable effects;

    ConsumerRun(Cluster cluster, Plan plan, String name, OutboxOperations operations) {
        this.cluster = cluster;

        this.name = name;
        this.script = new Script(plan.seed(), name, cluster.consumers().quarantineFailures());
        this.probes = new Probes(name, cluster.addresses());
        this.onCall = new OnCall(cluster, name, script, probes, operations);
        this.effects = new EffectTable(cluster.dataSource());
    }

    void start() throws SQLException {
        new Tables(cluster.dataSource()).open(probes.accounts());
        cluster.downstream().respondWith(script);
        onCall.start();
    }

    /** Safe to call from the saboteur's threads. */
    void kill(Runnable kill) throws InterruptedException {
        if (cluster.hasParkingOutages()) {
            ParkingOutages.killDuringOutage(cluster.dataSource(), script, kill);
        } else {
            kill.run();
        }
    }

    void finish() {
        onCall.finish();
    }

    /** Whether no incident is open, and all these messages from the broker have taken effect. */
    boolean hasConsumed(List<Delivery> arrived) throws SQLException {
        if (!script.unresolved().isEmpty()) {
            return false;
        }
        Set<Subject> done = new HashSet<>();
        effects.read(name).forEach(effect -> done.add(new Subject(effect.consumer(), effect.key())));
        return dueFromBroker(arrived).stream().map(Due::subject).allMatch(done::contains);
    }

    /** Returns the probes' transactions. */
    List<Write> stop() throws InterruptedException {
        onCall.stop();
        return probes.writes();
    }

    Verdict check(History history) throws SQLException {
        List<Effect> rows = effects.read(name);
        List<Due> due = cluster.consumers().local() ? dueLocally(history) : dueFromBroker(history.deliveries());
        Map<String, Integer> exercised = new LinkedHashMap<>();
        for (Kind kind : Kind.values()) {
            if (kind != Kind.NONE) {
                exercised.put(kind.word(), script.count(kind));
            }
        }
        exercised.put("probed", onCall.resolutions().size());
        exercised.put("repaired", onCall.repaired());
        exercised.put("republished", onCall.republished());
        Evidence evidence =
                new Evidence(due, rows, onCall.resolutions(), onCall.quarantined(), script.misbehavedKeys());
        return new Verdict(0, 0, 0, rows.size(), EffectChecker.check(evidence), exercised);
    }

    /** Every committed event, in commit order. */
    static List<Due> dueLocally(History history) {
        List<Due> due = new ArrayList<>();
        List<Event> committed = history.writes().stream()
                .flatMap(write -> write.events().stream())
                .filter(event -> history.stored().containsKey(event.key()))
                .sorted(Comparator.comparingLong(event -> history.stored().getOrDefault(event.key(), 0L)))
                .toList();
        for (Event event : committed) {
            boolean ofLedger = event.stream().channel().equals(Workload.LEDGER);
            for (String consumer : ofLedger ? Consumers.OF_LEDGER : List.of(Consumers.ARCHIVE)) {
                due.add(new Due(consumer, event.stream().aggregate(), event.key(), event.ordered()));
            }
        }
        return due;
    }

    /** The ledger's events in the order of their first delivery, which {@link Checker} compares with the commits. */
    static List<Due> dueFromBroker(List<Delivery> deliveries) {
        List<Due> due = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        for (Delivery delivery : deliveries) {
            if (delivery.stream().channel().equals(Workload.LEDGER) && seen.add(delivery.key())) {
                for (String consumer : Consumers.OF_LEDGER) {
                    due.add(new Due(
                            consumer,
                            delivery.stream().aggregate(),
                            delivery.key(),
                            delivery.sequence().isPresent()));
                }
            }
        }
        return due;
    }

    /** The calls, effects and incidents, for the history of a failed run. */
    List<String> describe() throws SQLException {
        List<String> lines = new ArrayList<>(script.log());
        effects.read(name).forEach(effect -> lines.add(effect.toString()));
        onCall.resolutions().forEach(resolution -> lines.add(resolution.toString()));
        return lines;
    }
}
