package org.eeoutbox.faults;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.eeoutbox.OutboxException;
import org.eeoutbox.faults.EffectChecker.Resolution;
import org.eeoutbox.faults.EffectTable.Effect;
import org.eeoutbox.faults.Misbehaviour.Kind;
import org.eeoutbox.faults.Script.Incident;
import org.eeoutbox.faults.Tables.GivenUp;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Repair;
import org.jspecify.annotations.NullMarked;

/**
 * The consumers' operator. Resolves an incident only after events that were fired during it, for healthy aggregates,
 * have taken effect; then repairs or republishes what is in quarantine. Never discards or skips, so every event must
 * take effect in order. Read its results after {@link #stop}.
 */
@NullMarked
final class OnCall {

    /** How long probes may be outstanding without any new effect, once the faults and the clients have ended. */
    private static final Duration STALL = Duration.ofSeconds(90);

    private static final long POLL_MILLIS = 400;
    private static final Intent INTENT = Intent.because("the consumer's incident is resolved");

    private final Cluster cluster;
    private final String run;
    private final Script script;
    private final Probes probes;
    private final OutboxOperations operations;
    private final Thread thread = new Thread(this::work, "on-call");
    private final List<Resolution> resolutions = new ArrayList<>();
    private final Map<String, String> quarantined = new TreeMap<>();
    private List<Incident> probed = List.of();
    private List<String> probeKeys = List.of();
    private long movedAt;
    private int effectCount;
    private boolean stalled;
    private int repaired;
    private int republished;
    private volatile boolean finishing;
    private volatile boolean stopped;

    OnCall(Cluster cluster, String run, Script script, Probes probes, OutboxOperations operations) {
        this.cluster = cluster;
        this.run = run;
        this.script = script;
        this.probes = probes;
        this.operations = operations;
    }

    void start() {
        thread.setDaemon(true);
        thread.start();
    }

    /** The faults are over: incidents now last only as long as their probes take. */
    void finish() {
        finishing = true;
    }

    void stop() throws InterruptedException {
        stopped = true;
        thread.join();
        script.unresolved().forEach(Incident::resolve);
    }

    private void work() {
        while (!stopped) {
            try {
                Thread.sleep(POLL_MILLIS);
                if (probed.isEmpty()) {
                    probe();
                } else {
                    resolveIfProbesHavePassed();
                }
                for (GivenUp event : new Tables(cluster.dataSource()).givenUp(run)) {
                    if (cluster.consumers().serve(event.aggregate().channel())) {
                        handle(event);
                    }
                }
            } catch (SQLException | OutboxException e) {
                // The database is or was unavailable; the next poll tries again.
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private void probe() {
        List<Incident> due = script.unresolved().stream()
                .filter(incident -> finishing || System.nanoTime() - incident.due() > 0)
                .toList();
        if (stalled || !cluster.consumers().areIsolated()) {
            due.forEach(Incident::resolve);
        } else if (!due.isEmpty()) {
            probeKeys = probes.fire(probes.accounts());
            probed = probeKeys.isEmpty() ? List.of() : due;
            movedAt = System.nanoTime();
        }
    }

    private void resolveIfProbesHavePassed() throws SQLException {
        List<Effect> effects = new EffectTable(cluster.dataSource()).read(run);
        boolean passed = effects.stream()
                        .filter(effect -> Consumers.OF_LEDGER.contains(effect.consumer()))
                        .filter(effect -> probeKeys.contains(effect.key()))
                        .count()
                >= (long) probeKeys.size() * Consumers.OF_LEDGER.size();
        if (!finishing || effects.size() != effectCount) {
            effectCount = effects.size();
            movedAt = System.nanoTime();
        }
        stalled = !passed && System.nanoTime() - movedAt > STALL.toNanos();
        if (passed || stalled) {
            long last = effects.stream().mapToLong(Effect::position).max().orElse(0);
            for (Incident incident : probed) {
                resolutions.add(new Resolution(incident.subject(), probeKeys, last));
                incident.resolve();
            }
            probed = List.of();
        }
    }

    private void handle(GivenUp event) {
        quarantined.put(event.key(), event.reason());
        List<Incident> incidents = Consumers.OF_LEDGER.stream()
                .flatMap(consumer -> script.incidentOf(consumer, event.key()).stream())
                .toList();
        if (!incidents.stream().allMatch(Incident::isResolved)) {
            return;
        }
        if (incidents.stream().anyMatch(incident -> incident.kind() == Kind.POISON)) {
            operations.repair(event.id(), Repair.payload(Operators.repaired(event)), INTENT);
            repaired++;
        }
        operations.republish(event.id(), INTENT);
        republished++;
    }

    List<Resolution> resolutions() {
        return resolutions;
    }

    Map<String, String> quarantined() {
        return quarantined;
    }

    int repaired() {
        return repaired;
    }

    int republished() {
        return republished;
    }
}
