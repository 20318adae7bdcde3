package org.eeoutbox.simulation.oracle;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.simulation.oracle.Consumer.BILLING;
import static org.eeoutbox.simulation.oracle.Consumer.MAILER;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.eeoutbox.simulation.oracle.Rules.Exhausted;
import org.eeoutbox.simulation.oracle.Rules.Order;
import org.eeoutbox.simulation.oracle.Rules.Unknown;
import org.eeoutbox.simulation.oracle.Step.Kind;
import org.eeoutbox.simulation.oracle.Step.Result;
import org.junit.jupiter.api.Test;

/** A simulation that passes shows nothing about its oracle, so each promise is broken here once. */
class OracleTest {

    static final Map<Consumer, Integer> TWO_ATTEMPTS =
            Map.of(BILLING, 2, MAILER, 2, Consumer.INVOICING, 2, Consumer.REFUNDS, 2);

    private static final UUID ROW = UUID.randomUUID();

    private final History history = new History();
    private final List<Effect> effects = new ArrayList<>();
    private Rules rules = rules(false, Order.WARN);

    private static Rules rules(boolean local, Order order) {
        return new Rules(
                local,
                Exhausted.PARKED,
                order,
                Unknown.SKIPPED,
                Optional.empty(),
                TWO_ATTEMPTS,
                Optional.empty(),
                false);
    }

    private void deploy(Consumer consumer) {
        history.step(Kind.DEPLOYED).consumer(consumer).begin();
    }

    private Event produce(long sequence) {
        Event event = new Event("a" + sequence, "id" + sequence, "a", "", Event.PLACED, Event.Origin.ORDERED, sequence);
        history.step(Kind.PRODUCE).of(event).begin();
        return event;
    }

    private Event receive(Event event) {
        history.step(Kind.RECEIVE).of(event).begin().end(Result.OK);
        return event;
    }

    private void process(Consumer consumer, Event... events) {
        for (Event event : events) {
            Step call = history.step(Kind.CALL).of(event).consumer(consumer).begin();
            effects.add(new Effect(consumer, event, history.tick()));
            call.end(Result.OK);
        }
    }

    private void operate(Kind kind, Event event) {
        history.step(kind).of(event).row(ROW).begin().end(Result.OK);
    }

    private static Row copy(Consumer consumer, Event event) {
        return new Row(ROW, "orders@" + consumer, consumer, event, false, "quarantined", "", "");
    }

    private static Row request(Consumer consumer, Event event) {
        return new Row(ROW, "orders@" + consumer, consumer, event, true, "quarantined", "", "");
    }

    private void onRequest(Kind kind, Consumer consumer, Event event) {
        Step step = history.step(kind).of(event).consumer(consumer).request(ROW).begin();
        if (kind == Kind.CALL) {
            effects.add(step.effect());
        }
        step.end(Result.OK);
    }

    private Oracle oracle() {
        return new Oracle(rules, history, effects);
    }

    private List<Integer> broken(Row... rows) {
        return oracle().violations(List.of(rows)).stream()
                .map(Violation::promise)
                .toList();
    }

    @Test
    void anAckedEventMustBeProcessedOrKeptForItsConsumerOrDiscarded() {
        deploy(BILLING);
        Event event = receive(produce(1));

        assertThat(broken()).containsExactly(1);
        assertThat(broken(copy(MAILER, event))).containsExactly(1);
        assertThat(broken(copy(BILLING, event))).isEmpty();
        operate(Kind.DISCARD, event);
        assertThat(broken()).isEmpty();
    }

    @Test
    void onlyAConsumerWithoutTheInboxMayRepeatAnEffect() {
        Event event = receive(produce(1));

        process(MAILER, event, event);
        assertThat(broken()).isEmpty();
        process(BILLING, event, event);
        assertThat(broken()).containsExactly(2);
    }

    @Test
    void aRequestMustBeCarriedOutOrKeptOrDiscarded() {
        Event event = receive(produce(1));
        process(BILLING, event);
        onRequest(Kind.REPROCESS, BILLING, event);

        assertThat(broken()).containsExactly(11);
        assertThat(broken(request(BILLING, event))).isEmpty();
        onRequest(Kind.DISCARD, BILLING, event);
        assertThat(broken()).isEmpty();
    }

    @Test
    void aRequestRepeatsTheEffectOnceAndOnlyForItsConsumer() {
        Event event = receive(produce(1));
        process(BILLING, event);
        onRequest(Kind.REPROCESS, BILLING, event);

        onRequest(Kind.CALL, BILLING, event);
        assertThat(broken()).isEmpty();
        onRequest(Kind.CALL, BILLING, event);
        assertThat(broken()).containsExactly(11);

        effects.clear();
        onRequest(Kind.CALL, MAILER, event);
        assertThat(oracle().violations(List.of()))
                .extracting(Violation::text)
                .containsExactly("mailer was called again with a1 without a request.");
    }

    @Test
    void theInboxIgnoresAnEventThatItHasOnlyReprocessed() {
        Event event = receive(produce(1));
        onRequest(Kind.REPROCESS, BILLING, event);
        onRequest(Kind.CALL, BILLING, event);

        assertThat(broken()).isEmpty();
        process(BILLING, event);
        assertThat(broken()).containsExactly(11);
    }

    @Test
    void aRequestDoesNotExcuseTheLossOfItsEvent() {
        deploy(BILLING);
        Event event = receive(produce(1));
        onRequest(Kind.REPROCESS, BILLING, event);

        assertThat(broken(request(BILLING, event))).containsExactly(1);
        onRequest(Kind.CALL, BILLING, event);
        onRequest(Kind.DISCARD, BILLING, event);
        assertThat(broken()).containsExactly(1);
    }

