package org.eeoutbox.bench.suite.isolation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.bench.suite.isolation.OrderLog.FIRED;
import static org.eeoutbox.bench.suite.isolation.OrderLog.HEALTHY;
import static org.eeoutbox.bench.suite.isolation.OrderLog.SICK;

import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.bench.suite.isolation.IsolationResult.Phase;
import org.eeoutbox.bench.suite.isolation.OrderLog.Step;
import org.eeoutbox.bench.suite.isolation.ScheduledClients.Latencies;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The onset is at 0, and the recovery 32 seconds later. */
@NullMarked
class IsolationResultTest {

    private static final long RECOVERY = 32_000;

    private final List<Step> steps = new ArrayList<>();

    @Test
    void anEarlyEventThatIsHeldIsReportedButMissesNoLimit() {
        event("early", 1, 14_999, 40_000);
        event("late", 1, 15_000, 16_999);

        IsolationResult result = result(IsolationRow.HANGS, 5, 0);

        assertThat(result.misses()).isEmpty();
        assertThat(result.markdown(4)).contains("| 1 of 2 |", "| 1, the longest over 17.00 s |", "complete in 8 s");
    }

    @Test
    void anEventThatIsNotDeliveredCountsWithItsAge() {
        event("prompt", 1, 20_000, 20_010);
        event("waiting", 1, 30_000, RECOVERY + 1);

        assertThat(result(IsolationRow.FAILS, 5, 0).misses()).containsExactly("lag");
        assertThat(result(IsolationRow.FAILS, 5, 0).markdown(4)).contains("| over 2.00 (");
        assertThat(result(IsolationRow.HANGS_UNPARKED, 5, 0).misses()).isEmpty();
    }

    @Test
    void anApplicationThatFiresNothingMissesTheLimitOfTheLag() {
        event("early", 1, 1_000, 1_010);

        assertThat(result(IsolationRow.HANGS_MANY, 5, 0).misses()).containsExactly("lag");
    }

    @Test
    void theApplicationMayTakeThreeTimesAsLongAndMustNotFail() {
        event("prompt", 1, 20_000, 20_010);

        assertThat(result(IsolationRow.HANGS_MANY, 15, 0).misses()).isEmpty();
        assertThat(result(IsolationRow.HANGS_MANY, 16, 0).misses()).containsExactly("p99");
        assertThat(result(IsolationRow.HANGS_UNPARKED, 16, 0).misses()).containsExactly("p99");
        assertThat(result(IsolationRow.FAILS, 5, 2).misses()).containsExactly("2 failed requests");
    }

    @Test
    void countsMissingRepeatedAndReorderedEffects() {
        event("reordered", 2, 20_000, 20_010);
        event("reordered", 1, 20_000, 20_020);
        event("repeated", 1, 20_000, 20_010);
        steps.add(new Step(SICK, "repeated", 1, RECOVERY));
        steps.add(new Step(FIRED, "lost", 1, 20_000));
        steps.add(new Step(HEALTHY, "lost", 1, 20_010));

        IsolationResult result = result(IsolationRow.OUTAGE, 5, 0);

        assertThat(result.misses()).containsExactly("effects");
        assertThat(result.markdown(4)).contains("1 effects missing, 5 repeated or out of order");
    }

    private void event(String order, int change, long fired, long delivered) {
        steps.add(new Step(FIRED, order, change, fired));
        steps.add(new Step(HEALTHY, order, change, delivered));
        steps.add(new Step(SICK, order, change, RECOVERY));
    }

    private IsolationResult result(IsolationRow row, double p99, int failed) {
        return new IsolationResult(
                row,
                new Phase(-5_000, 0, new Latencies(5, 10, 0), 0, 2),
                new Phase(0, RECOVERY, new Latencies(p99, 100, failed), failed, 10),
                new OrderLog(steps),
                0);
    }
}
