package org.eeoutbox.simulation.oracle;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.stream.Stream;
import org.eeoutbox.simulation.oracle.Step.Kind;
import org.eeoutbox.simulation.oracle.Step.Result;
import org.jspecify.annotations.Nullable;

/**
 * Promise 14: an open circuit breaker quarantines nothing. Each node has one for each consumer and tenant. Its state is derived
 * from the calls, and since a node counts a call some time after its end, there are two answers: may be open, and must be open.
 */
record Breakers(Facts facts, Invocations invocations) {

    static final int PROMISE = 14;

    /** It opens when more aggregates than this have failed without a success in between. */
    private static final int FEW = 5;

    /** An outage may still quarantine an event by a call that began before the breaker opened. */
    Stream<Violation> violations() {
        LastAttempts last = new LastAttempts(facts, invocations);
        return facts.history().where(step -> step.kind == Kind.QUARANTINED && step.consumer != null).stream()
                .flatMap(seen -> last.sendThatQuarantined(seen).stream())
                .filter(this::wasOpenThroughout)
                .map(send -> new Violation(
                        PROMISE,
                        "",
                        send.event + " was quarantined while the circuit breaker of " + send.consumer + " on "
                                + send.node + " must have been open."));
    }

    /** For the send of a parked copy. */
    boolean wasOpenThroughout(Step send) {
        List<Step> all = sharingBreaker(send.consumer, send);
        long lastSuccess = all.stream()
                .filter(each -> each.result == Result.OK && each.start < send.end)
                .filter(each -> invocations.callOf(each).isPresent())
                .mapToLong(this::countedBy)
                .max()
                .orElse(0);
        return all.stream()
                        .filter(each -> !each.batched && each.start > lastSuccess && countedBy(each) < send.start)
                        .filter(each -> isOrdinaryFailure(each) && (lastSuccess == 0 || !mayBeRetry(each)))
                        .map(each -> each.aggregate)
                        .distinct()
                        .count()
                > FEW;
    }

    /** Soon after a success, a copy that fails again is taken for a poison event, and does not count. */
    private boolean mayBeRetry(Step invocation) {
        return invocation.fromCopy
                && facts.history()
                        .has(step -> step.kind == Kind.INVOKE
                                && step.fromCopy
                                && step.consumer == invocation.consumer
                                && step.start < invocation.start
                                && step.isAbout(requireNonNull(invocation.event)));
    }

    private boolean isOrdinaryFailure(Step invocation) {
        return !invocations.isPermanent(invocation)
                && !invocations.isWait(invocation)
                && invocation.result == Result.FAILED
                && deliveriesOf(invocation).stream().allMatch(delivery -> invocations.mustCount(invocation, delivery));
    }

    /** At any time during a delivery. An event that is in no order may count as an aggregate of its own. */
    boolean mayHaveBeenOpen(@Nullable Consumer consumer, Step send) {
        List<Step> all = sharingBreaker(consumer, send);
        long lastSuccess = all.stream()
                .filter(each -> isCertainSuccess(each) && countedBy(each) < send.start)
                .mapToLong(each -> each.start)
                .max()
                .orElse(0);
        return all.stream()
                        .filter(each -> each.start < send.end && countedBy(each) > lastSuccess)
                        .filter(each -> !isCertainSuccess(each))
                        .map(each -> requireNonNull(each.event))
                        .map(event -> event.isOrderedWith(event) ? event.aggregate() : event.name())
                        .distinct()
                        .count()
                > FEW;
    }

    private boolean isCertainSuccess(Step invocation) {
        return invocation.result == Result.OK
                && !invocation.batched
                && invocations.callOf(invocation).isPresent()
                && !invocations.mayHaveBeenInterrupted(invocation);
    }

    private List<Step> sharingBreaker(@Nullable Consumer consumer, Step send) {
        String tenant = requireNonNull(send.event).tenant();
        return facts.history()
                .where(step -> facts.rules().breaker()
                        && step.kind == Kind.INVOKE
                        && step.consumer == consumer
                        && step.node.equals(send.node)
                        && requireNonNull(step.event).tenant().equals(tenant));
    }

    /** The node has counted an invocation when the deliveries that it may belong to have ended. */
    private long countedBy(Step invocation) {
        return deliveriesOf(invocation).stream()
                .mapToLong(delivery -> Math.max(delivery.end, invocation.end))
                .max()
                .orElse(Step.OPEN);
    }

    private List<Step> deliveriesOf(Step invocation) {
        return facts.history()
                .where(step -> (step.kind == Kind.RECEIVE || step.isSend())
                        && step.covers(invocation.start)
                        && (step.consumer != null) == invocation.fromCopy
                        && step.node.equals(invocation.node)
                        && step.isAbout(requireNonNull(invocation.event)));
    }
}
