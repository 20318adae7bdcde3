package org.eeoutbox.simulation.oracle;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eeoutbox.simulation.oracle.Step.Kind;
import org.eeoutbox.simulation.oracle.Step.Result;

/** Unless something interferes, no call comes before the time that a consumer has asked for, and none after a permanent failure. */
record Retries(Facts facts, Invocations invocations) {

    private static final int PROMISE = 6;

    /** Delays are stored in milliseconds, and databases round their times. */
    private static final Duration ROUNDING = Duration.ofMillis(3);

    /** A timeout replaces what the call throws. After a batch has failed, its events are delivered singly at once. */
    Stream<Violation> violations() {
        return facts.history().where(step -> step.kind == Kind.INVOKE && !step.batched).stream()
                .filter(invocation -> !invocations.mayHaveBeenInterrupted(invocation))
                .flatMap(invocation -> invocations.callOf(invocation).stream())
                .filter(call -> call.permanent || call.askedWait != null)
                .flatMap(call -> next(call)
                        .filter(next -> isUndisturbed(call, next) && !invocations.mayHaveBeenLeftBehind(call))
                        .flatMap(next -> fault(call, next))
                        .map(text -> new Violation(
                                PROMISE, call.aggregate, call.consumer + " was called with " + call.event + text))
                        .stream());
    }

    private Optional<Step> next(Step call) {
        return facts
                .history()
                .where(step -> step.kind == Kind.CALL
                        && step.consumer == call.consumer
                        && step.hasRequestOf(call)
                        && step.isAbout(requireNonNull(call.event))
                        && step.start > call.end)
                .stream()
                .findFirst();
    }

    private Optional<String> fault(Step call, Step next) {
        Duration asked = call.askedWait;
        if (asked == null) {
            boolean endless = !facts.rules().local() && facts.rules().exhausted() == Rules.Exhausted.STAYS;
            return endless ? Optional.empty() : Optional.of(" after a permanent failure.");
        }
        Duration waited = Duration.between(call.endedAt, next.startedAt);
        return waited.plus(ROUNDING).compareTo(asked) < 0
                ? Optional.of(" after " + waited + " instead of " + asked + ".")
                : Optional.empty();
    }

    /** A consumer that was added later can get several copies of one event. */
    private boolean isUndisturbed(Step call, Step next) {
        Event event = requireNonNull(call.event);
        History history = facts.history();
        List<Step> deliveries =
                history.where(step -> step.kind == Kind.RECEIVE && step.isAbout(event) && step.start < next.start);
        return deliveries.size() <= 1
                && facts.wasDeployed(requireNonNull(call.consumer), event)
                && !history.has(step -> step.kind == Kind.OUTAGE && step.start < next.start)
                && !history.has(step -> step.kind == Kind.NODE && step.result != Result.OK && step.end < next.start)
                && !history.has(step -> step.kind == Kind.REPLAY && step.aggregate.equals(call.aggregate))
                && !facts.hasIntervention(call.aggregate, call.start, next.start);
    }
}
