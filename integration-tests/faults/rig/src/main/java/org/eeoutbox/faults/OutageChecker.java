package org.eeoutbox.faults;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.eeoutbox.faults.EffectTable.Effect;
import org.eeoutbox.faults.Verdict.Finding;
import org.jspecify.annotations.NullMarked;

/**
 * Judges billing's progress while shipping's service gives no answer. Only the events whose calls hang before a node has
 * noticed the outage may wait.
 *
 * @param concurrency the calls at once on each node
 */
@NullMarked
record OutageChecker(int nodes, int concurrency) {

    /** The default of {@code spare-threads}. */
    private static final int SPARE_THREADS = 8;

    /** A node's calls that were running at the onset, and one that probes for a recovery. */
    int mayWait() {
        return nodes * (concurrency + 1);
    }

    /** So many events cannot pass if each takes a thread with a hanging call, whichever consumer comes first. */
    int eventsToWatch() {
        return nodes * (concurrency + SPARE_THREADS + 2) + mayWait();
    }

    static int effectsOf(String consumer, Set<String> keys, List<Effect> effects) {
        return (int) effects.stream()
                .filter(effect -> effect.consumer().equals(consumer))
                .map(Effect::key)
                .filter(keys::contains)
                .distinct()
                .count();
    }

    boolean hasProgressed(Set<String> watched, List<Effect> effects) {
        return effectsOf(Consumers.BILLING, watched, effects) >= watched.size() - mayWait();
    }

    /** Checks an outage with the circuit breaker, which must also give each event its first call. */
    Verdict checkRefusal(Set<String> watched, List<Effect> effects, Set<String> refused) {
        List<Finding> uncalled = watched.stream()
                .filter(key -> !refused.contains(key))
                .sorted()
                .map(key -> new Finding(Verdict.Kind.STALLED, key + ": shipping was not called during the outage"))
                .toList();
        return check(watched, effects, refused.size())
                .plus(new Verdict(0, 0, 0, 0, uncalled, Map.of("refused-during-outage", refused.size())));
    }

    /**
     * Checks one outage.
     *
     * @param watched the keys of the events that were committed while calls hung, each for an account of its own
     * @param effects as they were before the hanging calls ended
     * @param calls how many of shipping's calls have met the outage
     */
    Verdict check(Set<String> watched, List<Effect> effects, int calls) {
        int billed = effectsOf(Consumers.BILLING, watched, effects);
        List<Finding> findings = new ArrayList<>();
        if (watched.size() < eventsToWatch() || calls == 0 || effectsOf(Consumers.SHIPPING, watched, effects) > 0) {
            findings.add(new Finding(
                    Verdict.Kind.STALLED,
                    "the outage has tested nothing: " + watched.size() + " of " + eventsToWatch()
                            + " events were committed, and shipping has made " + calls + " calls and processed "
                            + effectsOf(Consumers.SHIPPING, watched, effects) + " events"));
        } else if (!hasProgressed(watched, effects)) {
            findings.add(new Finding(
                    Verdict.Kind.STALLED,
                    "while shipping's service was down, billing has processed " + billed + " of " + watched.size()
                            + " new events, of which at most " + mayWait() + " may wait"));
        }
        return new Verdict(0, 0, 0, 0, findings, Map.of("billed-during-outage", billed));
    }
}
