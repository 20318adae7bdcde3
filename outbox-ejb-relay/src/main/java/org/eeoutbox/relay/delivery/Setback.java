package org.eeoutbox.relay.delivery;

import java.time.Duration;
import org.eeoutbox.relay.consumer.Dispatcher.Failure;
import org.eeoutbox.relay.consumer.RetryPolicy;
import org.eeoutbox.relay.consumer.TenantException;

/**
 * One consumer's failure, and what that consumer's policy makes of it.
 *
 * @param delay the wait that it has asked for; zero for the other kinds
 */
record Setback(String consumer, Failure failure, RetryPolicy policy, Kind kind, Duration delay) {

    /** Where several consumers of an event have failed, the first kind in this order is reported. */
    enum Kind {
        /** Not the event's fault, whatever the consumer has made of it. Costs no attempt. */
        OUTAGE,
        /** Uses up all attempts. */
        PERMANENT,
        ATTEMPT,
        /** Costs no attempt. */
        WAIT
    }

    static Setback of(String consumer, Failure failure, RetryPolicy policy) {
        if (Blame.isExcused(failure.cause())) {
            return new Setback(consumer, failure, policy, Kind.OUTAGE, Duration.ZERO);
        }
        if (TenantException.isIn(failure.cause())) {
            return new Setback(consumer, failure, policy, Kind.ATTEMPT, Duration.ZERO);
        }
        return policy.ruleFor(failure.cause())
                .map(rule -> new Setback(
                        consumer,
                        failure,
                        policy,
                        rule.retryAfter().isPresent() ? Kind.WAIT : Kind.PERMANENT,
                        rule.retryAfter().orElse(Duration.ZERO)))
                .orElseGet(() -> new Setback(consumer, failure, policy, Kind.ATTEMPT, Duration.ZERO));
    }

    /** The same failure, for which only the event's own aggregate waits. */
    Setback asWait(Duration wait) {
        return new Setback(consumer, failure, policy, Kind.WAIT, wait);
    }

    Throwable cause() {
        return failure.cause();
    }
}