    @Test
    void aSkipExcusesOnlyWhatPassesAfterIt() {
        deploy(BILLING);
        Event first = receive(produce(1));
        Event second = receive(produce(2));
        Event third = receive(produce(3));

        process(BILLING, second);
        operate(Kind.SKIP, first);
        process(BILLING, third, first);

        assertThat(oracle().violations(List.of()))
                .extracting(Violation::text)
                .containsExactly("billing has processed a2 before a1.");
    }

    @Test
    void aLateEventComesLastUnlessTheInboxRejectsGaps() {
        deploy(BILLING);
        Event first = receive(produce(1));
        Event second = produce(2);
        Event third = receive(produce(3));
        receive(second);
        process(BILLING, first, third, second);

        assertThat(broken()).isEmpty();
        rules = rules(false, Order.REJECT);
        assertThat(broken()).containsExactly(3);

        effects.clear();
        process(BILLING, first, second, third);
        assertThat(broken()).isEmpty();
        rules = rules(false, Order.WARN);
        assertThat(broken()).containsExactly(3);
    }

    @Test
    void aReplayKeepsItsOrder() {
        rules = rules(true, Order.WARN);
        Event first = produce(1);
        Event second = produce(2);
        process(MAILER, first, second);
        history.step(Kind.REPLAY).aggregate("a").begin().end(Result.OK);

        Step slow = history.step(Kind.RESEND).of(first).begin();
        Step fast = history.step(Kind.RESEND).of(second).begin();
        process(MAILER, second, first);
        fast.end(Result.OK);
        slow.end(Result.OK);

        assertThat(broken()).containsExactly(3);
    }

    @Test
    void aRunningCallMayFinishAfterAnErasureButNoOtherMayFollow() {
        rules = rules(true, Order.WARN);
        Event event = produce(1);
        history.step(Kind.SEND).of(event).row(ROW).begin();
        Step running = history.step(Kind.CALL).of(event).consumer(BILLING).begin();
        history.step(Kind.ERASE).aggregate("a").begin().end(Result.OK);
        running.end(Result.OK);

        assertThat(broken()).isEmpty();
        assertThat(broken(copy(BILLING, event))).containsExactly(4);
        process(MAILER, event);
        assertThat(broken()).containsExactly(4);
    }

    @Test
    void aDiscardedCopyReturnsOnlyWithARedelivery() {
        Event event = receive(produce(1));
        history.step(Kind.DISCARD).of(event).consumer(BILLING).row(ROW).begin().end(Result.OK);
        history.step(Kind.SEND).of(event).consumer(BILLING).row(ROW).begin();

        assertThat(broken()).containsExactly(4);
        receive(event);
        assertThat(broken()).isEmpty();
    }

    @Test
    void onlyALateEventNeedsToBeDiscarded() {
        rules = rules(false, Order.REJECT);
        deploy(BILLING);
        Event first = produce(1);
        process(BILLING, receive(produce(2)));
        receive(first);
        Event third = receive(produce(3));

        assertThat(oracle().isHopeless(copy(BILLING, first), Set.of(BILLING))).isTrue();
        assertThat(oracle().isHopeless(copy(BILLING, third), Set.of(BILLING))).isFalse();
    }

    @Test
    void anEventAfterTheDrainMustBeTriedBeforeItIsParked() {
        deploy(BILLING);
        Event probe = receive(produce(1));
        history.step(Kind.CALL).of(probe).consumer(BILLING).fromCopy(true).begin();

        assertThat(oracle().undrained(probe)).map(Violation::promise).contains(5);
    }

    private void fail(Event event, UnaryOperator<Step> how) {
        Step invocation = history.step(Kind.INVOKE).of(event).consumer(BILLING).begin();
        how.apply(history.step(Kind.CALL).of(event).consumer(BILLING).begin()).end(Result.FAILED);
        invocation.end(Result.FAILED);
    }

    @Test
    void aWaitMustNotEndEarly() {
        deploy(BILLING);
        Event event = receive(produce(1));
        fail(event, call -> call.asksToWait(Duration.ofDays(1)));
        process(BILLING, event);

        assertThat(broken()).containsExactly(6);
    }

    @Test
    void onlyAnOperatorRetriesAPermanentFailure() {
        deploy(BILLING);
        Event republished = receive(produce(1));
        fail(republished, Step::failsForGood);
        operate(Kind.REPUBLISH, republished);
        process(BILLING, republished);
        assertThat(broken()).isEmpty();

        Event retried = receive(produce(2));
        fail(retried, Step::failsForGood);
        process(BILLING, retried);
        assertThat(broken()).containsExactly(6);
    }

    @Test
    void aWaitIsNoReasonToSkipAnEvent() {
        rules = new Rules(
                false,
                Exhausted.DROPPED,
                Order.WARN,
                Unknown.SKIPPED,
                Optional.empty(),
                TWO_ATTEMPTS,
                Optional.empty(),
                false);
        deploy(BILLING);
        fail(receive(produce(1)), call -> call.asksToWait(Duration.ZERO));

        assertThat(broken()).containsExactly(1, 7);
    }

    @Test
    void itUsesNoCodeOfTheProduct() {
        String own = Oracle.class.getPackageName();
        classes()
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(own, "java..", "org.jspecify..")
                .check(new ClassFileImporter()
                        .withImportOption(new ImportOption.DoNotIncludeTests())
                        .importPackages(own));
    }
}
