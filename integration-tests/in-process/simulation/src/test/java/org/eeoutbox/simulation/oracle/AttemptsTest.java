package org.eeoutbox.simulation.oracle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.simulation.oracle.Consumer.BILLING;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.simulation.oracle.Rules.Exhausted;
import org.eeoutbox.simulation.oracle.Step.Kind;
import org.eeoutbox.simulation.oracle.Step.Result;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Breaks the promises from number 7 on. The consumer has two attempts. */
class AttemptsTest {

    private static final UUID ROW = UUID.randomUUID();
    private static final String CASES = """
            fails fails,                true
            fails,                      false
            fails fails fails,          false
            permanent,                  true
            fails waits,                false
            waits fails waits fails,    true
            fails outage,               false
            outage fails outage fails,  true
            batch fails,                false
            batch fails fails,          true
            fails timeout,              true
            timeout timeout timeout,    false
            """;

    private final History history = new History();
    private final List<Effect> effects = new ArrayList<>();
    private final Event event = produce("a1");

    private Event produce(String name) {
        history.step(Kind.DEPLOYED).consumer(BILLING).begin();
        Event produced = new Event(name, name, "a", "", Event.PLACED, Event.Origin.UNORDERED, 0);
        history.step(Kind.PRODUCE).of(produced).begin();
        return produced;
    }

    private List<Integer> broken(boolean local, Exhausted exhausted) {
        return broken(local, exhausted, Optional.empty());
    }

    private List<Integer> broken(boolean local, Exhausted exhausted, Optional<Duration> divertsAfter) {
        Rules rules = new Rules(
                local,
                exhausted,
                Rules.Order.WARN,
                Rules.Unknown.SKIPPED,
                Optional.empty(),
                OracleTest.TWO_ATTEMPTS,
                divertsAfter,
                false);
        return new Oracle(rules, history, effects)
                .violations(List.of()).stream()
                        .map(Violation::promise)
                        .filter(promise -> promise >= MessageAttempts.PROMISE)
                        .distinct()
                        .toList();
    }

    private Step begin(Kind kind) {
        return history.step(kind).of(event).consumer(BILLING).begin();
    }

    /** Returns what ends the outage, if there is one. */
    private Runnable invoke(String how) {
        Step outage =
                history.step(how.equals("outage") ? Kind.OUTAGE : Kind.NOTE).begin();
        Step invocation = begin(Kind.INVOKE).batched(how.equals("batch"));
        Step call = begin(Kind.CALL);
        switch (how) {
            case "waits" -> call.throwsItself().asksToWait(Duration.ZERO);
            case "permanent" -> call.throwsItself().failsForGood();
            case "timeout" -> history.step(Kind.INTERRUPT).begin();
            default -> call.throwsItself();
        }
        call.end(Result.FAILED);
        invocation.end(Result.FAILED);
        return () -> outage.end(Result.OK);
    }

    @ParameterizedTest
    @CsvSource({"1, false", "5000, true"})
    void onlyASlowCallCanHaveBeenLeftBehindHoweverOldItsEventIs(int millis, boolean allowed) {
        history.step(Kind.RECEIVE).of(event).begin();
        invoke("fails");
        for (Step step : history.where(any -> true)) {
            step.startedAt = step.startedAt.minusSeconds(60);
            step.endedAt = step.isOpen() ? step.endedAt : step.startedAt.plusMillis(millis);
        }
        invoke("fails");

        assertThat(broken(false, Exhausted.PARKED, Optional.of(Duration.ofSeconds(5))))
                .isEqualTo(allowed ? List.of() : List.of(MessageAttempts.PROMISE));
    }

    @ParameterizedTest
    @CsvSource(textBlock = CASES)
    void aMessageIsNackedAfterItsAttempts(String calls, boolean allowed) {
        Step message = history.step(Kind.RECEIVE).of(event).begin();
        Runnable endOutage = () -> {};
        for (String call : calls.split(" ", -1)) {
            endOutage.run();
            endOutage = invoke(call);
        }
        message.end(Result.FAILED);

        assertThat(broken(false, Exhausted.DEAD_LETTERED)).isEqualTo(allowed ? List.of() : List.of(7));
    }

    @ParameterizedTest
    @CsvSource(textBlock = CASES)
    void aRowIsQuarantinedAfterItsAttempts(String calls, boolean allowed) {
        for (String call : calls.split(" ", -1)) {
            Step send = history.step(Kind.SEND).of(event).row(ROW).begin();
            Runnable endOutage = invoke(call);
            send.end(Result.FAILED);
            endOutage.run();
        }
        history.step(Kind.QUARANTINED).of(event).row(ROW).begin();

        assertThat(broken(true, Exhausted.STAYS)).isEqualTo(allowed ? List.of() : List.of(7));
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void aRowIsNotBlamedForTheLastAttemptOfAnotherRowOfItsEvent(boolean ownIsLast) {
        Step other = history.step(Kind.SEND).of(event).row(UUID.randomUUID()).begin();
        Step own = history.step(Kind.SEND).of(event).row(ROW).begin();
        invoke("fails");
        invoke("fails");
        own.end(Result.FAILED);
        other.end(Result.FAILED);
        List<Step> calls = history.where(step -> step.kind == Kind.CALL);
        calls.get(0).toldLastAttempt(true);
        calls.get(1).toldLastAttempt(ownIsLast);

        history.step(Kind.SEND).of(event).row(ROW).begin();

        assertThat(broken(true, Exhausted.STAYS).contains(LastAttempts.PROMISE)).isEqualTo(ownIsLast);
    }

    @Test
    void anAckMustNotPassAnEarlierMessageOfItsPartition() {
        history.step(Kind.RECEIVE).of(event).assignment("p0").begin();

        history.step(Kind.RECEIVE).of(produce("a2")).assignment("p1").begin().end(Result.OK);
        assertThat(broken(false, Exhausted.STAYS)).isEmpty();
        history.step(Kind.RECEIVE).of(produce("a3")).assignment("p0").begin().end(Result.OK);
        assertThat(broken(false, Exhausted.STAYS)).containsExactly(8);
    }

    @Test
    void aRunningCallMayFinishAfterARevocationButNoOtherMayFollow() {
        history.step(Kind.RECEIVE).of(event).assignment("p0").begin();
        Step running = begin(Kind.INVOKE);
        history.step(Kind.REVOKE).assignment("p0").begin();
        running.end(Result.FAILED);

        assertThat(broken(false, Exhausted.STAYS)).isEmpty();
        begin(Kind.INVOKE);
        assertThat(broken(false, Exhausted.STAYS)).containsExactly(8);
    }

    @Test
    void anInterruptedCallMustNotCommit() {
        Step call = begin(Kind.CALL);
        history.step(Kind.INTERRUPT).begin();
        Effect effect = call.effect();
        call.end(Result.OK);

        assertThat(broken(false, Exhausted.STAYS)).isEmpty();
        effects.add(effect);
        assertThat(broken(false, Exhausted.STAYS)).containsExactly(9);
    }

    @Test
    void aCallRunsAsItsEventsTenant() {
        begin(Kind.CALL).as("globex");

        assertThat(broken(false, Exhausted.STAYS)).containsExactly(10);
    }
}
