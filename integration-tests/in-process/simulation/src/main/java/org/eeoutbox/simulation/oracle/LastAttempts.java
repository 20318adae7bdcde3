package org.eeoutbox.simulation.oracle;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.eeoutbox.simulation.oracle.Step.Kind;
import org.eeoutbox.simulation.oracle.Step.Result;

/** Promise 15: {@code isLastAttempt()} is true exactly if an ordinary failure of that call quarantines its row. */
record LastAttempts(Facts facts, Invocations invocations) {

    static final int PROMISE = 15;

    Stream<Violation> violations() {
        History history = facts.history();
        Stream<Violation> unannounced = history.where(step -> step.kind == Kind.QUARANTINED).stream()
                .flatMap(seen -> sendThatQuarantined(seen).stream())
                .filter(send -> failedCalls(send).allMatch(call -> Boolean.FALSE.equals(call.lastAttempt)))
                .map(send -> violation(send, "was quarantined by a call that was not its last attempt."));
        Stream<Violation> repeated = history.where(step -> step.kind == Kind.SEND).stream()
                .flatMap(next -> previous(next).filter(send -> hasFailedOrdinarily(send, next)).stream())
                .filter(this::hadLastAttempt)
                .map(send -> violation(send, "was delivered again after its last attempt."));
        Stream<Violation> parked = history
                .where(call -> Boolean.TRUE.equals(call.lastAttempt)
                        && !call.fromCopy
                        && facts.rules().exhausted() == Rules.Exhausted.PARKED)
                .stream()
                .map(call -> violation(call, "had a last attempt, although a failure would have parked it."));
        return Stream.of(unannounced, repeated, parked).flatMap(each -> each);
    }

    /** A producer's duplicates can be parked in several rows, which may run at once. A call does not know its row. */
    private boolean hadLastAttempt(Step send) {
        Predicate<Step> last = call -> Boolean.TRUE.equals(call.lastAttempt);
        return failedCalls(send).allMatch(last)
                || failedCalls(send).filter(last).anyMatch(call -> !mayBeOfAnotherRow(call, send));
    }

    private boolean mayBeOfAnotherRow(Step call, Step send) {
        return facts.history().where(other -> other.isSend() && !Objects.equals(other.row, send.row)).stream()
                .flatMap(this::failedCalls)
                .anyMatch(call::equals);
    }

    private static Violation violation(Step step, String text) {
        return new Violation(PROMISE, step.aggregate, step.event + " " + text);
    }

    /** Empty unless nothing but that send's ordinary failures can have put the row where it has been seen. */
    Optional<Step> sendThatQuarantined(Step seen) {
        return previous(seen).filter(send -> hasFailedOrdinarily(send, seen));
    }

    private Optional<Step> previous(Step later) {
        return sendsBefore(later).stream().reduce((first, second) -> second);
    }

    private List<Step> sendsBefore(Step later) {
        return facts.history()
                .where(step -> step.isSend() && Objects.equals(step.row, later.row) && step.start < later.start);
    }

    /** Whether consumers have thrown ordinary exceptions, and only that has decided on the row until a later step. */
    private boolean hasFailedOrdinarily(Step send, Step later) {
        List<Step> earlier = sendsBefore(send);
        long from = earlier.isEmpty() ? 0 : earlier.get(earlier.size() - 1).end;
        List<Step> failed = failedInvocations(send);
        return send.result == Result.FAILED
                && send.end < later.start
                && earlier.stream().allMatch(other -> other.end < send.start)
                && !facts.isRowDisturbed(send, from, later.start)
                && !invocations.mayFailWithoutInvocation(send)
                && !failed.isEmpty()
                && failed.stream().allMatch(each -> invocations.mustCount(each, send) && !invocations.isPermanent(each))
                && failedCalls(send).count() == failed.size();
    }

    private List<Step> failedInvocations(Step send) {
        return invocations.during(send).stream()
                .filter(each -> each.result != Result.OK || invocations.mayHaveBeenInterrupted(each))
                .toList();
    }

    private Stream<Step> failedCalls(Step send) {
        return failedInvocations(send).stream().flatMap(each -> invocations.callOf(each).stream());
    }
}
