package org.eeoutbox.relay.delivery.isolation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.relay.delivery.isolation.CallSubject.Kind.EVENT;
import static org.eeoutbox.relay.delivery.isolation.CallSubject.Kind.NEW_COPY;
import static org.eeoutbox.relay.delivery.isolation.CallSubject.Kind.RETRY;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.relay.consumer.IsolationSettings;
import org.eeoutbox.relay.delivery.isolation.CallAdmission.Answer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Calls that never return, on a channel with a concurrency of two, and four spare threads. */
class CallAdmissionTest {

    private static final Duration SLOW_AFTER = Duration.ofSeconds(5);

    private final List<ConsumerTurn> running = new ArrayList<>();
    private long now;
    private int size = 100;
    private ConsumerIsolation billing;
    private ConsumerIsolation shipping;

    private void channel(boolean parks) {
        PoolReserve pool = new PoolReserve(wanted -> Math.max(0, Math.min(wanted, size - running.size())), () -> now);
        var admission = new CallAdmission(new CallLimits(2, 4, SLOW_AFTER, parks, parks), pool, () -> now);
        var log = new IsolationLog("orders", "billing", new LogLimiter(() -> now));
        billing = new ConsumerIsolation(admission, IsolationSettings.NONE, log);
        shipping = new ConsumerIsolation(admission, IsolationSettings.NONE, log);
    }

    private static ConsumerTurn turn(ConsumerIsolation consumer, CallSubject.Kind kind, String tenant) {
        return new ConsumerTurn(
                consumer, new CallSubject(kind, tenant, !tenant.equals("own pool"), "row", Object::new));
    }

    private Answer ask(CallSubject.Kind kind, String tenant) {
        ConsumerTurn turn = turn(billing, kind, tenant);
        Answer answer = billing.admission.enter(turn);
        turn.leave();
        return answer;
    }

    /** Begins every call that is admitted within {@code seconds}, and returns when each began. */
    private List<Integer> fill(ConsumerIsolation consumer, CallSubject.Kind kind, String tenant, int seconds) {
        List<Integer> begun = new ArrayList<>();
        for (int second = 0; second < seconds; second++) {
            for (var next = turn(consumer, kind, tenant);
                    running.size() < 50 && next.enter(false).isEmpty();
                    next = turn(consumer, kind, tenant)) {
                running.add(next);
                next.needsDedicatedThread(0);
                begun.add(second);
            }
            now += Duration.ofSeconds(1).toNanos();
            running.forEach(call -> call.needsDedicatedThread(now - call.startedAt));
        }
        return begun;
    }

