package org.eeoutbox.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.eeoutbox.faults.EffectTable.Effect;
import org.junit.jupiter.api.Test;

class OutageCheckerTest {

    private static final int NODES = 2;
    private static final int CONCURRENCY = 8;

    private final OutageChecker checker = new OutageChecker(NODES, CONCURRENCY);
    private final Set<String> watched = keys("watched", checker.eventsToWatch());
    private final int needed = watched.size() - NODES * (CONCURRENCY + 1);

    private static Set<String> keys(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(i -> prefix + i).collect(Collectors.toSet());
    }

    private static List<Effect> effects(String consumer, String prefix, int count) {
        return keys(prefix, count).stream()
                .map(key -> new Effect(1, consumer, key, key, Downstream.SUCCEED, key))
                .toList();
    }

    private static List<Effect> billed(int count) {
        return effects(Consumers.BILLING, "watched", count);
    }

    private static List<Effect> both(List<Effect> some, List<Effect> others) {
        return Stream.concat(some.stream(), others.stream()).toList();
    }

    private static void assertStalled(Verdict verdict, String text) {
        assertThat(verdict.good()).isFalse();
        assertThat(verdict.counts()).contains(" stalled=1 ");
        assertThat(verdict.findings().get(0).what()).contains(text);
    }

    @Test
    void anOpenCircuitBreakerMustGiveEachEventACall() {
        assertThat(checker.checkRefusal(watched, billed(needed), watched).findings())
                .isEmpty();
        assertStalled(
                checker.checkRefusal(watched, billed(needed), keys("watched", watched.size() - 1)), "was not called");
    }

    @Test
    void onlyTheEventsWhoseCallsHungFirstMayWait() {
        Verdict verdict = checker.check(watched, billed(needed), 1);

        assertThat(verdict.findings()).isEmpty();
        assertThat(verdict.counts()).endsWith("stalled=0 billed-during-outage=" + needed);
        assertStalled(checker.check(watched, billed(needed - 1), 1), "billing has processed " + (needed - 1) + " of ");
    }

    @Test
    void oneEventForEachThreadIsNoProgress() {
        int threads = NODES * (CONCURRENCY + 8);

        assertStalled(checker.check(watched, billed(threads), threads), "billing has processed");
    }

    @Test
    void repeatsOtherEventsAndOtherConsumersDoNotCount() {
        for (List<Effect> more : List.of(
                billed(5), effects(Consumers.BILLING, "earlier", 5), effects(Consumers.MIRROR, "watched", needed))) {
            assertStalled(checker.check(watched, both(billed(needed - 1), more), 1), "billing has processed");
        }
    }

    @Test
    void anOutageThatHasTestedNothingFailsTheRun() {
        List<Effect> all = billed(watched.size());

        assertStalled(checker.check(watched, all, 0), "tested nothing");
        assertStalled(checker.check(keys("watched", 3), all, 1), "tested nothing");
        assertStalled(
                checker.check(watched, both(all, effects(Consumers.SHIPPING, "watched", 1)), 1), "tested nothing");
    }
}
