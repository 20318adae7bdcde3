package org.eeoutbox.simulation;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.eeoutbox.simulation.oracle.History;
import org.eeoutbox.simulation.oracle.Step;

/** The faults that last for a while and affect all nodes. One thread changes them, and any may read them. */
final class Conditions {

    private final History history;
    private final Map<String, Step> unknownTenants = new ConcurrentHashMap<>();
    private final ConsumerClock clock = new ConsumerClock(System::nanoTime);
    private volatile boolean stalled;

    Conditions(History history) {
        this.history = history;
    }

    boolean exists(String tenant) {
        return !unknownTenants.containsKey(tenant);
    }

    void removeTenant(String tenant) {
        unknownTenants.put(
                tenant, history.step(Step.Kind.NO_TENANT).note(tenant).begin());
    }

    void restoreTenants() {
        history.atomically(() -> {
            unknownTenants.values().forEach(step -> step.end(Step.Result.OK));
            unknownTenants.clear();
        });
    }

    ConsumerClock clock() {
        return clock;
    }

    /** For when no call is running, which would seem to have taken that long. */
    void skip(Duration time) {
        history.step(Step.Kind.TIME_PASSES).note(time.toString()).begin();
        clock.skip(time);
    }

    /** Whether the relays leave parked copies alone, as they do when they are far behind. */
    boolean isStalled() {
        return stalled;
    }

    void whileStalled(Runnable actions) {
        Step stall = history.step(Step.Kind.STALL).begin();
        stalled = true;
        actions.run();
        stalled = false;
        stall.end(Step.Result.OK);
    }
}
