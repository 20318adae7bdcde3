package org.eeoutbox.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.eeoutbox.faults.Verdict.Finding;
import org.eeoutbox.faults.Verdict.Kind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A good chain is accepted, and one that is spoilt in any way is not. */
class ChainTest {

    private final List<Delivery> arrived = new ArrayList<>();
    private final Map<String, Integer> effects = new HashMap<>();
    private final List<Delivery> told = new ArrayList<>();

    /** With duplicates on both ways, also late ones. */
    @BeforeEach
    void good() {
        for (String event : List.of("alice 1", "bob 1", "alice 2", "alice 1", "alice 3", "bob 1", "bob 2")) {
            arrived.add(delivery(Workload.LEDGER, event));
            effects.put(event, 1);
        }
        for (String event : List.of("bob 1", "alice 1", "alice 2", "alice 2", "bob 2", "alice 3", "alice 1")) {
            told.add(delivery(Workload.COPIES, event));
        }
    }

    private static Delivery delivery(String channel, String event) {
        Stream stream = new Stream(channel, event.substring(0, event.indexOf(' ')));
        return new Delivery(stream, event, "id", OptionalLong.empty(), "", "0@0");
    }

    private List<Kind> findings() {
        return Chain.check(arrived, effects, told).findings().stream()
                .map(Finding::kind)
                .toList();
    }

    @Test
    void acceptsOneEffectOfEachEventInOrder() {
        Verdict verdict = Chain.check(arrived, effects, told);
        assertThat(verdict.findings()).isEmpty();
        assertThat(verdict.effects()).isEqualTo(5);
    }

    @Test
    void rejectsAnEffectThatIsMissing() {
        effects.remove("alice 2");
        assertThat(findings()).containsExactly(Kind.EFFECT_LOST);
    }

    @Test
    void rejectsAnEffectThatHappenedTwice() {
        effects.put("alice 2", 2);
        assertThat(findings()).containsExactly(Kind.EFFECT_REPEATED);
    }

    @Test
    void rejectsAnEffectOfNothing() {
        effects.put("carol 1", 1);
        assertThat(findings()).containsExactly(Kind.PHANTOM);
    }

    @Test
    void rejectsEffectsInAnotherOrder() {
        told.add(0, delivery(Workload.COPIES, "bob 2"));
        assertThat(findings()).containsExactly(Kind.EFFECT_MISORDERED);
    }

    @Test
    void rejectsAnEffectThatNothingTellsOf() {
        told.removeIf(delivery -> delivery.key().equals("alice 3"));
        assertThat(findings()).containsExactly(Kind.LOST);
    }
}
