package org.eeoutbox.simulation.oracle;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.eeoutbox.simulation.oracle.Step.Kind;
import org.eeoutbox.simulation.oracle.Step.Result;

/** Finds the outcomes of a history from its calls, acks, nacks and rows. Used once. */
final class Outcomes {

    /** An event waits so long for its aggregate's parked events, and an interrupted call gets so long to return. */
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final Facts facts;
    private final History history;
    private final Invocations invocations;
    private final Breakers breakers;
    private final Set<Outcome> reached = EnumSet.noneOf(Outcome.class);

    Outcomes(Facts facts) {
        this.facts = facts;
        this.history = facts.history();
        this.invocations = new Invocations(facts);
        this.breakers = new Breakers(facts, invocations);
    }

    Set<Outcome> find() {
        history.where(step -> step.kind == Kind.RECEIVE).forEach(this::ofMessage);
        history.where(Step::isSend).forEach(this::ofSend);
        history.where(step -> step.kind == Kind.INVOKE).forEach(this::ofInvocation);
        history.where(step -> step.kind == Kind.QUARANTINED).forEach(this::ofQuarantine);
        addIf(facts.stored().size() > facts.effects().size(), Outcome.REPROCESSED);
        addIf(
                history.has(step -> step.kind == Kind.REPROCESS && step.result == Result.FAILED),
                Outcome.REPROCESS_REFUSED);
        addIf(
                history.where(step -> step.kind == Kind.CONSUMER_PAUSED).stream()
                        .anyMatch(pause -> facts.effects().stream()
                                .anyMatch(effect -> effect.consumer() == pause.consumer
                                        && facts.wasProducedDuring(pause, effect.event()))),
                Outcome.PROCESSED_AFTER_PAUSE);
        return reached;
    }

    private void ofQuarantine(Step seen) {
        add(quarantined(seen));
        addIf(
                new LastAttempts(facts, invocations).sendThatQuarantined(seen).isPresent(),
                Outcome.QUARANTINED_BY_LAST_ATTEMPT);
    }

    private static Outcome quarantined(Step seen) {
        if (seen.request != null) {
            return Outcome.REQUEST_QUARANTINED;
        }
        return seen.consumer == null ? Outcome.LOCAL_EVENT_QUARANTINED : Outcome.COPY_QUARANTINED;
    }

    private void add(Outcome outcome) {
        reached.add(outcome);
    }

    private void addIf(boolean condition, Outcome outcome) {
        if (condition) {
            add(outcome);
        }
    }

    private void ofMessage(Step message) {
        List<Step> all = invocations.during(message);
        boolean acked = message.result == Result.OK;
        addIf(acked && all.stream().anyMatch(each -> each.result == Result.OK), Outcome.ACKED);
        addIf(
                message.isOpen()
                        && history.has(step -> step.kind == Kind.REVOKE && step.assignment.equals(message.assignment)),
                Outcome.DROPPED_BY_REVOCATION);
        addIf(
                acked && facts.rules().exhausted() != Rules.Exhausted.PARKED && lacksTenant(message, message.start),
                Outcome.MESSAGE_OUTLASTED_UNKNOWN_TENANT);
        for (Step failed : all) {
            if (failed.result != Result.OK
                    && all.stream().anyMatch(next -> next.consumer == failed.consumer && next.start > failed.end)) {
                addIf(invocations.mustCount(failed, message), Outcome.MESSAGE_RETRIED);
                addIf(invocations.isWait(failed), Outcome.MESSAGE_WAITED);
                addIf(isInOutage(failed), Outcome.MESSAGE_OUTLASTED_OUTAGE);
            }
            if (new MessageAttempts(facts, invocations).isGivenUp(message, requireNonNull(failed.consumer))) {
                add(givenUp(acked, all.stream().anyMatch(invocations::isPermanent)));
            }
        }
    }

    private static Outcome givenUp(boolean acked, boolean permanent) {
        if (acked) {
            return permanent ? Outcome.SKIPPED_AFTER_PERMANENT_FAILURE : Outcome.SKIPPED_AFTER_ATTEMPTS;
        }
        return permanent ? Outcome.NACKED_AFTER_PERMANENT_FAILURE : Outcome.NACKED_AFTER_ATTEMPTS;
    }

    private boolean isInOutage(Step invocation) {
        return history.has(
                step -> step.kind == Kind.OUTAGE && step.node.equals(invocation.node) && step.covers(invocation.end));
    }

    private boolean lacksTenant(Step delivery, long tick) {
        String tenant = requireNonNull(delivery.event).tenant();
        return history.has(step -> step.kind == Kind.NO_TENANT && step.note.equals(tenant) && step.covers(tick));
    }

