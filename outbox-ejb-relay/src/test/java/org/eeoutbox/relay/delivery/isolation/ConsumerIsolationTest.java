package org.eeoutbox.relay.delivery.isolation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.relay.delivery.isolation.CallSubject.Kind.EVENT;
import static org.eeoutbox.relay.delivery.isolation.CallSubject.Kind.NEW_COPY;
import static org.eeoutbox.relay.delivery.isolation.CallSubject.Kind.RETRY;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.relay.consumer.IsolationSettings;
import org.eeoutbox.relay.delivery.isolation.CallAdmission.Answer;
import org.junit.jupiter.api.Test;

class ConsumerIsolationTest {

    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;
    private static final long TEN_MINUTES = 600 * SECOND;
    private static final Duration SLOW_AFTER = Duration.ofSeconds(5);

    private final AtomicLong clock = new AtomicLong(-3 * SECOND);
    private ConsumerIsolation billing = with(true, IsolationSettings.NONE);

    private ConsumerIsolation with(boolean diverts, IsolationSettings settings) {
        var admission = new CallAdmission(
                new CallLimits(2, 8, SLOW_AFTER, true, diverts),
                new PoolReserve(wanted -> wanted, clock::get),
                clock::get);
        return new ConsumerIsolation(
                admission, settings, new IsolationLog("orders", "billing", new LogLimiter(clock::get)));
    }

    private static CallSubject of(CallSubject.Kind kind, String tenant) {
        return of(kind, tenant, "order");
    }

    private static CallSubject of(CallSubject.Kind kind, String tenant, Object aggregate) {
        return new CallSubject(kind, tenant, true, aggregate, () -> aggregate);
    }

    private Answer ask(CallSubject.Kind kind, String tenant) {
        return billing.admission.decide(new ConsumerTurn(billing, of(kind, tenant)));
    }

    private void failSlowly(String tenant) {
        billing.failed(of(EVENT, tenant), 4 * SECOND);
    }

    @Test
    void slowFailuresDivertOnceTheyHaveTakenASecondAndASuccessEndsThat() {
        IntStream.range(0, 100).forEach(i -> billing.failed(of(EVENT, ""), 99 * MILLI));
        billing.failed(of(EVENT, ""), 900 * MILLI);
        billing.succeeded(of(EVENT, ""), MILLI);
        billing.failed(of(EVENT, ""), 900 * MILLI);
        assertThat(billing.parksEvents("") || billing.state("") != ConsumerState.HEALTHY || billing.isDiverted())
                .isFalse();

        billing.failed(of(EVENT, ""), 100 * MILLI);

        assertThat(billing.parksEvents("") && billing.isDiverted()).isTrue();
        assertThat(billing.expectsSlowCall(of(NEW_COPY, ""), 0)).isTrue();
        billing.succeeded(of(EVENT, ""), MILLI);
        assertThat(billing.parksEvents("") || billing.isDiverted()).isFalse();
        assertThat(billing.expectsSlowCall(of(NEW_COPY, ""), 0)).isFalse();
    }

    @Test
    void retriesThatFailSoonStayOnTheChannelsThreadsAfterAnIncident() {
        failSlowly("");
        billing.failed(of(RETRY, ""), 99 * MILLI);
        assertThat(billing.expectsSlowCall(of(RETRY, ""), 0))
                .as("while diverted")
                .isTrue();

        billing.succeeded(of(EVENT, ""), MILLI);

        assertThat(billing.expectsSlowCall(of(RETRY, ""), 200 * MILLI - 1)).isFalse();
        assertThat(billing.expectsSlowCall(of(RETRY, ""), 200 * MILLI)).isTrue();
        assertThat(billing.expectsSlowCall(of(NEW_COPY, ""), 50 * MILLI)).isTrue();
    }

    @Test
    void retriesGetThreadsOfTheirOwnAgainOnceOneFailsSlowlyOrSucceeds() {
        billing.failed(of(RETRY, ""), 4 * SECOND);
        billing.failed(of(RETRY, ""), MILLI);
        billing.failed(of(RETRY, ""), 100 * MILLI);
        billing.failed(of(EVENT, ""), MILLI);
        assertThat(billing.expectsSlowCall(of(RETRY, ""), 50 * MILLI)).isTrue();

        billing.failed(of(RETRY, ""), MILLI);
        assertThat(billing.expectsSlowCall(of(RETRY, ""), 50 * MILLI)).isFalse();

        billing.succeeded(of(RETRY, ""), MILLI);
        assertThat(billing.expectsSlowCall(of(RETRY, ""), 50 * MILLI)).isTrue();
    }

