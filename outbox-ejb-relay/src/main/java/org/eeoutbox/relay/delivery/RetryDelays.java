package org.eeoutbox.relay.delivery;

import java.util.function.DoubleSupplier;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.relay.consumer.RetryPolicy;
import org.eeoutbox.relay.engine.Backoff;

/**
 * The nanoseconds until a received event is retried. Attempts that end in a skip or a nack take as long as the relay's.
 * Retries without an end pause for at most 30 seconds, since later events wait for them, unless the channel or the consumer
 * has delays of its own. Immutable.
 */
final class RetryDelays {

    static final long ENDLESS_NANOS = 30_000_000_000L;

    private final Backoff attempts;
    private final Backoff endless;

    RetryDelays(RetryPolicy policy, OnFailure onFailure, DoubleSupplier random) {
        long shortest = policy.attempts().minDelay().toNanos();
        long longest = policy.attempts().maxDelay().toNanos();
        this.endless = new Backoff(shortest, Math.min(longest, ENDLESS_NANOS), random);
        this.attempts = policy.ownDelays() || onFailure == OnFailure.SKIP || onFailure == OnFailure.NACK
                ? new Backoff(shortest, longest, random)
                : endless;
    }

    long afterAttempt(int attempt) {
        return attempts.after(attempt);
    }

    long afterOutage(int failures) {
        return endless.after(failures);
    }
}
