package org.eeoutbox.relay.delivery.isolation;

import java.time.Duration;

/**
 * Whether one consumer's new events are parked without a call, for one tenant. Not thread-safe.
 *
 * <p>It begins when a call with a new event hangs or fails slowly, and ends with a success. After a relapse it also lasts for a
 * minimum time, which doubles with each further one. Otherwise a consumer that fails for half of its events would be back on the
 * channel's threads after every other call.
 */
final class Diversion {

    /** Quicker failures hardly delay the other consumers. */
    static final long SLOW_FAILURE_NANOS = Duration.ofMillis(100).toNanos();

    /** One failure in a JVM that is still loading its classes takes less. */
    private static final long FAILED_TIME_NANOS = Duration.ofSeconds(1).toNanos();

    private static final long FIRST_HOLD_NANOS = Duration.ofSeconds(10).toNanos();
    private static final long MAX_HOLD_NANOS = Duration.ofMinutes(5).toNanos();

    private boolean began;
    private boolean succeeded;
    private long troubleAt;
    private long holdNanos;

    /** The time that the slow failures since the last success have taken. */
    private long failedNanos;

    boolean isOn(long now) {
        return began && !(succeeded && now - troubleAt >= holdNanos);
    }

    /** Whether no call has succeeded since it began, or was last prolonged. */
    boolean awaitsSuccess() {
        return began && !succeeded;
    }

    /** Begins or prolongs it. */
    void trouble(long now) {
        if (began && !isOn(now)) {
            holdNanos = Math.min(MAX_HOLD_NANOS, Math.max(FIRST_HOLD_NANOS, 2 * holdNanos));
        }
        began = true;
        succeeded = false;
        troubleAt = now;
    }

    /** Adds a failed call, and returns whether the failures have now taken long enough to count as trouble. */
    boolean addFailure(long nanos) {
        if (nanos < SLOW_FAILURE_NANOS) {
            return false;
        }
        failedNanos += nanos;
        return failedNanos >= FAILED_TIME_NANOS;
    }

    boolean hasFailedSlowly() {
        return failedNanos >= FAILED_TIME_NANOS;
    }

    void success() {
        succeeded = true;
        failedNanos = 0;
    }
}
