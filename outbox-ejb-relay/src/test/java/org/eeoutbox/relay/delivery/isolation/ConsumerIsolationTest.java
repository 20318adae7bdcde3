package org.eeoutbox.relay.delivery.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.relay.consumer.IsolationSettings;
import org.eeoutbox.relay.delivery.isolation.ConsumerIsolation.Config;
import org.junit.jupiter.api.Test;

class ConsumerIsolationTest {

    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;
    private static final long TEN_MINUTES = 600 * SECOND;
    private static final Duration SLOW_AFTER = Duration.ofSeconds(5);

    private final AtomicLong clock = new AtomicLong(-3 * SECOND);
    private ConsumerIsolation billing = with(new Config(true, SLOW_AFTER, IsolationSettings.NONE));

    private ConsumerIsolation with(Config config) {
        return new ConsumerIsolation(
                config, new IsolationLog("orders", "billing", new LogLimiter(clock::get)), clock::get);
    }

    private void failSlowly(String tenant) {
        billing.failed(tenant, false, 4 * SECOND);
    }

    @Test
    void slowFailuresDivertOnceTheyHaveTakenASecondAndASuccessEndsThat() {
        IntStream.range(0, 100).forEach(i -> billing.failed(null, false, 99 * MILLI));
        billing.failed(null, false, 900 * MILLI);
        billing.succeeded(null, MILLI);
        billing.failed(null, false, 900 * MILLI);
        assertThat(billing.parksEvents(null) || billing.isSuspect() || billing.isDiverted())
                .isFalse();

        billing.failed(null, false, 100 * MILLI);

        assertThat(billing.parksEvents(null) && billing.isDiverted()).isTrue();
        assertThat(billing.awaitsSuccess(null) && billing.hasFailedSlowly(null)).isTrue();
        billing.succeeded(null, MILLI);
        assertThat(billing.parksEvents(null) || billing.isDiverted()).isFalse();
        assertThat(billing.awaitsSuccess(null) || billing.hasFailedSlowly(null)).isFalse();
    }

    @Test
    void aHangDivertsWithoutCountingAsAFailure() {
        assertThat(billing.isOverdue(null, 5 * SECOND - 1)).isFalse();
        assertThat(billing.isOverdue(null, 5 * SECOND)).isTrue();

        billing.hangs(null, false, 5 * SECOND);

        assertThat(billing.parksEvents(null)).isTrue();
        assertThat(billing.hasFailedSlowly(null)).isFalse();
    }

    @Test
    void slowRetriesMakeItASuspectForTenMinutesAndDivertNothing() {
        billing.failed(null, true, 4 * SECOND);
        billing.succeeded(null, MILLI);
        billing.hangs(null, true, 5 * SECOND);

        assertThat(billing.parksEvents(null)).isFalse();
        clock.addAndGet(TEN_MINUTES - 1);
        assertThat(billing.isSuspect()).isTrue();
        clock.incrementAndGet();
        assertThat(billing.isSuspect()).isFalse();
    }

    @Test
    void eachRelapseLastsLongerUpToFiveMinutes() {
        failSlowly(null);
        billing.succeeded(null, MILLI);

        for (int seconds : new int[] {10, 20, 40, 80, 160, 300, 300}) {
            failSlowly(null);
            failSlowly(null);
            billing.succeeded(null, MILLI);
            clock.addAndGet(seconds * SECOND - 1);
            assertThat(billing.parksEvents(null)).isTrue();
            clock.incrementAndGet();
            assertThat(billing.parksEvents(null)).isFalse();
        }
    }

    @Test
    void afterASlowSuccessOnlyACallThatTakesTwiceAsLongIsOverdue() {
        billing.hangs(null, false, 5 * SECOND);

        billing.succeeded(null, 10 * SECOND);
        billing.succeeded(null, 6 * SECOND);

        assertThat(billing.parksEvents(null) || billing.isInTrouble(null)).isFalse();
        assertThat(billing.isOverdue(null, 20 * SECOND - 1)).isFalse();
        assertThat(billing.isOverdue(null, 20 * SECOND)).isTrue();
        clock.addAndGet(TEN_MINUTES);
        assertThat(billing.isOverdue(null, 5 * SECOND)).isTrue();
    }

