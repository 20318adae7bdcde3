package org.eeoutbox.relay.delivery.isolation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.relay.delivery.isolation.OutageBreaker.Answer.NOT_DUE;
import static org.eeoutbox.relay.delivery.isolation.OutageBreaker.Answer.PROBE;
import static org.eeoutbox.relay.delivery.isolation.OutageBreaker.Answer.PROBED_ALREADY;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OutageBreakerTest {

    private static final long SECOND = 1_000_000_000;

    private final OutageBreaker breaker = new OutageBreaker();
    private long now = 7 * SECOND;

    private void fail(int aggregates, boolean retry) {
        IntStream.range(0, aggregates).forEach(aggregate -> breaker.failure(aggregate, retry, 0, now));
    }

    @Test
    void opensAtTheSixthAggregateWithoutASuccessBetween() {
        fail(5, false);
        fail(5, true);
        breaker.success(now);
        breaker.failure("sixth", false, 0, now);
        fail(4, false);
        assertThat(breaker.isOpen()).isFalse();

        fail(5, false);

        assertThat(breaker.isOpen()).isTrue();
        breaker.success(now);
        assertThat(breaker.isOpen()).isFalse();
    }

    @Test
    void retriesOpenItOnlyIfNothingHasSucceededFor15Seconds() {
        breaker.success(now);
        now += 15 * SECOND - 1;
        fail(40, true);
        assertThat(breaker.isOpen()).isFalse();

        now++;
        fail(6, true);

        assertThat(breaker.isOpen()).isTrue();
    }

    @Test
    void itIsUndecidedForTenSecondsOrTwoCallsAfterEachFurtherAggregate() {
        assertThat(breaker.isUndecided(-SECOND)).isFalse();
        breaker.failure("a", false, SECOND, now);
        breaker.failure("a", true, SECOND, now + SECOND);
        assertThat(breaker.isUndecided(now + 10 * SECOND - 1)).isTrue();
        assertThat(breaker.isUndecided(now + 10 * SECOND)).isFalse();

        breaker.failure("b", false, 60 * SECOND, now);
        assertThat(breaker.isUndecided(now + 120 * SECOND - 1)).isTrue();
        assertThat(breaker.isUndecided(now + 120 * SECOND)).isFalse();

        breaker.success(now);
        assertThat(breaker.isUndecided(now)).isFalse();
        fail(6, false);
        assertThat(breaker.isUndecided(now)).isFalse();
    }

    @Test
    void retriesOpenItAfterARestart() {
        fail(6, true);

        assertThat(breaker.isOpen()).isTrue();
    }

    @Test
    void probesBecomeRarerUpToOneInTenSeconds() {
        fail(6, false);

        for (int seconds : new int[] {1, 2, 4, 8, 10, 10}) {
            now += seconds * SECOND - 1;
            assertThat(breaker.ask(now, now)).isEqualTo(NOT_DUE);
            now++;
            assertThat(breaker.ask(now, now)).isEqualTo(PROBE);
            breaker.failure(now, false, 0, now);
        }
    }

    @Test
    void anAggregateIsProbedAgainOnlyWhenNoOtherHasTurnedUp() {
        fail(6, false);
        assertThat(breaker.ask(0, now + SECOND)).isEqualTo(PROBED_ALREADY);
        now += 1_000 * SECOND;
        assertThat(breaker.ask("poison", now)).isEqualTo(PROBE);
        now += 30 * SECOND;
        assertThat(breaker.ask("poison", now)).isEqualTo(PROBED_ALREADY);
        assertThat(breaker.ask("other", now)).isEqualTo(PROBE);

        now += 45 * SECOND - 1;
        assertThat(breaker.ask("poison", now)).isEqualTo(PROBED_ALREADY);
        now++;

        assertThat(breaker.ask("poison", now)).isEqualTo(PROBE);
        assertThat(breaker.ask("other", now)).isEqualTo(NOT_DUE);
    }

    @Test
    void postponementsGrowWithTheOutageUpToHalfAMinute() {
        fail(6, false);

        assertThat(IntStream.of(0, 40, 1_000).mapToObj(seconds -> breaker.postponement(now + seconds * SECOND)))
                .containsExactly(Duration.ofSeconds(1), Duration.ofSeconds(10), Duration.ofSeconds(30));
    }
}
