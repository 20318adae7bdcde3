package org.eeoutbox.faults;

import static java.util.stream.Collectors.groupingBy;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.eeoutbox.faults.EffectTable.Effect;
import org.eeoutbox.faults.Verdict.Finding;
import org.eeoutbox.faults.Verdict.Kind;
import org.jspecify.annotations.NullMarked;

/** Checks which effects have shared a transaction. A run with a batch size but without batches would prove nothing. */
@NullMarked
final class BatchChecker {

    private static final List<String> IDEMPOTENT = List.of(Consumers.BILLING, Consumers.ARCHIVE);

    private BatchChecker() {}

    /** The counts are those of billing, the {@code @Idempotent} consumer that misbehaves. */
    static Verdict check(List<Effect> effects, Set<String> orderedKeys, int batchSize) {
        List<List<Effect>> batches = effects.stream()
                .collect(groupingBy(effect -> List.of(effect.consumer(), effect.transaction())))
                .values()
                .stream()
                .filter(rows -> rows.size() > 1)
                .toList();
        List<Finding> findings = new ArrayList<>();
        for (List<Effect> batch : batches) {
            Effect first = batch.get(0);
            if (batch.size() > (IDEMPOTENT.contains(first.consumer()) ? batchSize : 1)) {
                findings.add(new Finding(
                        Kind.WRONG_BATCHES,
                        "%s at %s: its transaction has %d effects"
                                .formatted(first.key(), first.consumer(), batch.size())));
            }
        }
        List<List<Effect>> billed = batches.stream()
                .filter(batch -> batch.get(0).consumer().equals(Consumers.BILLING))
                .toList();
        int repeating = (int) billed.stream()
                .filter(batch -> repeatsAnAccount(batch, orderedKeys))
                .count();
        if (batchSize > 1 && repeating == 0) {
            findings.add(
                    new Finding(Kind.WRONG_BATCHES, "no transaction of billing has several events of one account"));
        }
        Map<String, Integer> counts = new LinkedHashMap<>();
        counts.put("wrong-batches", findings.size());
        counts.put("batches", billed.size());
        counts.put("batched-effects", billed.stream().mapToInt(List::size).sum());
        counts.put("batches-repeating-an-aggregate", repeating);
        return new Verdict(0, 0, 0, 0, findings, counts);
    }

    private static boolean repeatsAnAccount(List<Effect> batch, Set<String> orderedKeys) {
        List<String> accounts = batch.stream()
                .filter(effect -> orderedKeys.contains(effect.key()))
                .map(Effect::account)
                .toList();
        return Set.copyOf(accounts).size() < accounts.size();
    }
}
