package org.eeoutbox.relay.consumer;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.eeoutbox.PermanentFailureException;
import org.eeoutbox.RetryAfterException;
import org.eeoutbox.internal.log.Causes;
import org.eeoutbox.relay.engine.RedactedException;
import org.eeoutbox.relay.engine.RelayConfig;

/**
 * How one consumer's failures are retried. Immutable.
 *
 * <p>If several rules match a failure, the outbox's own two exceptions come first. Then a subclass wins over its
 * superclass, an outer exception over its cause, and the consumer's rule over the channel's.
 *
 * <p>On a local channel without parking, the lowest limit and the longest delay among the failing consumers apply.
 *
 * @param ownDelays whether a delay is set for the consumer or its channel, rather than for the whole application
 * @param rules the exception classes that mean a permanent failure or a wait; of two rules for one class, the first
 *     counts
 */
public record RetryPolicy(
        RelayConfig.Retry attempts, boolean ownDelays, List<Rule> rules, IsolationSettings isolation) {

    /**
     * The longest wait that a consumer can request, so that a wrong {@code Retry-After} cannot postpone an event for
     * years.
     */
    static final Duration LONGEST_WAIT = Duration.ofDays(1);

    private static final Duration SHORTEST_WAIT = Duration.ofSeconds(1);

    /**
     * Declares that an exception class means a permanent failure, or a wait before the next call.
     *
     * @param retryAfter empty for a permanent failure
     */
    public record Rule(Class<?> type, Optional<Duration> retryAfter) {}

    public RetryPolicy(RelayConfig.Retry attempts, boolean ownDelays, List<Rule> rules) {
        this(attempts, ownDelays, rules, IsolationSettings.NONE);
    }

    /**
     * Returns a policy in which only {@link PermanentFailureException} and {@link RetryAfterException} get special
     * treatment.
     */
    public static RetryPolicy of(RelayConfig.Retry attempts) {
        return new RetryPolicy(attempts, false, List.of());
    }

    /**
     * Finds the rule for a failure or one of its causes. The API's exceptions come first. Among the configured classes a
     * subclass wins over its superclass, so that a rule for a broad class does not match a container's wrapper instead.
     * Otherwise the outermost exception decides.
     */
    public Optional<Rule> ruleFor(Throwable failure) {
        List<Throwable> causes =
                Causes.of(failure).map(RedactedException::original).toList();
        return causes.stream()
                .flatMap(cause -> declaredBy(cause).stream())
                .findFirst()
                .or(() -> causes.stream()
                        .flatMap(cause ->
                                rules.stream().filter(rule -> rule.type().isInstance(cause)))
                        .reduce((best, other) -> isNarrower(other, best) ? other : best));
    }

    boolean hasRuleFor(Throwable failure) {
        return ruleFor(failure).isPresent();
    }

    private Optional<Rule> declaredBy(Throwable cause) {
        if (cause instanceof RetryAfterException wait) {
            // Without a minimum delay, a service that keeps answering "Retry-After: 0" would be called in a tight loop.
            Duration floor = Collections.min(List.of(SHORTEST_WAIT, attempts.minDelay()));
            Duration delay = Collections.max(List.of(floor, Collections.min(List.of(wait.delay(), LONGEST_WAIT))));
            return Optional.of(new Rule(cause.getClass(), Optional.of(delay)));
        }
        return cause instanceof PermanentFailureException
                ? Optional.of(new Rule(cause.getClass(), Optional.empty()))
                : Optional.empty();
    }

    private static boolean isNarrower(Rule rule, Rule other) {
        return !rule.type().equals(other.type()) && other.type().isAssignableFrom(rule.type());
    }
}
