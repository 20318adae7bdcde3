package org.eeoutbox.relay.delivery.schedule;

import java.time.Duration;

/**
 * Decides when one {@link JobSource}'s next retry goes ahead of first attempts. The scheduler asks it before it starts a job, and
 * the relay before it submits one. A retry also runs whenever no first attempt is ready. Guarded by the scheduler's lock.
 *
 * <p>Retries get a share of the time rather than of the calls, so cheap ones are not starved by slow first attempts, and costly
 * ones do not starve those. The share is a half while retries succeed, and otherwise a fifth.
 */
public final class RetryShare {

    private static final int WAIT_PER_FAILED_NANO = 4;

    /** A call that takes very long has given its thread's place to another, and must not stop all retries for minutes. */
    private static final long MAX_WAIT_NANOS = Duration.ofSeconds(10).toNanos();

    /** How long first attempts may run between two retries. At least one of them begins in any case. */
    private long waitNanos;

    // Since the last retry began.
    private long waitedNanos;
    private boolean passed;

    private boolean lastRetryHadTurn;

    public boolean isRetryNext() {
        return passed && waitedNanos >= waitNanos;
    }

    /** Counts a first attempt of any source of the channel. */
    public void firstAttemptBegan() {
        passed = true;
    }

    public void firstAttemptEnded(long nanos) {
        waitedNanos = Math.min(MAX_WAIT_NANOS, waitedNanos + nanos);
    }

    public void retryBegan() {
        lastRetryHadTurn = isRetryNext();
        passed = false;
        waitedNanos = 0;
    }

    /** The retry waits for its consumer's other calls, so it has not used its turn. */
    void retryWasDeferred() {
        if (lastRetryHadTurn) {
            passed = true;
            waitedNanos = waitNanos;
        }
    }

    /** A retry whose consumer has asked for a later call has not succeeded either. */
    public void retryEnded(long nanos, boolean succeeded) {
        waitNanos = Math.min(MAX_WAIT_NANOS, succeeded ? nanos : WAIT_PER_FAILED_NANO * nanos);
    }
}
