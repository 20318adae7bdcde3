package org.eeoutbox.simulation.oracle;

import static java.util.Objects.requireNonNull;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.eeoutbox.simulation.oracle.Step.Kind;
import org.eeoutbox.simulation.oracle.Step.Result;

/**
 * Promise 7 for a local event or a parked copy: it is quarantined after its attempts, and no sooner or later. A row has one
 * count, so an attempt is one of the relay's sends, and the lowest limit among the consumers that fail applies.
 */
record RowAttempts(Facts facts, Invocations invocations, Breakers breakers) {

    Stream<Violation> violations() {
        History history = facts.history();
        return Stream.concat(
                history.where(step -> step.kind == Kind.QUARANTINED).stream().flatMap(seen -> tooFew(seen).stream()),
                history.where(step -> step.kind == Kind.SEND).stream().flatMap(send -> tooMany(send).stream()));
    }

    private List<Step> ofRow(Step other) {
        return facts.history().where(step -> Objects.equals(step.row, other.row) && step.start < other.start);
    }

    /** A republished row has fresh attempts. An operator's skip quarantines a row too. */
    private Optional<Violation> tooFew(Step seen) {
        List<Step> steps = ofRow(seen);
        long since = steps.stream()
                .filter(step -> step.kind == Kind.REPUBLISH && step.result == Result.OK)
                .mapToLong(step -> step.start)
                .max()
                .orElse(0);
        if (steps.stream().anyMatch(step -> step.kind == Kind.SKIP && step.result != Result.FAILED)) {
            return Optional.empty();
        }
        int used = 0;
        int limit = Integer.MAX_VALUE;
        for (Step send : steps) {
            if (send.isSend() && send.start > since && send.result != Result.OK) {
                List<Integer> limits = possibleLimits(send);
                used += limits.isEmpty() ? 0 : 1;
                limit = limits.stream().reduce(limit, Math::min);
            }
        }
        return used >= limit || (since == 0 && wasParkedForGood(seen))
                ? Optional.empty()
                : Optional.of(new Violation(
                        MessageAttempts.PROMISE,
                        seen.aggregate,
                        seen.event + " was quarantined after at most " + used + " attempts, which is too few."));
    }

    private boolean wasParkedForGood(Step copy) {
        return facts.history()
                .has(step -> step.permanent
                        && step.consumer == copy.consumer
                        && step.hasRequestOf(copy)
                        && Objects.equals(step.event, copy.event));
    }

    /** The limits of the consumers for which a send may have used an attempt. A permanent failure has the limit 1. */
    private List<Integer> possibleLimits(Step send) {
        Rules rules = facts.rules();
        Stream<Integer> seen = invocations.during(send).stream()
                .filter(invocation -> invocations.mayCount(invocation, send))
                .map(invocation -> invocations.isPermanent(invocation)
                        ? 1
                        : rules.attemptsOf(requireNonNull(invocation.consumer)));
        int lowest =
                send.consumer == null ? Collections.min(rules.attempts().values()) : rules.attemptsOf(send.consumer);
        return Stream.concat(seen, Stream.of(lowest).filter(limit -> invocations.mayFailWithoutInvocation(send)))
                .toList();
    }

    /** Counts backwards from a send, for as long as each earlier failure has certainly been stored. */
    private Optional<Violation> tooMany(Step send) {
        List<Step> earlier = ofRow(send).stream().filter(Step::isSend).toList();
        int limit = earlier.isEmpty() ? Integer.MAX_VALUE : certainLimit(earlier.get(earlier.size() - 1));
        int used = 0;
        for (int i = earlier.size() - 1; i >= 0 && used < limit; i--) {
            Step failed = earlier.get(i);
            Step next = i + 1 < earlier.size() ? earlier.get(i + 1) : send;
            // The send before it may still be running on another node.
            long from = i == 0 ? 0 : Math.min(earlier.get(i - 1).end, failed.start);
            if (failed.result != Result.FAILED
                    || failed.end > next.start
                    || facts.isRowDisturbed(failed, from, send.start)) {
                break;
            }
            used += certainLimit(failed) == Integer.MAX_VALUE ? 0 : 1;
        }
        return used < limit
                ? Optional.empty()
                : Optional.of(new Violation(
                        MessageAttempts.PROMISE,
                        send.aggregate,
                        send.event + " was delivered again after " + used + " failed attempts, which is its limit."));
    }

    /** The lowest limit among the consumers that have used an attempt. A failure of the inbox or an open breaker may excuse all. */
    private int certainLimit(Step send) {
        if (send.diverted || breakers.mayHaveBeenOpen(send.consumer, send)) {
            return Integer.MAX_VALUE;
        }
        List<Step> all = invocations.during(send);
        boolean parks = send.consumer == null && facts.rules().exhausted() == Rules.Exhausted.PARKED;
        boolean explained = all.stream()
                .allMatch(each ->
                        each.result == Result.OK || invocations.isWait(each) || invocations.mustCount(each, send));
        return all.stream()
                .filter(each -> !parks && explained && invocations.mustCount(each, send))
                .mapToInt(each -> facts.rules().attemptsOf(requireNonNull(each.consumer)))
                .min()
                .orElse(Integer.MAX_VALUE);
    }
}
