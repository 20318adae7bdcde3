package org.eeoutbox.faults;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.eeoutbox.faults.EffectTable.Effect;
import org.eeoutbox.faults.Verdict.Finding;
import org.eeoutbox.faults.Verdict.Kind;
import org.jspecify.annotations.NullMarked;

/**
 * Checks the rows of the consumer without the inbox. It may repeat events, and its first rows are checked like any consumer's.
 * But an account must end with its newest event, followed at most by the one call that each former owner was running.
 */
@NullMarked
final class MirrorChecker {

    private MirrorChecker() {}

    /** All consumers' rows, without the repeats that are allowed. */
    static List<Effect> withoutRepeats(List<Effect> rows) {
        Set<String> seen = new HashSet<>();
        return rows.stream()
                .filter(row -> !row.consumer().equals(Consumers.MIRROR) || seen.add(row.key()))
                .toList();
    }

    /** The accounts on which more calls than one per other node have followed the newest event's last. */
    static List<Finding> staleWrites(List<Delivery> deliveries, List<Effect> rows, int nodes) {
        Map<String, String> newest = new LinkedHashMap<>();
        Set<String> ordered = new HashSet<>();
        for (Delivery delivery : deliveries) {
            if (delivery.stream().channel().equals(Workload.LEDGER)
                    && delivery.sequence().isPresent()) {
                // If the topic itself ends with a duplicate, so may the consumer.
                boolean first = ordered.add(delivery.key());
                newest.compute(delivery.stream().aggregate(), (account, older) -> first ? delivery.key() : null);
            }
        }
        Map<String, Integer> later = new HashMap<>();
        for (Effect row : rows) {
            if (row.consumer().equals(Consumers.MIRROR) && ordered.contains(row.key())) {
                if (row.key().equals(newest.get(row.account()))) {
                    later.put(row.account(), 0);
                } else {
                    later.computeIfPresent(row.account(), (account, count) -> count + 1);
                }
            }
        }
        List<Finding> findings = new ArrayList<>();
        later.forEach((account, count) -> {
            if (count >= nodes) {
                findings.add(new Finding(
                        Kind.EFFECT_MISORDERED,
                        newest.get(account) + " at mirror: " + count + " older events of " + account
                                + " were written after it"));
            }
        });
        return findings;
    }
}