    @Test
    void aHangDiverts() {
        assertThat(billing.isHanging("", 5 * SECOND - 1)).isFalse();
        assertThat(billing.isHanging("", 5 * SECOND)).isTrue();

        billing.noteSlowdown(of(EVENT, ""), "hangs for", 5 * SECOND);

        assertThat(billing.parksEvents("")).isTrue();
    }

    @Test
    void slowRetriesHaveItWatchedForTenMinutesAndDivertNothing() {
        billing.failed(of(RETRY, ""), 4 * SECOND);
        billing.succeeded(of(EVENT, ""), MILLI);
        billing.noteSlowdown(of(RETRY, ""), "hangs for", 5 * SECOND);

        assertThat(billing.parksEvents("")).isFalse();
        clock.addAndGet(TEN_MINUTES - 1);
        assertThat(billing.state("") != ConsumerState.HEALTHY).isTrue();
        clock.incrementAndGet();
        assertThat(billing.state("") != ConsumerState.HEALTHY).isFalse();
    }

    @Test
    void eachRelapseLastsLongerUpToFiveMinutes() {
        failSlowly("");
        billing.succeeded(of(EVENT, ""), MILLI);

        for (int seconds : new int[] {10, 20, 40, 80, 160, 300, 300}) {
            failSlowly("");
            failSlowly("");
            billing.succeeded(of(EVENT, ""), MILLI);
            clock.addAndGet(seconds * SECOND - 1);
            assertThat(billing.parksEvents("")).isTrue();
            clock.incrementAndGet();
            assertThat(billing.parksEvents("")).isFalse();
        }
    }

    @Test
    void afterASlowSuccessOnlyACallThatTakesTwiceAsLongIsHanging() {
        billing.noteSlowdown(of(EVENT, ""), "hangs for", 5 * SECOND);

        billing.succeeded(of(EVENT, ""), 10 * SECOND);
        billing.succeeded(of(EVENT, ""), 6 * SECOND);

        assertThat(billing.parksEvents("")).isFalse();
        assertThat(billing.isHanging("", 20 * SECOND - 1)).isFalse();
        assertThat(billing.isHanging("", 20 * SECOND)).isTrue();
        clock.addAndGet(TEN_MINUTES);
        assertThat(billing.isHanging("", 5 * SECOND)).isTrue();
    }

    @Test
    void hangingCallsThatSucceedAtTheRecoveryDoNotHideTheNextHang() {
        billing.noteSlowdown(of(EVENT, ""), "hangs for", 5 * SECOND);
        billing.succeeded(of(EVENT, ""), 55 * SECOND);

        billing.succeeded(of(EVENT, ""), MILLI);

        assertThat(billing.isHanging("", 5 * SECOND)).isTrue();
        assertThat(billing.state("")).isEqualTo(ConsumerState.WATCHED);
    }

    @Test
    void itCatchesUpOnItsOwnThreadsForAsLongAsThatTakesUnlessItsCallsAreQuick() {
        billing = with(true, new IsolationSettings(Optional.empty(), true));
        IntStream.range(0, 6).forEach(order -> billing.countFailure(of(EVENT, "", order), false, 0));
        billing.offer(of(NEW_COPY, ""));
        billing.succeeded(of(EVENT, ""), 20 * MILLI);
        assertThat(billing.expectsSlowCall(of(NEW_COPY, ""), 0)).isTrue();

        for (int i = 0; i < 3; i++) {
            clock.addAndGet(TEN_MINUTES - 1);
            billing.offer(of(NEW_COPY, ""));
        }

        assertThat(billing.state("") != ConsumerState.HEALTHY).isTrue();
        billing.succeeded(of(EVENT, ""), 20 * MILLI - 1);
        assertThat(billing.expectsSlowCall(of(NEW_COPY, ""), 0)).isFalse();
        assertThat(billing.expectsSlowCall(of(NEW_COPY, ""), 20 * MILLI)).isTrue();
        clock.addAndGet(TEN_MINUTES - 1);
        new ConsumerTurn(billing, of(RETRY, "")).enter(false);
        clock.incrementAndGet();
        assertThat(billing.state("") != ConsumerState.HEALTHY).isFalse();
    }

