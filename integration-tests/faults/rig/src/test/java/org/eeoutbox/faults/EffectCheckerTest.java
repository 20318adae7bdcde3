package org.eeoutbox.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.eeoutbox.faults.EffectChecker.Due;
import org.eeoutbox.faults.EffectChecker.Evidence;
import org.eeoutbox.faults.EffectChecker.Resolution;
import org.eeoutbox.faults.EffectTable.Effect;
import org.eeoutbox.faults.Script.Subject;
import org.eeoutbox.faults.Verdict.Finding;
import org.eeoutbox.faults.Verdict.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A key's first letter is its account. */
class EffectCheckerTest {

    private final List<Due> due = new ArrayList<>();
    private final List<Effect> effects = new ArrayList<>();
    private final List<Resolution> resolutions = new ArrayList<>();
    private final Map<String, String> quarantined = new HashMap<>();
    private final Set<String> misbehaved = new HashSet<>();

    @Test
    void consumersAndAccountsMayOvertakeEachOther() {
        due("a1", "b1", "a2");
        effects("shipping", "a1", "a2", "b1");
        effects("billing", "b1", "a1", "a2");
        assertThat(kinds()).isEmpty();
    }

    @Test
    void anEffectAtOneConsumerDoesNotCountForTheOther() {
        due("a1", "a2");
        effects("billing", "a1", "a2");
        effects("shipping", "a2");
        assertThat(kinds()).containsExactly(Kind.EFFECT_LOST);
    }

    @Test
    void rejectsARepeatedEffect() {
        due("a1");
        effects("billing", "a1", "a1");
        effects("shipping", "a1");
        assertThat(kinds()).containsExactly(Kind.EFFECT_REPEATED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a2 a1 a3", "a1 a3 a2", "a2 a3 a1", "a3 a1 a2"})
    void rejectsASuccessorThatPassesItsPredecessor(String order) {
        due("a1", "a2", "a3");
        effects("billing", "a1", "a2", "a3");
        effects("shipping", order.split(" ", -1));
        assertThat(kinds()).containsExactly(Kind.EFFECT_MISORDERED);
    }

    @Test
    void anUnorderedEventMayComeAnyTimeAndHidesNoInversion() {
        due.add(new Due("billing", "a", "a1", true));
        due.add(new Due("billing", "a", "a2", false));
        due.add(new Due("billing", "a", "a3", true));
        effects("billing", "a1", "a3", "a2");
        assertThat(kinds()).isEmpty();
        effects.clear();
        effects("billing", "a2", "a3", "a1");
        assertThat(kinds()).containsExactly(Kind.EFFECT_MISORDERED);
    }

    @Test
    void rejectsAnEffectWithoutAnEvent() {
        effects("billing", "a1");
        assertThat(kinds()).containsExactly(Kind.PHANTOM);
    }

    @ParameterizedTest
    @ValueSource(strings = {"throw", "nack", "mark", "leave-open"})
    void rejectsTheEffectOfAFailedCall(String ending) {
        due("a1");
        effects("shipping", "a1");
        effects.add(new Effect(2, "billing", "a", "a1", ending, "t"));
        assertThat(kinds()).containsExactly(Kind.PHANTOM);
    }

    @Test
    void everyProbeMustTakeEffectAtEveryConsumerBeforeAnIncidentEnds() {
        due("a1", "p1", "q1");
        effects("billing", "p1", "q1");
        effects("shipping", "p1", "q1", "a1");
        effects("billing", "a1");
        resolutions.add(new Resolution(new Subject("billing", "a1"), List.of("p1", "q1"), 4));
        assertThat(kinds()).isEmpty();
        resolutions.add(new Resolution(new Subject("billing", "a1"), List.of("p1", "q1"), 3));
        assertThat(kinds()).containsExactly(Kind.STALLED);
    }

    @Test
    void onlyMisbehaviourMayQuarantineAnEvent() {
        quarantined.put("a1", "Connection refused");
        assertThat(kinds()).containsExactly(Kind.QUARANTINED_BY_OUTAGE);
        misbehaved.add("a1");
        assertThat(kinds()).isEmpty();
    }

    @Test
    void theConsumersCountsAreSummedAndAppendedToTheLine() {
        Verdict one = new Verdict(0, 0, 0, 0, List.of(new Finding(Kind.STALLED, "a1")), Map.of("hang", 2));
        assertThat(Verdict.NOTHING.plus(one).plus(one).counts())
                .isEqualTo(Verdict.NOTHING.counts() + " stalled=2 hang=4");
    }

    private void due(String... keys) {
        for (String key : keys) {
            Consumers.OF_LEDGER.forEach(consumer -> due.add(new Due(consumer, key.substring(0, 1), key, true)));
        }
    }

    private void effects(String consumer, String... keys) {
        for (String key : keys) {
            effects.add(new Effect(effects.size() + 1L, consumer, key.substring(0, 1), key, Downstream.SUCCEED, key));
        }
    }

    private List<Kind> kinds() {
        return EffectChecker.check(new Evidence(due, effects, resolutions, quarantined, misbehaved)).stream()
                .map(Finding::kind)
                .toList();
    }
}