    private void ofSend(Step send) {
        if (send.consumer != null && send.request == null) {
            ofCopy(send);
        }
        if (send.result == Result.FAILED
                && history.has(step -> step.isSend() && Objects.equals(step.row, send.row) && step.start > send.end)) {
            addIf(lacksTenant(send, send.start) && lacksTenant(send, send.end), Outcome.ROW_FAILED_FOR_UNKNOWN_TENANT);
            for (Step failed : invocations.during(send)) {
                addIf(invocations.mustCount(failed, send), Outcome.ROW_RETRIED);
                addIf(invocations.isWait(failed), Outcome.ROW_WAITED);
                addIf(failed.result != Result.OK && isInOutage(failed), Outcome.ROW_OUTLASTED_OUTAGE);
            }
        }
    }

    private void ofCopy(Step copy) {
        List<Step> earlier = history.where(step -> Objects.equals(step.event, copy.event) && step.start < copy.start);
        List<Step> direct = earlier.stream()
                .filter(step -> step.kind == Kind.INVOKE && !step.fromCopy && step.consumer == copy.consumer)
                .toList();
        for (Step failed : direct) {
            addIf(invocations.isPermanent(failed), Outcome.PARKED_AFTER_PERMANENT_FAILURE);
            addIf(invocations.isWait(failed), Outcome.PARKED_AFTER_WAIT);
            addIf(
                    failed.result != Result.OK && !invocations.isPermanent(failed) && !invocations.isWait(failed),
                    Outcome.PARKED_AFTER_FAILURE);
        }
        addIf(
                invocations.during(copy).stream().anyMatch(each -> invocations.mustCount(each, copy))
                        && breakers.wasOpenThroughout(copy),
                Outcome.FAILED_WITH_OPEN_BREAKER);
        if (direct.isEmpty()) {
            addIf(
                    facts.orderedWith(requireNonNull(copy.event)).findAny().isEmpty()
                            && history.has(step -> step.kind == Kind.SERVICE_DOWN
                                    && step.consumer == copy.consumer
                                    && step.covers(copy.start)),
                    Outcome.PARKED_DURING_SERVICE_OUTAGE);
            add(Outcome.PARKED_WITHOUT_CALL);
            addIf(earlier.stream().anyMatch(this::isLongHold), Outcome.PARKED_AFTER_LONG_HOLD);
        }
    }

    private boolean isLongHold(Step original) {
        return (original.kind == Kind.RECEIVE || (original.isSend() && original.consumer == null))
                && Duration.between(original.startedAt, original.endedAt).compareTo(SECOND) >= 0
                && history.has(
                        step -> step.kind == Kind.STALL && step.covers(original.start) && step.covers(original.end));
    }

    private void ofInvocation(Step invocation) {
        boolean interrupted = invocations.wasInterrupted(invocation);
        boolean called = invocations.callOf(invocation).isPresent();
        if (invocation.batched) {
            ofBatch(invocation, interrupted);
            return;
        }
        boolean timedOut = interrupted && facts.rules().timeout().isPresent();
        addIf(timedOut, Outcome.TIMED_OUT);
        addIf(
                timedOut
                        && Duration.between(invocation.startedAt, invocation.endedAt)
                                        .compareTo(SECOND)
                                > 0,
                Outcome.INTERRUPT_IGNORED);
        addIf(!called && invocation.result == Result.OK, Outcome.DUPLICATE_DROPPED);
        addIf(!called && invocation.note.equals("OutboxOrderException"), Outcome.REJECTED_BY_INBOX);
    }

    /** An event that nobody takes cannot join a batch, so one that was waiting right behind a member has been left out. */
    private void ofBatch(Step invocation, boolean interrupted) {
        Event event = requireNonNull(invocation.event);
        boolean committed = facts.effects().stream()
                .anyMatch(effect -> invocation.covers(effect.tick()) && invocation.isAbout(effect.event()));
        addIf(committed, Outcome.BATCH_COMMITTED);
        addIf(!committed && invocation.result == Result.OK, Outcome.BATCH_ROLLED_BACK);
        addIf(interrupted, Outcome.BATCH_INTERRUPTED);
        addIf(
                facts.rules().unknown() == Rules.Unknown.FAILS
                        && facts.orderedWith(event)
                                .anyMatch(next -> next.sequence() == event.sequence() + 1
                                        && facts.arrival(next) < invocation.start
                                        && !facts.isTakenOn(invocation.node, next)),
                Outcome.LEFT_OUT_OF_BATCH);
    }
}
