package org.eeoutbox.simulation.oracle;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eeoutbox.simulation.oracle.Rules.Exhausted;
import org.eeoutbox.simulation.oracle.Step.Kind;
import org.eeoutbox.simulation.oracle.Step.Result;

/** Promise 7 for a broker's message: each consumer gets its attempts before a skip or a nack, and no more. */
record MessageAttempts(Facts facts, Invocations invocations) {

    static final int PROMISE = 7;

    Stream<Violation> violations() {
        return facts.history().where(step -> step.kind == Kind.RECEIVE).stream()
                .flatMap(message -> Stream.of(Consumer.values())
                        .flatMap(consumer ->
                                Stream.concat(tooFew(message, consumer).stream(), tooMany(message, consumer).stream()))
                        .map(text -> new Violation(PROMISE, message.aggregate, text)));
    }

    private List<Step> invocationsOf(Step message, Consumer consumer) {
        return invocations.during(message).stream()
                .filter(invocation -> invocation.consumer == consumer)
                .toList();
    }

    /** Whether the message was skipped or nacked, and the consumer should have processed it but has not. */
    boolean isGivenUp(Step message, Consumer consumer) {
        Event event = requireNonNull(message.event);
        return !message.isOpen()
                && (message.result == Result.FAILED || facts.rules().exhausted() == Exhausted.DROPPED)
                && consumer.takes(event)
                && facts.history()
                        .has(step -> step.kind == Kind.DEPLOYED
                                && step.consumer == consumer
                                && step.covers(message.start)
                                && step.covers(message.end))
                && facts.firstEffect(consumer, event).orElse(Step.OPEN) > message.end
                && invocationsOf(message, consumer).stream().noneMatch(each -> each.result == Result.OK);
    }

    private Optional<String> tooFew(Step message, Consumer consumer) {
        if (!isGivenUp(message, consumer) || invocations.mayHaveBeenStuck(message)) {
            return Optional.empty();
        }
        List<Step> counted = invocationsOf(message, consumer).stream()
                .filter(invocation -> invocations.mayCount(invocation, message))
                .toList();
        int limit = facts.rules().attemptsOf(consumer);
        return counted.size() >= limit || counted.stream().anyMatch(invocations::isPermanent)
                ? Optional.empty()
                : Optional.of(message.event + " was " + (message.result == Result.OK ? "skipped" : "nacked")
                        + " after at most " + counted.size() + " of the " + limit + " attempts of " + consumer + ".");
    }

    /** A node may hold the same event several times, and each of these messages has its own attempts. */
    private Optional<String> tooMany(Step message, Consumer consumer) {
        Exhausted exhausted = facts.rules().exhausted();
        if (exhausted == Exhausted.STAYS) {
            return Optional.empty();
        }
        int limit = exhausted == Exhausted.PARKED ? 1 : facts.rules().attemptsOf(consumer);
        List<Step> all = invocationsOf(message, consumer);
        for (Step invocation : all) {
            long used = all.stream()
                    .filter(earlier -> earlier.start < invocation.start && invocations.mustCount(earlier, message))
                    .filter(earlier -> !invocations.mayHaveBeenLeftBehind(earlier))
                    .count();
            int messages = facts.history()
                    .where(step -> step.kind == Kind.RECEIVE
                            && step.node.equals(message.node)
                            && step.isAbout(requireNonNull(message.event))
                            && step.start < invocation.start
                            && step.end > message.start)
                    .size();
            if (used >= (long) limit * messages) {
                return Optional.of(consumer + " was called with " + message.event + " after " + used
                        + " failed attempts; the limit is " + limit + ".");
            }
        }
        return Optional.empty();
    }
}