    @Test
    void afterAStartALastAttemptWaitsForASuccessOrFor15Seconds() {
        assertThat(billing.isUndecided("")).isFalse();
        var breaker = new IsolationSettings(Optional.empty(), true);
        billing = with(false, breaker);
        ConsumerIsolation working = with(false, breaker);
        working.succeeded(of(EVENT, ""), MILLI);
        clock.addAndGet(TEN_MINUTES);

        assertThat(billing.isUndecided("")).isTrue();
        assertThat(working.isUndecided("")).isFalse();
        clock.addAndGet(15 * SECOND - 1);
        assertThat(billing.isUndecided("")).isTrue();
        clock.incrementAndGet();
        assertThat(billing.isUndecided("")).isFalse();
    }

    @Test
    void withItsKeyASlowSuccessDivertsUntilCallsAreQuickAgain() {
        billing = with(true, new IsolationSettings(Optional.of(Duration.ofMillis(500)), false));
        billing.succeeded(of(EVENT, ""), 500 * MILLI - 1);
        assertThat(billing.parksEvents("")).isFalse();

        billing.succeeded(of(EVENT, ""), 500 * MILLI);
        assertThat(billing.parksEvents("")).isTrue();
        billing.succeeded(of(EVENT, ""), 10 * SECOND);
        assertThat(billing.parksEvents("") && billing.state("") != ConsumerState.HEALTHY)
                .isTrue();

        clock.addAndGet(10 * SECOND);
        billing.succeeded(of(EVENT, ""), MILLI);
        assertThat(billing.parksEvents("")).isFalse();
        billing.failed(of(EVENT, ""), 500 * MILLI);
        assertThat(billing.parksEvents("")).isTrue();
    }

    @Test
    void oneTenantIsDivertedAloneAndTwoDivertAllUntilAnySucceeds() {
        failSlowly("a");
        assertThat(billing.parksEvents("c") || billing.parksEvents("")).isFalse();

        failSlowly("b");
        assertThat(billing.parksEvents("c")).isTrue();

        billing.succeeded(of(EVENT, "c"), MILLI);
        assertThat(billing.parksEvents("c")).isFalse();
        assertThat(billing.parksEvents("a") && billing.parksEvents("b")).isTrue();
    }

    @Test
    void aDiversionLastsWhileCopiesAreOfferedAndIsForgottenWhenIdle() {
        failSlowly("");
        for (int i = 0; i < 3; i++) {
            clock.addAndGet(TEN_MINUTES - 1);
            assertThat(billing.offer(of(NEW_COPY, ""))).isFalse();
        }
        assertThat(billing.isDiverted() && billing.state("") != ConsumerState.HEALTHY)
                .isTrue();

        clock.addAndGet(TEN_MINUTES);

        assertThat(billing.parksEvents("")).isFalse();
        assertThat(billing.isDiverted()).isFalse();
    }

    @Test
    void aNewEventIsAProbeOnlyIfNoCopyHasComeForThirtySeconds() {
        failSlowly("");
        assertThat(billing.offer(of(EVENT, ""))).isFalse();
        billing.offer(of(NEW_COPY, ""));
        clock.addAndGet(60 * SECOND);
        assertThat(billing.offer(of(EVENT, ""))).isFalse();
        clock.addAndGet(30 * SECOND - 1);
        assertThat(billing.offer(of(EVENT, ""))).isFalse();

        clock.incrementAndGet();

        assertThat(billing.offer(of(EVENT, ""))).isTrue();
        assertThat(billing.offer(of(EVENT, ""))).isFalse();
    }

    @Test
    void aHundredPostponedRowsOfTenantsComeDueInASecond() {
        assertThat(billing.postponement(of(RETRY, "a"))).hasSeconds(1);
        IntStream.range(2, 50_000).forEach(row -> billing.postponement(of(RETRY, "t" + row % 7)));

        assertThat(billing.postponement(of(RETRY, "a"))).hasSeconds(500);
        assertThat(billing.postponement(of(RETRY, ""))).hasSeconds(1);
        clock.addAndGet(500 * SECOND);
        assertThat(billing.postponement(of(RETRY, "a"))).hasSeconds(1);
    }

