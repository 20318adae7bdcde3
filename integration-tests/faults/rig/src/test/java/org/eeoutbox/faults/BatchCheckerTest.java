package org.eeoutbox.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.eeoutbox.faults.EffectTable.Effect;
import org.eeoutbox.faults.Verdict.Finding;
import org.junit.jupiter.api.Test;

/** A key's first letter is its account. */
class BatchCheckerTest {

    private static final Set<String> ORDERED = Set.of("a1", "a2", "a3", "a4", "b1", "b2");

    private final List<Effect> effects = new ArrayList<>();

    @Test
    void countsTheBatchesOfBilling() {
        transaction("billing", "a1", "b1", "a2");
        transaction("billing", "a3", "b2");
        transaction("billing", "a4");
        transaction("archive", "a5", "a6");

        assertThat(BatchChecker.check(effects, ORDERED, 3).counts())
                .endsWith(" wrong-batches=0 batches=2 batched-effects=5 batches-repeating-an-aggregate=1");
        assertThat(findings(3)).isEmpty();
    }

    @Test
    void rejectsARunInWhichNoBatchOfBillingHasTwoEventsOfOneAccount() {
        transaction("billing", "a1", "b1");
        transaction("billing", "a2", "a-unordered");
        transaction("archive", "a3", "a4");

        assertThat(findings(50)).containsExactly("no transaction of billing has several events of one account");
    }

    @Test
    void aBatchSizeOfOneNeedsNoBatches() {
        transaction("billing", "a1");

        assertThat(findings(1)).isEmpty();
    }

    @Test
    void rejectsABatchAboveTheSize() {
        transaction("billing", "a1", "a2", "a3");

        assertThat(findings(2)).containsExactly("a1 at billing: its transaction has 3 effects");
    }

    @Test
    void rejectsABatchOfAConsumerThatIsNotIdempotent() {
        transaction("billing", "a1", "a2");
        transaction("mirror", "a1", "a2");

        assertThat(findings(50)).containsExactly("a1 at mirror: its transaction has 2 effects");
    }

    private void transaction(String consumer, String... keys) {
        String id = "t" + effects.size();
        for (String key : keys) {
            effects.add(new Effect(effects.size(), consumer, key.substring(0, 1), key, Downstream.SUCCEED, id));
        }
    }

    private List<String> findings(int batchSize) {
        return BatchChecker.check(effects, ORDERED, batchSize).findings().stream()
                .map(Finding::what)
                .toList();
    }
}
