package org.eeoutbox.relay.engine;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A channel's {@code max-rate}, for all stores together. A claim is charged after it has read its events, so the stores
 * take turns at claiming: otherwise each of them could send a full claim at the same moment. Thread-safe.
 */
@NullMarked
final class RateLimit {

    /** Small claims at a steady pace disturb others less than large ones with long pauses. */
    private static final int CLAIMS_PER_SECOND = 10;

    /** A turn ends by itself, since its store may hang. */
    private static final long TURN_NANOS = 1_000_000_000 / CLAIMS_PER_SECOND;

    private final int maxRate;
    private final Throttle throttle = new Throttle(0);
    private final Set<Mailbox> waiting = new HashSet<>();
    private boolean charged;
    private long chargedUntil;
    private boolean inTurn;
    private long turnUntil;

    RateLimit(int maxRate) {
        this.maxRate = maxRate;
    }

    boolean applies() {
        return maxRate > 0;
    }

    /** The most events of one claim. */
    int maxRows() {
        return applies() ? maxRate / CLAIMS_PER_SECOND : Integer.MAX_VALUE;
    }

    /** Charges a claim, and returns the earliest time for the next one. */
    synchronized long spend(int events, long now) {
        charged = true;
        chargedUntil = throttle.spend(events, maxRate, now);
        return chargedUntil;
    }

    /** Nanoseconds until the next turn can begin, unless the current one ends early. */
    synchronized long untilTurn(long now) {
        return Math.max(0, Math.max(charged ? chargedUntil - now : 0, inTurn ? turnUntil - now : 0));
    }

    /** Begins a turn if it is time and there is a shard to claim. Otherwise the end of the current turn wakes the worker. */
    synchronized @Nullable Shard beginTurn(long now, Mailbox worker, Supplier<@Nullable Shard> take) {
        if (untilTurn(now) > 0) {
            waiting.add(worker);
            return null;
        }
        waiting.remove(worker);
        Shard shard = take.get();
        inTurn = shard != null;
        turnUntil = now + TURN_NANOS;
        return shard;
    }

    /** A claim has been charged, or has failed. */
    synchronized void endTurn() {
        inTurn = false;
        waiting.forEach(Mailbox::ring);
        waiting.clear();
    }
}
