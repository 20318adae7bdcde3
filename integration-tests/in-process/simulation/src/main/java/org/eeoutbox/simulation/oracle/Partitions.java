package org.eeoutbox.simulation.oracle;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.eeoutbox.simulation.oracle.Step.Kind;

/** Promise 8: a partition's acks and nacks keep the order of arrival, and no call begins after its revocation. */
record Partitions(Facts facts) {

    private static final int PROMISE = 8;

    Stream<Violation> violations() {
        List<Step> messages = facts.history().where(step -> step.kind == Kind.RECEIVE);
        return Stream.concat(
                messages.stream().flatMap(message -> passed(message, messages)),
                facts.history().where(step -> step.kind == Kind.INVOKE && !step.fromCopy).stream()
                        .filter(invocation -> followsRevocation(invocation, messages))
                        .map(invocation -> new Violation(
                                PROMISE,
                                invocation.aggregate,
                                invocation.consumer + " was called with " + invocation.event
                                        + " after its partition was revoked.")));
    }

    private static Stream<Violation> passed(Step message, List<Step> messages) {
        return messages.stream()
                .filter(earlier -> earlier.assignment.equals(message.assignment)
                        && earlier.start < message.start
                        && earlier.end > message.end)
                .map(earlier -> new Violation(
                        PROMISE,
                        earlier.aggregate.equals(message.aggregate) ? message.aggregate : "",
                        message.event + " was acked or nacked before " + earlier.event + "."));
    }

    /** No check can stop a call that is just beginning. A call is certainly new if its thread was in another until then. */
    private boolean followsRevocation(Step invocation, List<Step> messages) {
        long busyUntil = facts
                .history()
                .where(step ->
                        step.kind == Kind.INVOKE && step.thread == invocation.thread && step.end < invocation.start)
                .stream()
                .mapToLong(step -> step.end)
                .max()
                .orElse(0);
        List<Step> sources = messages.stream()
                .filter(message -> message.node.equals(invocation.node)
                        && Objects.equals(message.event, invocation.event)
                        && message.start < invocation.start)
                .toList();
        return !sources.isEmpty()
                && sources.stream()
                        .allMatch(message -> facts.history()
                                .has(step -> step.kind == Kind.REVOKE
                                        && step.assignment.equals(message.assignment)
                                        && step.start < busyUntil));
    }
}
