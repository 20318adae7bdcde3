package org.eeoutbox.simulation.oracle;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.eeoutbox.simulation.oracle.Step.Kind;
import org.eeoutbox.simulation.oracle.Step.Result;

/** Promise 4: no new call and no copy comes from a row that an operator has discarded or erased. */
record Removals(Facts facts) {

    /** Databases round the times that they store. */
    private static final Duration ROUNDING = Duration.ofMillis(1);

    Stream<Violation> violations(List<Row> rows) {
        return facts
                .history()
                .where(step -> (step.kind == Kind.DISCARD || step.kind == Kind.ERASE) && step.result == Result.OK)
                .stream()
                .flatMap(removal -> Stream.of(sends(removal), calls(removal), leftovers(removal, rows))
                        .flatMap(texts -> texts)
                        .map(text -> new Violation(4, removal.aggregate, text)));
    }

    private Stream<String> sends(Step removal) {
        return facts.history().where(step -> step.isSend() && step.start > removal.end).stream()
                .filter(send -> isOfRemovedRow(send, removal) || isCopyOfRemovedRow(send, removal))
                .map(send -> send.event + (send.consumer == null ? "" : " was parked, and")
                        + " was delivered after its removal.");
    }

    private boolean isOfRemovedRow(Step send, Step removal) {
        boolean removed = removal.kind == Kind.ERASE
                ? send.aggregate.equals(removal.aggregate)
                : Objects.equals(send.row, removal.row);
        return removed && !mayReturn(requireNonNull(send.event), removal);
    }

    private boolean isCopyOfRemovedRow(Step send, Step removal) {
        return removal.consumer == null
                && send.consumer != null
                && send.request == null
                && Objects.equals(send.event, removal.event)
                && send.rowCreated.isAfter(removal.endedAt.plus(ROUNDING))
                && !mayReturn(requireNonNull(send.event), removal)
                && !mayBeHandedOver(send);
    }

    /** A consumer that is added later gets its copy from another consumer's, which is judged on its own. */
    private boolean mayBeHandedOver(Step send) {
        Event event = requireNonNull(send.event);
        return !facts.wasDeployed(requireNonNull(send.consumer), event)
                && facts.history()
                        .has(step -> step.isSend()
                                && step.isAbout(event)
                                && step.consumer != null
                                && step.request == null
                                && step.consumer != send.consumer
                                && step.start < send.start);
    }

    /** An event has other sources than the removed row: the broker, the original of a copy, and the history. */
    private boolean mayReturn(Event event, Step removal) {
        boolean ofCopy = removal.kind == Kind.DISCARD && removal.consumer != null && removal.request == null;
        return facts.history()
                .has(step -> step.kind == Kind.REPLAY
                        ? removal.kind == Kind.DISCARD && step.aggregate.equals(event.aggregate())
                        : step.isAbout(event)
                                && step.end > removal.start
                                && (step.kind == Kind.RECEIVE
                                        || (ofCopy && step.isSend() && isOfAnother(step, removal))));
    }

    /** A consumer's copy can also come from another's, if no consumer took the event at first. */
    private static boolean isOfAnother(Step send, Step removal) {
        return send.consumer != removal.consumer && send.request == null;
    }

    /**
     * No check can stop a call that is just beginning. A call is certainly new if its delivery had an earlier one that ended
     * after the removal.
     */
    private Stream<String> calls(Step removal) {
        return facts.history().where(step -> step.kind == Kind.CALL && step.start > removal.end).stream()
                .filter(call -> {
                    List<Step> sends = facts.history()
                            .where(step -> step.isSend()
                                    && step.covers(call.start)
                                    && step.node.equals(call.node)
                                    && Objects.equals(step.event, call.event)
                                    && step.hasRequestOf(call)
                                    && (step.consumer != null) == call.fromCopy);
                    return !sends.isEmpty()
                            && sends.stream().allMatch(send -> isOfRemovedRow(send, removal))
                            && followsCall(call, sends.get(sends.size() - 1), removal);
                })
                .map(call -> call.consumer + " was called with " + call.event + " after its removal.");
    }

    private boolean followsCall(Step call, Step send, Step removal) {
        return facts.history()
                .has(step -> step.kind == Kind.CALL
                        && step.thread == call.thread
                        && step.fromCopy == call.fromCopy
                        && step.hasRequestOf(call)
                        && Objects.equals(step.event, call.event)
                        && step.start > send.start
                        && step.end > removal.end
                        && step.end < call.start);
    }

    private Stream<String> leftovers(Step removal, List<Row> rows) {
        return rows.stream()
                .filter(row -> removal.kind == Kind.ERASE
                        && row.event().aggregate().equals(removal.aggregate)
                        && !mayReturn(row.event(), removal))
                .map(row -> "The erased aggregate has a row: " + row);
    }
}
