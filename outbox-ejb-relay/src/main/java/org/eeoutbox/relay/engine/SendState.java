package org.eeoutbox.relay.engine;

import org.jspecify.annotations.NullMarked;

/**
 * The life cycle of a {@link Send}. A retry is a new send, from a later claim.
 *
 * <pre>
 * QUEUED ─▶ SENT ─┬─ ack ──────────────────────▶ ACKED ── commit ─▶ PUBLISHED
 *                 ├─ the event's fault ────────▶ FAILED ─ commit ─▶ SET_ASIDE (waiting or quarantined)
 *                 ├─ unexplained nack ─────────▶ SUSPECTED   (the row stays)
 *                 ├─ its pipeline failed ──────▶ ABORTED     (the row stays)
 *                 └─ channel failure, timeout ─▶ UNAVAILABLE (the row stays)
 * </pre>
 *
 * <p>Later claims skip an aggregate while it has a send in SENT, ACKED or FAILED.
 */
@NullMarked
enum SendState {
    /** Claimed, and waiting for its turn. If the claim ends first, the row stays pending. */
    QUEUED,
    /** Handed to the destination; neither acked nor nacked. */
    SENT,
    /** Acked by the broker; not settled yet. */
    ACKED,
    /** To be postponed or quarantined; not settled yet. */
    FAILED,
    /** Final: the ack is committed. */
    PUBLISHED,
    /** Final: the postponement or quarantine is committed. */
    SET_ASIDE,
    /** Final: nacked for an unknown reason. The row stays pending, and no attempt is counted. */
    SUSPECTED,
    /** Final: the channel failed or the send timed out. The row stays pending, and no attempt is counted. */
    UNAVAILABLE,
    /** Final: another event of the pipeline failed. The row stays pending, and nothing is blamed. */
    ABORTED;

    boolean mayFollow(SendState previous) {
        return switch (this) {
            case QUEUED -> false;
            case SENT -> previous == QUEUED;
            case ACKED, SUSPECTED, UNAVAILABLE, ABORTED -> previous == SENT;
            case FAILED -> previous == SENT || previous == QUEUED;
            case PUBLISHED -> previous == ACKED;
            case SET_ASIDE -> previous == FAILED;
        };
    }

    /** While this holds, no later claim of this relay sends the event or its successors. */
    boolean isInFlight() {
        return this == SENT || this == ACKED || this == FAILED;
    }
}
