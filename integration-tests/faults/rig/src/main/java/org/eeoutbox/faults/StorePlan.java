package org.eeoutbox.faults;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.eeoutbox.faults.Fault.Kind;
import org.jspecify.annotations.NullMarked;

/**
 * The faults of one run with several stores. Consecutive seeds go through every kind of outage in every store.
 *
 * @param store the one that is unavailable for a while
 * @param during its time counts from the start of the outage
 * @param after its time counts from the end of the outage, so that it hits the store while that catches up
 */
@NullMarked
record StorePlan(long seed, String store, Outage outage, Fault during, Fault after) {

    /** How a store becomes unavailable. */
    enum Outage {
        STOPPED("its sessions are terminated, and PostgreSQL rejects new ones"),
        CUT("its connections are reset, and new ones too"),
        SILENT("its connections hang, and new ones too");

        final String text;

        Outage(String text) {
            this.text = text;
        }
    }

    private static final List<Kind> DURING = List.of(
            Kind.KILL_NODE, Kind.FREEZE_NODE, Kind.KILL_BROKER, Kind.TERMINATE_SESSIONS, Kind.TERMINATE_SESSIONS);
    private static final List<Kind> AFTER = List.of(
            Kind.KILL_NODE,
            Kind.FREEZE_NODE,
            Kind.FREEZE_NODE,
            Kind.KILL_BROKER,
            Kind.CRASH_DATABASE,
            Kind.CRASH_DATABASE,
            Kind.TERMINATE_SESSIONS,
            Kind.TERMINATE_SESSIONS);

    static StorePlan of(long seed, List<String> stores, int nodes) {
        SplittableRandom random = new SplittableRandom(seed);
        Outage[] outages = Outage.values();
        return new StorePlan(
                seed,
                stores.get(Math.floorMod(seed / outages.length, stores.size())),
                outages[Math.floorMod(seed, outages.length)],
                fault(random, DURING, nodes),
                fault(random, AFTER, nodes));
    }

    private static Fault fault(SplittableRandom random, List<Kind> kinds, int nodes) {
        Kind kind = kinds.get(random.nextInt(kinds.size()));
        return new Fault(
                Duration.ofMillis(random.nextLong(3_000)),
                kind,
                kind.ofNode ? 1 + random.nextInt(nodes) : 0,
                Duration.ofMillis(kind.isInstant() ? 0 : random.nextLong(500, 9_000)));
    }

    @Override
    public String toString() {
        return "seed " + seed + "\n  store " + store + ": " + outage.text + "\n  during the outage: " + during
                + "\n  after the outage:  " + after;
    }
}
