package org.eeoutbox.relay.delivery.call;

import java.time.Duration;
import java.util.Optional;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.RetryPolicy;
import org.eeoutbox.relay.consumer.TypedConsumer;

/**
 * Gives the duration of a slow call that has failed, and the time limits that apply to it. It names no cause, because each server and
 * driver reports a timeout differently, and often with the exception of an ordinary rollback.
 */
final class SlowFailure {

    /** Transaction timeouts are set in whole seconds. */
    private static final Duration SHORTEST = Duration.ofSeconds(1);

    private SlowFailure() {}

    /**
     * The hint for a slow failure. Empty for a quick call, and for a nack, a requested wait or the outbox's own timeout, which
     * need none.
     */
    static Optional<String> describe(Call call, Throwable failure, Duration elapsed, TypedConsumer consumer) {
        // The server's transaction timeout may be shorter than slow-after.
        boolean slow = elapsed.compareTo(consumer.channel().settings().slowAfter()) >= 0
                || call.outcome().isRolledBackEarly();
        if (!slow || elapsed.compareTo(SHORTEST) < 0) {
            return Optional.empty();
        }
        boolean waits = consumer.policy()
                .ruleFor(failure)
                .flatMap(RetryPolicy.Rule::retryAfter)
                .isPresent();
        if (waits || call.outcome().failure().isPresent()) {
            return Optional.empty();
        }
        String key = "'outbox.consumer." + call.channel() + ".timeout'";
        String limit = call.outcome()
                .timeout()
                .map(timeout -> key + " (" + timeout.toSeconds() + " s)")
                .orElse("the server's transaction timeout (which " + key + " extends)");
        return Optional.of(
                "The call took " + elapsed.toSeconds() + " s. Its limits are " + limit
                        + " and, where set, the method's transaction timeout, the database's idle-transaction timeout and the driver's read timeout.");
    }
}
