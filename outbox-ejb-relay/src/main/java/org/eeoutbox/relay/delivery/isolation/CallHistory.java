package org.eeoutbox.relay.delivery.isolation;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import org.eeoutbox.relay.delivery.isolation.ConsumerState.Signal;
import org.jspecify.annotations.Nullable;

/** Turns one consumer's calls for one tenant into the signals of its {@link ConsumerState}. Guarded by the {@link CallAdmission}. */
final class CallHistory {

    static final long MEMORY_NANOS = Duration.ofMinutes(10).toNanos();

    /** A failure that takes less time than this hardly delays other calls, and is ignored. */
    static final long SLOW_FAILURE_NANOS = Duration.ofMillis(100).toNanos();

    /** Slow failures count as a slowdown once their total time reaches this. One failure in a JVM that is loading classes takes less. */
    static final long SLOWDOWN_NANOS = Duration.ofSeconds(1).toNanos();

    private static final long FIRST_RELAPSE_NANOS = Duration.ofSeconds(10).toNanos();

    final OutageBreaker breaker = new OutageBreaker();

    long touchedAt;

    /** Whether first calls have hung or failed slowly since the last success. */
    boolean slowedDown;

    /** How long a call may take before it counts as hanging, if the last calls were slow and have succeeded; otherwise zero. */
    long toleratedNanos;

    // The time that slow failures have taken since the last success, of first calls and of retries.
    long failedNanos;
    long retriedNanos;

    long retriesPausedUntil;

    /** Whether the last retry has failed within {@link #SLOW_FAILURE_NANOS}. */
    boolean retryFailedSoon;

    /** Whether a call has failed slowly since the last successful retry. */
    boolean failsSlowly;

    /** Since when events have been parked without a copy coming back to this node for its first call. */
    @Nullable
    Long awaitsCopySince;

    // The end of a diversion or of an open breaker is logged only if its beginning was.
    boolean loggedAsDiverted;
    boolean loggedAsOpen;

    private ConsumerState state = ConsumerState.HEALTHY;
    private @Nullable Long divertedUntil;
    private long minDiversionNanos;

    CallHistory(long now) {
        touchedAt = now;
        retriesPausedUntil = now;
    }

    ConsumerState state(long now) {
        if (state == ConsumerState.DIVERTED && !slowedDown && now - requireNonNull(divertedUntil) >= 0) {
            signal(Signal.RECOVERY);
        }
        return state;
    }

    void signal(Signal signal) {
        state = state.after(signal);
    }

    /**
     * Diverts the consumer. Each repeated diversion lasts longer, or a consumer that fails for half of its events would delay the
     * others at every other call.
     */
    void noteSlowdown(long now) {
        if (divertedUntil != null && !state(now).parksEvents()) {
            minDiversionNanos = Math.min(MEMORY_NANOS / 2, Math.max(FIRST_RELAPSE_NANOS, 2 * minDiversionNanos));
        }
        divertedUntil = now + minDiversionNanos;
        slowedDown = true;
        signal(Signal.SLOWDOWN);
    }

    void success(boolean retry, long now) {
        slowedDown = false;
        failedNanos = 0;
        if (retry) {
            retriedNanos = 0;
            retryFailedSoon = false;
            failsSlowly = false;
            retriesPausedUntil = now;
        }
        breaker.success(now);
        if (state == ConsumerState.OPEN) {
            signal(Signal.RECOVERY);
        }
    }

    boolean isForgotten(long now) {
        return now - touchedAt >= MEMORY_NANOS && state.after(Signal.IDLE) == ConsumerState.HEALTHY;
    }
}