    @Test
    void hangingCallsThatSucceedAtTheRecoveryDoNotHideTheNextHang() {
        billing.hangs(null, false, 5 * SECOND);
        billing.succeeded(null, 55 * SECOND);

        billing.succeeded(null, MILLI);

        assertThat(billing.isOverdue(null, 5 * SECOND)).isTrue();
        assertThat(billing.isInTrouble(null)).isTrue();
    }

    @Test
    void itCatchesUpOnItsOwnThreadsForAsLongAsThatTakesUnlessItsCallsAreQuick() {
        billing = with(new Config(true, SLOW_AFTER, new IsolationSettings(Optional.empty(), true)));
        IntStream.range(0, 6).forEach(order -> billing.countFailure(null, order, false, 0));
        billing.offerCopy(null, "probe", false);
        billing.succeeded(null, 20 * MILLI);
        assertThat(billing.isNotQuick(0)).isTrue();

        for (int i = 0; i < 3; i++) {
            clock.addAndGet(TEN_MINUTES - 1);
            billing.offerCopy(null, "backlog", false);
        }

        assertThat(billing.isSuspect()).isTrue();
        billing.succeeded(null, 20 * MILLI - 1);
        assertThat(billing.isNotQuick(0)).isFalse();
        assertThat(billing.isNotQuick(20 * MILLI)).isTrue();
        clock.addAndGet(TEN_MINUTES - 1);
        billing.offerCopy(null, "poison", true);
        clock.incrementAndGet();
        assertThat(billing.isSuspect()).isFalse();
    }

    @Test
    void afterAStartALastAttemptWaitsForASuccessOrFor35Seconds() {
        assertThat(billing.isUndecided(null)).isFalse();
        Config breaker = new Config(false, SLOW_AFTER, new IsolationSettings(Optional.empty(), true));
        billing = with(breaker);
        ConsumerIsolation working = with(breaker);
        working.succeeded(null, MILLI);
        clock.addAndGet(TEN_MINUTES);

        assertThat(billing.isUndecided(null)).isTrue();
        assertThat(working.isUndecided(null)).isFalse();
        clock.addAndGet(35 * SECOND - 1);
        assertThat(billing.isUndecided(null)).isTrue();
        clock.incrementAndGet();
        assertThat(billing.isUndecided(null)).isFalse();
    }

    @Test
    void withItsKeyASlowSuccessDivertsUntilCallsAreQuickAgain() {
        billing = with(new Config(true, SLOW_AFTER, new IsolationSettings(Optional.of(Duration.ofMillis(500)), false)));
        billing.succeeded(null, 500 * MILLI - 1);
        assertThat(billing.parksEvents(null)).isFalse();

        billing.succeeded(null, 500 * MILLI);
        assertThat(billing.parksEvents(null)).isTrue();
        billing.succeeded(null, 10 * SECOND);
        assertThat(billing.parksEvents(null) && billing.isSuspect()).isTrue();

        clock.addAndGet(10 * SECOND);
        billing.succeeded(null, MILLI);
        assertThat(billing.parksEvents(null)).isFalse();
        billing.failed(null, false, 500 * MILLI);
        assertThat(billing.parksEvents(null)).isTrue();
    }

    @Test
    void oneTenantIsDivertedAloneAndTwoDivertAllUntilAnySucceeds() {
        failSlowly("a");
        assertThat(billing.parksEvents("c") || billing.parksEvents(null)).isFalse();

        failSlowly("b");
        assertThat(billing.parksEvents("c")).isTrue();

        billing.succeeded("c", MILLI);
        assertThat(billing.parksEvents("c")).isFalse();
        assertThat(billing.parksEvents("a") && billing.parksEvents("b")).isTrue();
    }

    @Test
    void aDiversionLastsWhileCopiesAreOfferedAndIsForgottenWhenIdle() {
        failSlowly(null);
        for (int i = 0; i < 3; i++) {
            clock.addAndGet(TEN_MINUTES - 1);
            assertThat(billing.offerCopy(null, "order", false)).isNull();
        }
        assertThat(billing.isDiverted() && billing.isSuspect()).isTrue();

        clock.addAndGet(TEN_MINUTES);

        assertThat(billing.parksEvents(null)).isFalse();
        assertThat(billing.isDiverted()).isFalse();
    }