    @Test
    void retriesThatFailSlowlyPauseForAsLongAsTheyHaveTakenUpToSlowAfter() {
        for (int seconds : new int[] {1, 4, 60}) {
            billing.failed(of(RETRY, ""), seconds * SECOND);
            billing.succeeded(of(EVENT, ""), MILLI);
            clock.addAndGet(Math.min(5, seconds) * SECOND - 1);
            assertThat(ask(RETRY, "")).isEqualTo(Answer.HOLD_BACK);
            assertThat(ask(NEW_COPY, "")).isEqualTo(Answer.BEGIN);
            clock.incrementAndGet();
            assertThat(ask(RETRY, "")).isEqualTo(Answer.BEGIN);
        }
        billing.failed(of(RETRY, ""), SECOND);
        billing.succeeded(of(RETRY, ""), MILLI);
        assertThat(ask(RETRY, "")).isEqualTo(Answer.BEGIN);
    }

    @Test
    void onlyASlowSuccessIsRemembered() {
        billing.succeeded(of(EVENT, "quick"), MILLI);
        billing.succeeded(of(EVENT, "slow"), 6 * SECOND);

        assertThat(billing.find("quick")).isNull();
        assertThat(billing.isHanging("slow", 6 * SECOND)).isFalse();
    }

    @Test
    void aProbeThatIsADuplicateIsFollowedByAnotherAtOnce() {
        billing = with(false, new IsolationSettings(Optional.empty(), true));
        IntStream.range(0, 6).forEach(order -> billing.countFailure(of(EVENT, "", order), false, 0));
        clock.addAndGet(SECOND);
        ConsumerTurn probe = new ConsumerTurn(billing, of(RETRY, "", "duplicate"));
        assertThat(probe.enter(false)).isEmpty();
        assertThat(ask(RETRY, "")).isEqualTo(Answer.CIRCUIT_OPEN);

        probe.called(MILLI, true);
        probe.succeeded();

        assertThat(ask(RETRY, "")).isEqualTo(Answer.BEGIN);
        assertThat(billing.isCircuitOpen()).isTrue();
    }

    @Test
    void namesOfTenantsCannotFillTheMemory() {
        failSlowly("first");
        billing.succeeded(of(EVENT, "well"), MILLI);

        IntStream.rangeClosed(0, 10_000).forEach(i -> billing.failed(of(RETRY, "tenant " + i), 100 * MILLI));

        assertThat(billing.parksEvents("first")).isFalse();
    }

    @Test
    void withoutItsConditionsNothingHappens() {
        billing = with(false, IsolationSettings.NONE);

        failSlowly("");
        IntStream.range(0, 10).forEach(order -> billing.countFailure(of(EVENT, "", order), false, 0));

        assertThat(billing.parksEvents("") || billing.isHanging("", TEN_MINUTES))
                .isFalse();
    }

    @Test
    void aBreakerParksTheEventsOfItsTenantAlsoForAChannelsOnlyConsumer() {
        billing = with(false, new IsolationSettings(Optional.empty(), true));

        assertThat(IntStream.range(0, 6).mapToObj(order -> billing.countFailure(of(EVENT, "a", order), false, 0)))
                .containsExactly(false, false, false, false, false, true);

        assertThat(billing.parksEvents("a") && billing.isCircuitOpen()).isTrue();
        assertThat(billing.parksEvents("b") || billing.isDiverted()).isFalse();
        assertThat(ask(RETRY, "a")).isEqualTo(Answer.CIRCUIT_OPEN);
        assertThat(ask(NEW_COPY, "a")).isEqualTo(Answer.BEGIN);
        assertThat(new ConsumerTurn(billing, of(RETRY, "a")).isHeldBack()).isFalse();
        clock.addAndGet(TEN_MINUTES);
        assertThat(billing.state("a")).isEqualTo(ConsumerState.OPEN);
        assertThat(ask(RETRY, "a")).isEqualTo(Answer.BEGIN);
        billing.succeeded(of(EVENT, "a"), MILLI);
        assertThat(billing.parksEvents("a") || billing.isCircuitOpen()).isFalse();
    }

    @Test
    void manyTenantsWithFewEventsEachOpenTheirBreakersUnlessOneSucceeds() {
        billing = with(false, new IsolationSettings(Optional.empty(), true));
        IntStream.range(0, 5).forEach(tenant -> billing.countFailure(of(EVENT, "t" + tenant, "order"), false, 0));
        billing.succeeded(of(EVENT, "well"), MILLI);

        assertThat(IntStream.range(0, 6)
                        .mapToObj(tenant -> billing.countFailure(of(EVENT, "u" + tenant, "order"), false, 0)))
                .containsExactly(false, false, false, false, false, true);
        assertThat(billing.countFailure(of(EVENT, "u0", "order"), true, 0)).isTrue();
    }
}
