package org.eeoutbox.jpa.store.rollout;

import java.time.Duration;
import java.time.Instant;
import org.eeoutbox.internal.consumer.MissedEvents;
import org.eeoutbox.internal.consumer.MissedEvents.Events;
import org.eeoutbox.internal.report.Liveness;
import org.jspecify.annotations.Nullable;

/** A row of outbox_rollout, whose columns v8.sql explains, with the database's time at which it was read. */
record RolloutRow(
        Events events,
        String consumer,
        Remedy remedy,
        Instant startedAt,
        Instant seenAt,
        Instant expectedFrom,
        @Nullable Instant missedUntil,
        @Nullable String replaces,
        Instant readAt) {

    /** How long missed events are reported. Equals the default retention of the history. */
    static final Duration REPORTED = Duration.ofDays(1);

    boolean isRunning() {
        return Liveness.consumerRuns(seenAt, readAt);
    }

    boolean hasGap() {
        return missedUntil != null && missedUntil.isAfter(readAt.minus(REPORTED));
    }

    /**
     * Whether operators are shown that this consumer has missed events. Nothing is missed on nodes that have the same
     * consumer without {@code @Idempotent}, under its class's name.
     */
    boolean isReported() {
        return isRunning() && hasGap() && !(remedy == Remedy.GAINED_INBOX && replaces != null);
    }

    /**
     * Whether this row's consumer has the same name as {@code other}, or may be {@code other} with {@code @Idempotent}
     * added.
     */
    boolean mayBeSameConsumer(MissedEvents.Interest other) {
        return consumer.equals(other.consumer()) || (remedy == Remedy.GAINED_INBOX && !other.ignoresDuplicates());
    }

    /**
     * Whether a node that starts at the given time continues this row's period of possibly missed events, instead of
     * beginning a new one.
     */
    boolean isContinuedAt(Instant start) {
        return !(missedUntil == null ? expectedFrom : missedUntil).isBefore(start.minus(REPORTED));
    }

    boolean isOf(MissedEvents.Interest interest) {
        return consumer.equals(interest.consumer()) && events.equals(interest.events());
    }

    /** Whether this row has a gap that a catch-up can close safely. */
    boolean hasCommand() {
        return isReported() && remedy.hasCommand && replaces == null;
    }
}
