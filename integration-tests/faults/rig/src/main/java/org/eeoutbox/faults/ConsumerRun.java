package org.eeoutbox.faults;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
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

    /** A node's first requests can time out, or get a connection that the previous run has broken. */
    private static final int MOST_REQUESTS = 20;

    private final Cluster cluster;

    private final String name;
    private final Script script;
    private final Probes probes;
    private final OnCall onCall;
    private final EffectTable effects;
    private final long earlierAssignments;
    private Verdict ofOutage = Verdict.NOTHING;

    ConsumerRun(Cluster cluster, Plan plan, String name, OutboxOperations operations) {
        this.cluster = cluster;

        this.name = name;
        this.script = new Script(plan.seed(), name, cluster.consumers().quarantineFailures());
        this.probes = new Probes(name, cluster.addresses());
        this.onCall = new OnCall(cluster, name, script, probes, operations);
        this.effects = new EffectTable(cluster.dataSource());
        this.earlierAssignments = assignments();
    }

    /** How often outbox-kafka has logged that a node's consumers have joined their group or got further partitions. */
    private long assignments() {
        long count = 0;
        for (Node node : cluster.nodes()) {
            try (var lines = Files.lines(node.log(), ISO_8859_1)) {
                count += lines.filter(line -> line.contains("OUTBOX-520")).count();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return count;
    }

    /** Returns when the clients and the faults can begin. */
    void start() throws SQLException, InterruptedException {
        new Tables(cluster.dataSource()).open(probes.accounts());
        cluster.downstream().respondWith(script);
        if (cluster.consumers().parkEvents()) {
            beginEndlessCalls();
        }
        ServiceOutage.Kind outage = cluster.consumers().outage();
        if (outage != null) {
            ofOutage = new OutageWatch(cluster, name, probes, script.service()).carryOut(outage);
        }
        onCall.start();
    }

    /** Needs parking: without it, a hanging call holds back its partition's acks, which would hide a premature ack. */
    private void beginEndlessCalls() throws SQLException {
        List<String> accounts = probes.newAccounts(EndlessCalls.ACCOUNTS);
        new Tables(cluster.dataSource()).open(accounts);
        script.endless().begin(accounts);
        for (int request = 0; request < MOST_REQUESTS; request++) {
            if (!probes.fire(accounts).isEmpty()) {
                return;
            }
        }
        throw new IllegalStateException("No node has committed the events for " + accounts);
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
        List<Effect> rows = effects.read(name);
        rows.forEach(effect -> done.add(new Subject(effect.consumer(), effect.key())));
        // A redelivery that is still going on also looks stale.
        return withMirror(dueFromBroker(arrived)).stream().map(Due::subject).allMatch(done::contains)
                && staleWrites(arrived, rows).isEmpty();
    }

    private List<Due> withMirror(List<Due> due) {
        List<Due> all = new ArrayList<>(due);
        due.stream()
                .filter(each -> cluster.consumers().mirror() && each.consumer().equals(Consumers.BILLING))
                .forEach(each -> all.add(new Due(Consumers.MIRROR, each.account(), each.key(), each.ordered())));
        return all;
    }

    private List<Verdict.Finding> staleWrites(List<Delivery> arrived, List<Effect> rows) {
        return MirrorChecker.staleWrites(arrived, rows, cluster.nodes().size());
    }

    /** Returns the probes' transactions. */
    List<Write> stop() throws InterruptedException {
        onCall.stop();
        script.endless().end();
        return probes.writes();
    }

    Verdict check(History history) throws SQLException {
        List<Effect> all = effects.read(name);
        List<Effect> rows = MirrorChecker.withoutRepeats(all);
        List<Due> due =
                cluster.consumers().local() ? dueLocally(history) : withMirror(dueFromBroker(history.deliveries()));
        Map<String, Integer> exercised = new LinkedHashMap<>();
        for (Kind kind : Kind.values()) {
            if (kind != Kind.NONE) {
                exercised.put(kind.word(), script.count(kind));
            }
        }
        exercised.put("probed", onCall.resolutions().size());
        exercised.put("repaired", onCall.repaired());
        exercised.put("republished", onCall.republished());
        if (cluster.consumers().mirror()) {
            exercised.put("repeated-without-inbox", all.size() - rows.size());
            exercised.put("assignments", (int) (assignments() - earlierAssignments));
        }
        Evidence evidence =
                new Evidence(due, rows, onCall.resolutions(), onCall.quarantined(), script.misbehavedKeys());
        List<Verdict.Finding> findings = new ArrayList<>(EffectChecker.check(evidence));
        findings.addAll(staleWrites(history.deliveries(), all));
        Verdict verdict = new Verdict(0, 0, 0, rows.size(), findings, exercised)
                .plus(ofOutage)
                .plus(script.endless().verdict());
        Set<String> ordered = due.stream().filter(Due::ordered).map(Due::key).collect(Collectors.toSet());
        Integer batchSize = cluster.consumers().batchSize();
        return batchSize == null ? verdict : verdict.plus(BatchChecker.check(all, ordered, batchSize));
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
