package org.eeoutbox.faults;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What a checker has found.
 *
 * @param events how many events were committed
 * @param duplicates deliveries of an event that had arrived before
 * @param stale those of them that came after a newer event of their stream
 * @param effects how many events a consumer has processed
 * @param findings what must not be
 * @param exercised how often consumers misbehaved in each way, and what their operator did; empty without them
 */
record Verdict(
        int events, int duplicates, int stale, int effects, List<Finding> findings, Map<String, Integer> exercised) {

    static final Verdict NOTHING = new Verdict(0, 0, 0, 0, List.of());

    /** What may be wrong. */
    enum Kind {
        /** It was committed and did not arrive, or nobody has seen to it that it may stay away. */
        LOST,
        /** It arrived and was not committed, or not so. */
        PHANTOM,
        /** It arrived before one that comes before it. */
        MISORDERED,
        /** It was given up, and nothing was wrong with it. */
        QUARANTINED_BY_OUTAGE,
        /** It arrived, and its consumer has not done what it should. */
        EFFECT_LOST,
        /** Its consumer has done it more than once. */
        EFFECT_REPEATED,
        /** Its consumer has done it in another order than the events came in. */
        EFFECT_MISORDERED,
        /** While it hung or failed, healthy aggregates or consumers did not take effect. */
        STALLED,
        /** A transaction has more events than it may, or the run has not exercised batches. */
        WRONG_BATCHES
    }

    /**
     * Something wrong.
     *
     * @param kind what kind of fault
     * @param what the event and the circumstances, for a person
     */
    record Finding(Kind kind, String what) {}

    Verdict {
        findings = List.copyOf(findings);
        exercised = Collections.unmodifiableMap(new LinkedHashMap<>(exercised));
    }

    Verdict(int events, int duplicates, int stale, int effects, List<Finding> findings) {
        this(events, duplicates, stale, effects, findings, Map.of());
    }

    boolean good() {
        return findings.isEmpty();
    }

    long count(Kind kind) {
        return findings.stream().filter(finding -> finding.kind() == kind).count();
    }

    Verdict plus(Verdict other) {
        List<Finding> all = new ArrayList<>(findings);
        all.addAll(other.findings);
        Map<String, Integer> sums = new LinkedHashMap<>(exercised);
        other.exercised.forEach((what, count) -> sums.merge(what, count, Integer::sum));
        return new Verdict(
                events + other.events,
                duplicates + other.duplicates,
                stale + other.stale,
                effects + other.effects,
                all,
                sums);
    }

    /** The counts in one line. */
    String counts() {
        return "events=" + events + " lost=" + count(Kind.LOST) + " phantom=" + count(Kind.PHANTOM) + " misordered="
                + count(Kind.MISORDERED) + " quarantined-by-outage=" + count(Kind.QUARANTINED_BY_OUTAGE)
                + " duplicates=" + duplicates + " stale-after-newer=" + stale + " effects=" + effects
                + " effects-lost=" + count(Kind.EFFECT_LOST) + " effects-repeated=" + count(Kind.EFFECT_REPEATED)
                + " effects-misordered=" + count(Kind.EFFECT_MISORDERED) + consumerCounts();
    }

    private String consumerCounts() {
        StringBuilder counts = new StringBuilder(exercised.isEmpty() ? "" : " stalled=" + count(Kind.STALLED));
        exercised.forEach(
                (what, count) -> counts.append(' ').append(what).append('=').append(count));
        return counts.toString();
    }
}