    private void succeed() {
        ConsumerTurn last = running.remove(running.size() - 1);
        last.called(now - last.startedAt, false);
        last.succeeded();
        last.leave();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "true | NEW_COPY | [0, 0, 5, 5, 10, 25]",
                "true | RETRY | [0, 0, 5, 20, 65, 200]",
                "false | EVENT | [0, 0, 5, 5, 10, 10]"
            })
    void withParkingTheLastThreadsAreSpentSlowly(boolean parks, CallSubject.Kind kind, String seconds) {
        channel(parks);

        assertThat(fill(billing, kind, "", 500)).hasToString(seconds);
        assertThat(fill(shipping, EVENT, "", 1)).hasSize(2);
    }

    @Test
    void aNewEventWaitsForACatchUpAndIsParkedBehindRetries() {
        for (CallSubject.Kind ahead : List.of(NEW_COPY, RETRY)) {
            running.clear();
            channel(true);
            billing.noteSlowdown(turn(billing, RETRY, "").subject, "hangs for", 0);
            fill(billing, ahead, "", 1);

            assertThat(ask(EVENT, "")).isEqualTo(ahead == RETRY ? Answer.PARK : Answer.DEFER);
        }
    }

    @Test
    void fiveBusyChannelsLeaveConnectionsFreeAndEachGetsACall() {
        size = 20;
        PoolReserve pool = new PoolReserve(wanted -> Math.min(wanted, size - running.size()), () -> now);
        List<Integer> calls = new ArrayList<>();
        for (int channel = 0; channel < 5; channel++) {
            var admission = new CallAdmission(new CallLimits(4, 8, SLOW_AFTER, true, false), pool, () -> now);
            var log = new IsolationLog("channel-" + channel, "billing", new LogLimiter(() -> now));
            billing = new ConsumerIsolation(admission, IsolationSettings.NONE, log);
            calls.add(fill(billing, EVENT, "", 1).size());
        }

        assertThat(calls).containsExactly(4, 4, 4, 1, 1);
        assertThat(ask(EVENT, "")).isEqualTo(Answer.DEFER);
    }

    @Test
    void retriesThatFailSlowlyLeaveHalfOfTheCallsToNewEventsUntilOneSucceeds() {
        channel(true);
        billing.failed(turn(billing, RETRY, "").subject, Duration.ofMillis(150).toNanos());

        assertThat(fill(billing, RETRY, "", 1)).hasSize(1);
        assertThat(ask(EVENT, "")).isEqualTo(Answer.BEGIN);

        succeed();
        assertThat(fill(billing, RETRY, "", 1)).hasSize(2);
    }

    @Test
    void aDivertedConsumersFurtherRetriesGiveUpTheirClaim() {
        channel(true);
        billing.failed(turn(billing, RETRY, "").subject, Duration.ofMillis(150).toNanos());
        fill(billing, RETRY, "", 1);
        assertThat(ask(RETRY, "")).isEqualTo(Answer.DEFER);

        billing.noteSlowdown(turn(billing, EVENT, "").subject, "hangs for", 0);

        assertThat(ask(RETRY, "")).isEqualTo(Answer.HOLD_BACK);
    }

    @Test
    void aDivertedTenantsCopyWaitsInTheDatabaseAlsoBehindQuickCalls() {
        channel(true);
        fill(billing, NEW_COPY, "a", 1);
        assertThat(ask(NEW_COPY, "a")).isEqualTo(Answer.DEFER);

        billing.noteSlowdown(turn(billing, EVENT, "a").subject, "hangs for", 0);

        assertThat(ask(NEW_COPY, "a")).isEqualTo(Answer.POSTPONE);
    }

    @Test
    void inAFullPoolATenantWaitsInMemoryBehindQuickCallsAndInTheDatabaseBehindSlowOnes() {
        size = 2;
        channel(false);
        fill(billing, EVENT, "a", 1);
        assertThat(ask(EVENT, "b")).isEqualTo(Answer.DEFER);

        now += SLOW_AFTER.toNanos();

        assertThat(ask(EVENT, "b")).isEqualTo(Answer.POSTPONE);
    }

    @Test
    void aSuccessEndsTheBackOff() {
        channel(true);
        fill(billing, RETRY, "", 30);
        assertThat(ask(RETRY, "")).isEqualTo(Answer.HOLD_BACK);

        succeed();

        assertThat(fill(billing, RETRY, "", 6)).containsExactly(0, 0, 5);
    }

    @Test
    void slowRetriesLeaveRoomForNewEventsAndForOtherTenants() {
        channel(true);
        fill(billing, RETRY, "a", 300);

        assertThat(ask(EVENT, "a")).isEqualTo(Answer.BEGIN);
        assertThat(fill(billing, EVENT, "b", 1)).hasSize(2);
        assertThat(ask(EVENT, "a")).isEqualTo(Answer.PARK);
        assertThat(ask(NEW_COPY, "a")).isEqualTo(Answer.POSTPONE);
        assertThat(ask(NEW_COPY, "")).isEqualTo(Answer.DEFER);
    }

    @Test
    void aConsumerWhoseSlowCallsSucceedKeepsItsBacklogAtTheSource() {
        channel(true);
        fill(billing, NEW_COPY, "", 100);
        succeed();
        fill(billing, EVENT, "", 1);

        assertThat(ask(EVENT, "")).isEqualTo(Answer.DEFER);
    }

    @Test
    void inAFullPoolAnotherConsumerGetsOneCallAndAfterASuccessItsConcurrency() {
        size = 3;
        channel(false);
        assertThat(fill(billing, EVENT, "", 30)).hasSize(2);

        assertThat(fill(shipping, EVENT, "", 1)).hasSize(1);
        succeed();
        assertThat(fill(shipping, EVENT, "", 1)).hasSize(2);
    }

    @Test
    void anotherTenantMayUseHalfOfTheReserveAndAnotherStoreNeedsNone() {
        size = 5;
        channel(false);

        assertThat(fill(billing, EVENT, "a", 30)).hasSize(3);
        assertThat(fill(billing, EVENT, "b", 30)).hasSize(1);
        assertThat(fill(billing, EVENT, "c", 30)).isEmpty();
        assertThat(ask(EVENT, "own pool")).isEqualTo(Answer.BEGIN);
    }

    @Test
    void soundEventsPassHangingOnesThatHaveTakenTheShareOfThePool() {
        size = 5;
        channel(true);
        fill(billing, NEW_COPY, "", 6);
        succeed();
        assertThat(fill(billing, RETRY, "", 60)).hasSize(1);
        running.forEach(ConsumerTurn::stuck);

        assertThat(billing.stoppingCalls()).isZero();
        assertThat(fill(billing, NEW_COPY, "", 60)).containsExactly(0);
        running.forEach(ConsumerTurn::stuck);
        assertThat(billing.stoppingCalls()).isEqualTo(4);
    }

    @Test
    void oneCountThatABusyMachineCutsShortStopsNoCall() {
        size = 5;
        channel(false);
        fill(billing, EVENT, "a", 100);
        now += Duration.ofMinutes(1).toNanos();
        size = 3;

        assertThat(ask(EVENT, "b")).isEqualTo(Answer.BEGIN);
        now += Duration.ofMinutes(1).toNanos();
        assertThat(ask(EVENT, "b")).isEqualTo(Answer.POSTPONE);
    }

    @Test
    void aCallThatEndsReturnsItsConnectionOnce() {
        size = 5;
        channel(false);
        fill(billing, EVENT, "", 30);
        ConsumerTurn ended = running.remove(0);
        ended.leave();
        ended.leave();

        assertThat(fill(billing, EVENT, "", 1)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"100, 6", "5, 3"})
    void callsThatHoldAllThreadsOrConnectionsAreReportedOnceTheyAreStuck(int poolSize, int calls) {
        size = poolSize;
        channel(true);
        fill(billing, NEW_COPY, "", 100);
        running.subList(1, calls).forEach(ConsumerTurn::stuck);
        assertThat(billing.stoppingCalls()).isZero();

        running.get(0).stuck();

        assertThat(billing.stoppingCalls()).isEqualTo(calls);
        assertThat(shipping.stoppingCalls()).isZero();
    }
}