    @Test
    void aNewEventIsAProbeOnlyIfNoCopyHasComeForThirtySeconds() {
        failSlowly(null);
        assertThat(billing.isDirectProbe(null)).isFalse();
        billing.offerCopy(null, "order", false);
        clock.addAndGet(60 * SECOND);
        assertThat(billing.isDirectProbe(null)).isFalse();
        clock.addAndGet(30 * SECOND - 1);
        assertThat(billing.isDirectProbe(null)).isFalse();

        clock.incrementAndGet();

        assertThat(billing.isDirectProbe(null)).isTrue();
        assertThat(billing.isDirectProbe(null)).isFalse();
    }

    @Test
    void aTenantsTimeWithoutRoomGrowsUntilAQuickCallSucceeds() {
        assertThat(billing.timeWithoutRoom("a")).isZero();
        clock.addAndGet(40 * SECOND);
        billing.succeeded("a", 10 * SECOND);
        assertThat(billing.timeWithoutRoom("a")).hasSeconds(40);
        assertThat(billing.timeWithoutRoom("b")).isZero();

        billing.succeeded("a", MILLI);

        assertThat(billing.timeWithoutRoom("a")).isZero();
    }

    @Test
    void namesOfTenantsCannotFillTheMemory() {
        failSlowly("first");
        billing.succeeded("well", MILLI);

        IntStream.rangeClosed(0, 10_000).forEach(i -> billing.failed("tenant " + i, true, 100 * MILLI));

        assertThat(billing.parksEvents("first")).isFalse();
    }

    @Test
    void withoutItsConditionsNothingHappens() {
        billing = with(new Config(false, SLOW_AFTER, IsolationSettings.NONE));

        failSlowly(null);
        IntStream.range(0, 10).forEach(order -> billing.countFailure(null, order, false, 0));

        assertThat(billing.parksEvents(null) || billing.isOverdue(null, TEN_MINUTES))
                .isFalse();
    }

    @Test
    void aBreakerParksTheEventsOfItsTenantAlsoForAChannelsOnlyConsumer() {
        billing = with(new Config(false, SLOW_AFTER, new IsolationSettings(Optional.empty(), true)));

        assertThat(IntStream.range(0, 6).mapToObj(order -> billing.countFailure("a", order, false, 0)))
                .containsExactly(false, false, false, false, false, true);

        assertThat(billing.parksEvents("a") && billing.isOpen("a") && billing.isCircuitOpen())
                .isTrue();
        assertThat(billing.parksEvents("b") || billing.isOpen("b") || billing.isDiverted())
                .isFalse();
        assertThat(billing.mayProbe("a")).isFalse();
        assertThat(billing.offerCopy("a", "new", false)).isEqualTo(OutageBreaker.Answer.NOT_DUE);
        clock.addAndGet(TEN_MINUTES);
        assertThat(billing.mayProbe("a")).isTrue();
        assertThat(billing.offerCopy("a", "new", false)).isEqualTo(OutageBreaker.Answer.PROBE);
        billing.succeeded("a", MILLI);
        assertThat(billing.parksEvents("a") || billing.isCircuitOpen()).isFalse();
        assertThat(billing.mayProbe("a")).isTrue();
    }

    @Test
    void manyTenantsWithFewEventsEachOpenTheirBreakersUnlessOneSucceeds() {
        billing = with(new Config(false, SLOW_AFTER, new IsolationSettings(Optional.empty(), true)));
        IntStream.range(0, 5).forEach(tenant -> billing.countFailure("t" + tenant, "order", false, 0));
        billing.succeeded("well", MILLI);

        assertThat(IntStream.range(0, 6).mapToObj(tenant -> billing.countFailure("u" + tenant, "order", false, 0)))
                .containsExactly(false, false, false, false, false, true);
        assertThat(billing.countFailure("u0", "order", true, 0)).isTrue();
    }
}
