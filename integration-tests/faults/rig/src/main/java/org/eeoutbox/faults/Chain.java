package org.eeoutbox.faults;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.eeoutbox.faults.Verdict.Finding;
import org.eeoutbox.faults.Verdict.Kind;

/**
 * Compares what a consumer has done with what had arrived for it: one effect of each event, those of an aggregate in the
 * order in which its events arrived first. The order of the effects is told by the events that the consumer has fired
 * with them.
 */
final class Chain {

    private final List<Finding> findings = new ArrayList<>();

    private Chain() {}

    /**
     * Checks a chain.
     *
     * @param arrived what the consumer could read, that of each stream in the order of the topic
     * @param effects how many effects each event has, by its key
     * @param told what the consumer has told of them, likewise
     */
    static Verdict check(List<Delivery> arrived, Map<String, Integer> effects, List<Delivery> told) {
        return new Chain().compare(firsts(arrived), effects, firsts(told));
    }

    private Verdict compare(
            Map<String, Set<String>> arrived, Map<String, Integer> effects, Map<String, Set<String>> told) {
        Set<String> unexplained = new HashSet<>(effects.keySet());
        arrived.forEach((aggregate, keys) -> {
            keys.forEach(key -> mustHaveOneEffect(key, effects.getOrDefault(key, 0)));
            unexplained.removeAll(keys);
            mustBeTold(aggregate, keys, told.getOrDefault(aggregate, Set.of()));
        });
        unexplained.forEach(key -> found(Kind.PHANTOM, key + ": it has an effect but was never delivered"));
        return new Verdict(0, 0, 0, effects.size(), findings);
    }

    private void mustHaveOneEffect(String key, int effects) {
        if (effects == 0) {
            found(Kind.EFFECT_LOST, key + ": it was delivered but has no effect");
        } else if (effects > 1) {
            found(Kind.EFFECT_REPEATED, key + ": it has " + effects + " effects");
        }
    }

    private void mustBeTold(String aggregate, Set<String> arrived, Set<String> told) {
        if (!told.containsAll(arrived)) {
            Set<String> missing = new LinkedHashSet<>(arrived);
            missing.removeAll(told);
            found(Kind.LOST, "copies of " + aggregate + ": no follow-up event for " + missing);
        } else if (!List.copyOf(told).equals(List.copyOf(arrived))) {
            found(
                    Kind.EFFECT_MISORDERED,
                    aggregate + ": effect order " + told + " differs from delivery order " + arrived);
        }
    }

    /** The keys of each aggregate, in the order in which they came first. */
    private static Map<String, Set<String>> firsts(List<Delivery> deliveries) {
        Map<String, Set<String>> firsts = new LinkedHashMap<>();
        deliveries.forEach(
                delivery -> firsts.computeIfAbsent(delivery.stream().aggregate(), aggregate -> new LinkedHashSet<>())
                        .add(delivery.key()));
        return firsts;
    }

    private void found(Kind kind, String what) {
        findings.add(new Finding(kind, what));
    }
}
