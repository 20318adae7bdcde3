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
final class Breakers {

    static final int PROMISE = 14;

    /** It opens when more aggregates than this have failed without a success in between. */
    private static final int FEW = 5;

    /**
     * What an invocation means to its breaker. A duplicate means nothing.
     *
     * @param countedBy the end of the deliveries that it may belong to
     * @param mayBeRetry soon after a success, a copy that fails again is taken for a poison event, and does not count
     */
    private record Evidence(
            Step step, long countedBy, boolean maySucceed, boolean mustSucceed, boolean mustFail, boolean mayBeRetry) {}

    private final Facts facts;
    private final Invocations invocations;
    private final List<Evidence> evidence;

    Breakers(Facts facts, Invocations invocations) {
        this.facts = facts;
        this.invocations = invocations;
        this.evidence = facts.history().where(step -> facts.rules().breaker() && step.kind == Kind.INVOKE).stream()
                .map(this::judge)
                .toList();
    }

    private Evidence judge(Step invocation) {
        Event event = requireNonNull(invocation.event);
        List<Step> ofEvent = facts.history().where(step -> step.isAbout(event) && step.start < invocation.start);
        List<Step> deliveries = ofEvent.stream()
                .filter(step -> (step.kind == Kind.RECEIVE || step.isSend())
                        && step.covers(invocation.start)
                        && (step.consumer != null) == invocation.fromCopy
                        && step.node.equals(invocation.node))
                .toList();
        long countedBy = deliveries.stream()
                .mapToLong(delivery -> Math.max(delivery.end, invocation.end))
                .max()
                .orElse(Step.OPEN);
        boolean returned =
                invocation.result == Result.OK && invocations.callOf(invocation).isPresent();
        boolean failed = invocation.result == Result.FAILED
                && !invocation.batched
                && !invocations.isPermanent(invocation)
                && !invocations.isWait(invocation)
                && deliveries.stream().allMatch(delivery -> invocations.mustCount(invocation, delivery));
        boolean again = invocation.fromCopy
                && ofEvent.stream()
                        .anyMatch(step ->
                                step.kind == Kind.INVOKE && step.fromCopy && step.consumer == invocation.consumer);
        boolean succeeded = returned && !invocation.batched && !invocations.mayHaveBeenInterrupted(invocation);
        return new Evidence(invocation, countedBy, returned, succeeded, failed, again);
    }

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
        List<Evidence> all = until(send.consumer, send);
        long lastSuccess = all.stream()
                .filter(Evidence::maySucceed)
                .mapToLong(Evidence::countedBy)
                .max()
                .orElse(0);
        return areMany(all.stream()
                .filter(each -> each.step().start > lastSuccess && each.countedBy() < send.start)
                .filter(each -> each.mustFail() && (lastSuccess == 0 || !each.mayBeRetry()))
                .map(each -> each.step().aggregate));
    }

    /** At any time during a delivery. An event that is in no order may count as an aggregate of its own. */
    boolean mayHaveBeenOpen(@Nullable Consumer consumer, Step delivery) {
        List<Evidence> all = until(consumer, delivery);
        long lastSuccess = all.stream()
                .filter(each -> each.mustSucceed() && each.countedBy() < delivery.start)
                .mapToLong(each -> each.step().start)
                .max()
                .orElse(0);
        return areMany(all.stream()
                .filter(each -> !each.mustSucceed() && each.countedBy() > lastSuccess)
                .map(each -> requireNonNull(each.step().event))
                .map(event -> event.isOrderedWith(event) ? event.aggregate() : event.name()));
    }

    private static boolean areMany(Stream<String> aggregates) {
        return aggregates.distinct().count() > FEW;
    }

    /** For the breaker of the delivery's node and tenant, until the delivery's end. */
    private List<Evidence> until(@Nullable Consumer consumer, Step delivery) {
        String tenant = requireNonNull(delivery.event).tenant();
        return evidence.stream()
                .filter(each -> each.step().consumer == consumer
                        && each.step().start < delivery.end
                        && each.step().node.equals(delivery.node)
                        && requireNonNull(each.step().event).tenant().equals(tenant))
                .toList();
    }
}
