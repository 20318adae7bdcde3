package org.eeoutbox.simulation.oracle;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.eeoutbox.simulation.oracle.Step.Kind;
import org.eeoutbox.simulation.oracle.Step.Result;

/**
 * Decides whether an invocation has used an attempt. A timeout or an outage can begin or end just outside it, so there are two
 * answers: whether it may have, and whether it must have. Timeouts are known by their interrupts, and not by measuring time.
 */
record Invocations(Facts facts) {

    /** After this time, an interrupted call that has not returned fails its event's retries without further calls. */
    private static final Duration STUCK = Duration.ofSeconds(1);

    /** The invocations outside batches that have begun during a delivery by the broker or the relay. */
    List<Step> during(Step delivery) {
        boolean ofCopy = delivery.consumer != null;
        return facts.history()
                .where(step -> step.kind == Kind.INVOKE
                        && !step.batched
                        && step.fromCopy == ofCopy
                        && step.hasRequestOf(delivery)
                        && (!ofCopy || step.consumer == delivery.consumer)
                        && step.node.equals(delivery.node)
                        && step.isAbout(requireNonNull(delivery.event))
                        && delivery.covers(step.start));
    }

    /** Empty if the inbox has found a duplicate, or has failed. */
    Optional<Step> callOf(Step invocation) {
        return facts
                .history()
                .where(step ->
                        step.kind == Kind.CALL && step.thread == invocation.thread && invocation.covers(step.start))
                .stream()
                .findFirst();
    }

    boolean isPermanent(Step invocation) {
        return callOf(invocation).filter(call -> call.permanent).isPresent();
    }

    boolean isWait(Step invocation) {
        return callOf(invocation).filter(call -> call.askedWait != null).isPresent();
    }

    /** Whether the thread was interrupted between the beginning and the end of the step. */
    boolean wasInterrupted(Step step) {
        return wasInterrupted(step.thread, step.start, step.end);
    }

    /** An interrupt between two invocations of a thread may belong to either. */
    boolean mayHaveBeenInterrupted(Step invocation) {
        long from = 0;
        long to = Step.OPEN;
        for (Step other : facts.history().where(step -> step.kind == Kind.INVOKE && step.thread == invocation.thread)) {
            from = other.start < invocation.start ? other.end : from;
            to = other.start > invocation.start ? Math.min(to, other.start) : to;
        }
        return wasInterrupted(invocation.thread, from, to);
    }

    private boolean wasInterrupted(long thread, long from, long to) {
        return facts.history()
                .has(step ->
                        step.kind == Kind.INTERRUPT && step.thread == thread && from < step.start && step.start < to);
    }

    /** The outbox has decided whose fault a failure was by the end of the delivery, or by the consumer's next invocation. */
    private long decidedBy(Step invocation, Step delivery) {
        return during(delivery).stream()
                .filter(next -> next.thread == invocation.thread || next.consumer == invocation.consumer)
                .filter(next -> next.start > invocation.end)
                .mapToLong(next -> next.start)
                .findFirst()
                .orElse(Math.max(delivery.end, invocation.end));
    }

    boolean mayCount(Step invocation, Step delivery) {
        long decided = decidedBy(invocation, delivery);
        boolean inOutage = facts.history()
                .has(step -> step.kind == Kind.OUTAGE
                        && step.node.equals(invocation.node)
                        && step.start < invocation.start
                        && step.end > decided);
        return mayHaveBeenInterrupted(invocation)
                || (invocation.result != Result.OK && !isWait(invocation) && !inOutage);
    }

    /** The consumer has thrown something other than a wait, or has timed out, and its node was healthy. */
    boolean mustCount(Step invocation, Step delivery) {
        boolean thrown = callOf(invocation)
                .filter(call -> call.throwsItself && call.askedWait == null)
                .isPresent();
        long decided = decidedBy(invocation, delivery);
        return (thrown || wasInterrupted(invocation))
                && !facts.history()
                        .has(step -> step.node.equals(invocation.node)
                                && (step.kind == Kind.OUTAGE
                                        ? step.start < decided && step.end > invocation.start
                                        : step.kind == Kind.NODE && step.end < decided));
    }

    /** The causes are an unknown type, an unknown tenant, a stuck call, and the order check of a consumer that skips the type. */
    boolean mayFailWithoutInvocation(Step send) {
        Event event = requireNonNull(send.event);
        boolean someoneSkips = send.consumer == null || !send.consumer.takes(event);
        return (facts.rules().unknown() == Rules.Unknown.FAILS && !facts.isTakenOn(send.node, event))
                || (facts.rules().rejectsLate() && someoneSkips)
                || mayHaveBeenStuck(send)
                || facts.history()
                        .has(step -> step.kind == Kind.NO_TENANT
                                && step.note.equals(event.tenant())
                                && step.start < send.end
                                && step.end > send.start);
    }

    /**
     * Whether a direct call or invocation was so slow that its event can have gone on without it. Another node then does not know how it
     * has ended, and neither does the original if the consumer is no longer diverted. The node's clock also runs just before and after
     * the invocation, so half of the limit is enough.
     */
    boolean mayHaveBeenLeftBehind(Step call) {
        Duration limit = facts.rules().divertsAfter().orElse(null);
        if (limit == null || call.fromCopy || !requireNonNull(call.consumer).hasInbox()) {
            return false;
        }
        Step invocation = facts
                .history()
                .where(step -> step.kind == Kind.INVOKE && step.thread == call.thread && step.covers(call.start))
                .stream()
                .findFirst()
                .orElse(call);
        return !invocation.startedAt.plus(limit.dividedBy(2)).isAfter(invocation.endedAt)
                || facts.history().has(step -> step.kind == Kind.TIME_PASSES && invocation.covers(step.start));
    }

    /** Whether attempts can have been used without an invocation, because an earlier one has ignored its interrupt. */
    boolean mayHaveBeenStuck(Step delivery) {
        List<Step> steps = facts.history()
                .where(step -> step.isAbout(requireNonNull(delivery.event)) && step.start < delivery.end);
        return facts.rules().timeout().isPresent()
                && Duration.between(steps.get(0).startedAt, delivery.endedAt).compareTo(STUCK) >= 0
                && facts
                        .history()
                        .where(step -> step.kind == Kind.INVOKE
                                && step.hasRequestOf(delivery)
                                && step.node.equals(delivery.node)
                                && step.isAbout(requireNonNull(delivery.event)))
                        .stream()
                        .anyMatch(this::mayHaveBeenInterrupted);
    }
}
