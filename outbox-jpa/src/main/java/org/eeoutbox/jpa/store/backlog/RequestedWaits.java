package org.eeoutbox.jpa.store.backlog;

import org.eeoutbox.jpa.jdbc.Syntax;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.jspecify.annotations.Nullable;

/**
 * Finds the events that wait because their consumer has asked for that, or because its circuit breaker is open. Neither uses
 * an attempt. No index has the error kind, so the search is limited.
 *
 * <p>A wait's age counts from when its event was fired or parked, also for a scheduled event. It is taken from the 1,000
 * waiting events of each shard that are due next.
 */
public final class RequestedWaits {

    /** The error kind of a parked event that waits while its consumer's circuit breaker is open. */
    public static final String CIRCUIT_OPEN = "circuit-open";

    /** The maximum number of waiting events that are examined in each shard, earliest due time first. */
    private static final int EXAMINED = 1_000;

    private RequestedWaits() {}

    /** Whether an error kind means that the consumer has requested a wait, or that its circuit breaker is open. */
    public static boolean includes(@Nullable String kind) {
        return Failed.RETRY_AFTER.equals(kind) || CIRCUIT_OPEN.equals(kind);
    }

    /**
     * Returns the FROM and WHERE clauses for a shard's events that wait at their consumer's request or for its circuit
     * breaker. The columns include {@code id} and {@code occurred_at}, and the channel is the only parameter. Replayed
     * events are left out, since their age says nothing about the wait.
     */
    public static String in(Syntax syntax, int shard) {
        return " FROM (SELECT id, occurred_at, reason, error_kind FROM outbox_waiting WHERE channel = ? AND shard = "
                + shard + " AND available_at IS NOT NULL ORDER BY channel, shard, available_at, position"
                + syntax.limit(EXAMINED) + ") n WHERE reason = '" + Waiting.RETRY + "' AND error_kind IN ('"
                + Failed.RETRY_AFTER + "', '" + CIRCUIT_OPEN + "')";
    }
}
