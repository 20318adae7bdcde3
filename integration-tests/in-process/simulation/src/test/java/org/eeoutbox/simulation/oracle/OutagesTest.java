package org.eeoutbox.simulation.oracle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.simulation.oracle.Consumer.BILLING;
import static org.eeoutbox.simulation.oracle.Consumer.MAILER;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.eeoutbox.simulation.oracle.Step.Kind;
import org.eeoutbox.simulation.oracle.Step.Result;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Breaks the promises from number 13 on. The consumer has two attempts. */
class OutagesTest {

    private static final UnaryOperator<Step> FAILS = Step::throwsItself;

    private final History history = new History();
    private final Event event = newEvent("");

    private Event newEvent(String tenant) {
        String name = "p" + history.tick();
        return new Event(name, name, name, tenant, Event.PLACED, Event.Origin.ORDERED, 1);
    }

    private Step about(Kind kind, Event about, String node) {
        return history.step(kind)
                .of(about)
                .consumer(BILLING)
                .on(node)
                .as(about.tenant())
                .fromCopy(true);
    }

    private Step ofRow(Kind kind, Event about, String node) {
        return about(kind, about, node)
                .row(new UUID(0, about.name().hashCode()))
                .begin();
    }

    private void send(Event copy, String node, UnaryOperator<Step> ending) {
        Step send = ofRow(Kind.SEND, copy, node);
        Step invocation = about(Kind.INVOKE, copy, node).begin();
        Step call = ending.apply(about(Kind.CALL, copy, node).begin());
        List.of(call, invocation, send).forEach(step -> step.end(call.throwsItself ? Result.FAILED : Result.OK));
    }

    private List<Integer> broken(boolean breaker) {
        Rules rules = new Rules(
                false,
                Rules.Exhausted.PARKED,
                Rules.Order.WARN,
                Rules.Unknown.SKIPPED,
                Optional.empty(),
                OracleTest.TWO_ATTEMPTS,
                Optional.empty(),
                breaker);
        return new Oracle(rules, history, List.of())
                .violations(List.of()).stream()
                        .map(Violation::promise)
                        .filter(promise -> promise >= MessageAttempts.PROMISE)
                        .distinct()
                        .toList();
    }

    /** Four aggregates fail, and then comes a fifth call of this kind. The event under test is the sixth aggregate. */
    private void afterOtherAggregates(String fifth) {
        for (int i = 0; i < 4; i++) {
            send(newEvent(""), "n1", FAILS);
        }
        send(
                newEvent(fifth.equals("other tenant") ? "globex" : ""),
                fifth.equals("other node") ? "n2" : "n1",
                fifth.equals("succeeds") ? call -> call : FAILS);
    }

    @ParameterizedTest
    @CsvSource({"fails, true", "succeeds, false", "other tenant, false", "other node, false"})
    void anOpenBreakerMustNotQuarantine(String fifth, boolean open) {
        afterOtherAggregates(fifth);
        send(event, "n1", FAILS);
        send(event, "n1", FAILS);
        ofRow(Kind.QUARANTINED, event, "");

        assertThat(broken(true)).isEqualTo(open ? List.of(Breakers.PROMISE) : List.of());
        assertThat(broken(false)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"fails, true", "succeeds, false", "other tenant, false", "other node, false"})
    void onlyAnOpenBreakerAllowsFurtherCalls(String fifth, boolean open) {
        afterOtherAggregates(fifth);
        for (int i = 0; i < 3; i++) {
            send(event, "n1", FAILS);
        }

        assertThat(broken(true)).isEqualTo(open ? List.of() : List.of(MessageAttempts.PROMISE));
        assertThat(broken(false)).containsExactly(MessageAttempts.PROMISE);
    }

    @ParameterizedTest
    @CsvSource({"false, true, true", "false, false, false", "true, true, false"})
    void exactlyTheLastAttemptQuarantines(boolean first, boolean second, boolean kept) {
        send(event, "n1", call -> call.toldLastAttempt(first).throwsItself());
        send(event, "n1", call -> call.toldLastAttempt(second).throwsItself());
        ofRow(Kind.QUARANTINED, event, "");

        assertThat(broken(false)).isEqualTo(kept ? List.of() : List.of(LastAttempts.PROMISE));
    }

    @Test
    void aCallWhoseFailureParksIsNoLastAttempt() {
        about(Kind.CALL, event, "n1").fromCopy(false).toldLastAttempt(true).begin();

        assertThat(broken(false)).containsExactly(LastAttempts.PROMISE);
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void newEventsMustNotKeepWaitingForASickConsumerOrBeParkedForAHealthyOne(boolean parked) {
        Progress progress = new Progress(history);
        List<Event> events = new ArrayList<>();
        while (events.size() <= Progress.TOLERATED) {
            assertThat(progress.notDiverted(BILLING, events)).isEmpty();
            assertThat(progress.stillDiverted(BILLING, events)).isEmpty();
            Event next = newEvent("");
            events.add(next);
            about(Kind.INVOKE, next, "n1").fromCopy(parked).begin();
        }

        assertThat(progress.notDiverted(BILLING, events).isEmpty()).isEqualTo(parked);
        assertThat(progress.stillDiverted(BILLING, events).isPresent()).isEqualTo(parked);
        assertThat(progress.hasReached(BILLING, events.get(0))).isTrue();
        assertThat(progress.hasReached(MAILER, events.get(0))).isFalse();
    }
}
