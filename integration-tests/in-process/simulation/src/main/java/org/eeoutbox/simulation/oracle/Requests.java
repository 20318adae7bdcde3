package org.eeoutbox.simulation.oracle;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.eeoutbox.simulation.oracle.Step.Kind;
import org.eeoutbox.simulation.oracle.Step.Result;

/** Promise 11: a request to reprocess takes effect for the consumer that it names, with the inbox exactly once. */
record Requests(Facts facts) {

    private static final int PROMISE = 11;

    Stream<Violation> violations(List<Row> rows) {
        History history = facts.history();
        return Stream.concat(
                history.where(step -> step.kind == Kind.CALL && step.request != null).stream()
                        .filter(call -> !wasRequested(call))
                        .map(call -> violation(call, "was called again with " + call.event + " without a request.")),
                history.where(step -> step.kind == Kind.REPROCESS && step.result == Result.OK).stream()
                        .flatMap(request -> fault(request, rows).map(text -> violation(request, text)).stream()));
    }

    private static Violation violation(Step step, String text) {
        return new Violation(PROMISE, step.aggregate, step.consumer + " " + text);
    }

    /** An operation that has thrown may have stored a request, whose id is then unknown. */
    private boolean wasRequested(Step call) {
        return facts.history()
                .has(step -> step.kind == Kind.REPROCESS
                        && step.consumer == call.consumer
                        && Objects.equals(step.event, call.event)
                        && (step.hasRequestOf(call) || step.result == Result.UNKNOWN));
    }

    private Optional<String> fault(Step request, List<Row> rows) {
        Consumer consumer = requireNonNull(request.consumer);
        Event event = requireNonNull(request.event);
        List<Step> committed = facts.history()
                .where(step -> step.kind == Kind.CALL && step.hasRequestOf(request) && facts.hasCommitted(step));
        if (committed.isEmpty()) {
            return isKept(request, rows) || wasRemoved(request)
                    ? Optional.empty()
                    : Optional.of("has not reprocessed " + event + ", and the request is gone.");
        }
        if (!consumer.hasInbox()) {
            return Optional.empty();
        }
        if (committed.size() > 1) {
            return Optional.of("has reprocessed " + event + " more than once for one request.");
        }
        return facts.firstEffect(consumer, event).orElse(0) > committed.get(0).effect
                ? Optional.of("has not ignored " + event + " after reprocessing it.")
                : Optional.empty();
    }

    private static boolean isKept(Step request, List<Row> rows) {
        return rows.stream()
                .anyMatch(
                        row -> row.id().equals(request.request) && !row.state().equals("published"));
    }

    private boolean wasRemoved(Step request) {
        return facts.history()
                .has(step -> step.start > request.start
                        && step.result != Result.FAILED
                        && (step.kind == Kind.ERASE
                                ? step.aggregate.equals(request.aggregate)
                                : step.kind == Kind.DISCARD && step.hasRequestOf(request)));
    }
}
