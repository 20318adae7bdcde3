package org.eeoutbox.relay.delivery.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OutageBreakerTest {

    private static final long SECOND = 1_000_000_000;

    private final OutageBreaker breaker = new OutageBreaker();
    private long now = 7 * SECOND;
    private boolean outage;

    private void fail(int aggregates, boolean retry) {
        IntStream.range(0, aggregates).forEach(aggregate -> outage = breaker.failure(aggregate, retry, 0, now));
    }

    @Test
    void opensAtTheSixthAggregateWithoutASuccessBetween() {
        fail(5, false);
        fail(5, true);
        breaker.success(now);
        breaker.failure("sixth", false, 0, now);
        fail(4, false);
        assertThat(outage).isFalse();

        fail(5, false);

        assertThat(outage).isTrue();
        breaker.success(now);
        fail(1, false);
        assertThat(outage).isFalse();
    }

    @Test
    void retriesOpenItOnlyIfNothingHasSucceededFor15Seconds() {
        breaker.success(now);
        now += 15 * SECOND - 1;
        fail(40, true);
        assertThat(outage).isFalse();

        now++;
        fail(6, true);

        assertThat(outage).isTrue();
    }

    @Test
    void itIsUndecidedFor15SecondsOrTwoCallsAfterEachFurtherAggregate() {
        assertThat(breaker.isUndecided(-SECOND)).isFalse();
        breaker.failure("a", false, SECOND, now);
        breaker.failure("a", true, SECOND, now + SECOND);
        assertThat(breaker.isUndecided(now + 15 * SECOND - 1)).isTrue();
        assertThat(breaker.isUndecided(now + 15 * SECOND)).isFalse();

        breaker.failure("b", false, 60 * SECOND, now);
        assertThat(breaker.isUndecided(now + 120 * SECOND - 1)).isTrue();
        assertThat(breaker.isUndecided(now + 120 * SECOND)).isFalse();

        breaker.success(now);
        assertThat(breaker.isUndecided(now)).isFalse();
    }

    @Test
    void retriesOpenItAfterARestart() {
        fail(6, true);

        assertThat(outage).isTrue();
    }

    @Test
    void probesBecomeRarerUpToOneInTenSeconds() {
        for (int seconds : new int[] {2, 4, 8, 10, 10}) {
            breaker.probe(now, now);
            now += seconds * SECOND;
            assertThat(breaker.mayProbe(now, now - 1)).isFalse();
            assertThat(breaker.mayProbe(now, now)).isTrue();
        }
        breaker.success(now);
        assertThat(breaker.interval()).isEqualTo(SECOND);
    }

    @Test
    void aCopyIsProbedAgainOnlyWhenNoOtherHasTurnedUp() {
        breaker.probe("poison", now);
        for (int round = 0; round < 2; round++) {
            assertThat(breaker.mayProbe("other", now + 2 * SECOND)).isTrue();
            now += 1_000 * SECOND;
            assertThat(breaker.mayProbe("poison", now)).isFalse();
        }
        assertThat(breaker.mayProbe("poison", now + 4 * SECOND - 1)).isFalse();
        assertThat(breaker.mayProbe("poison", now + 4 * SECOND)).isTrue();
    }
}
