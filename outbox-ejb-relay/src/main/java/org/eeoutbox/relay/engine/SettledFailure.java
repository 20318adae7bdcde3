package org.eeoutbox.relay.engine;

import java.time.Duration;
import java.util.Optional;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.relay.engine.SendResult.Decided;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.jspecify.annotations.NullMarked;

/**
 * A failure that the store has recorded.
 *
 * @param decision that of the local consumers; empty if a broker has nacked the event, or its row could not be sent
 */
@NullMarked
public record SettledFailure(Failed stored, Optional<Decided> decision) {

    public OutboxEvent event() {
        return stored.claimed().event();
    }

    /** How often the event has failed through its own fault, on all nodes. */
    public int attempts() {
        return stored.claimed().attempts() + (stored.counts() ? 1 : 0);
    }

    /**
     * The time from the failure to the next attempt; empty if the event is quarantined. The stored delay of a consumer's attempt is
     * longer, since it counts from the start of the claim.
     */
    public Optional<Duration> delay() {
        if (stored.retryAfter().isEmpty() || !stored.counts()) {
            return stored.retryAfter();
        }
        return decision.filter(made -> made.kind() == Decided.Kind.ATTEMPT)
                .flatMap(Decided::retryAfter)
                .or(stored::retryAfter);
    }
}
