package org.eeoutbox.simulation.oracle;

import java.util.Locale;

/** The ways in which a delivery can end. An oracle checks only what the seeds reach, so a run reports those that none has. */
public enum Outcome {
    ACKED,
    DUPLICATE_DROPPED,
    MESSAGE_RETRIED,
    MESSAGE_WAITED,
    MESSAGE_OUTLASTED_OUTAGE,
    MESSAGE_OUTLASTED_UNKNOWN_TENANT,
    SKIPPED_AFTER_ATTEMPTS,
    SKIPPED_AFTER_PERMANENT_FAILURE,
    NACKED_AFTER_ATTEMPTS,
    NACKED_AFTER_PERMANENT_FAILURE,
    DROPPED_BY_REVOCATION,
    ROW_RETRIED,
    ROW_WAITED,
    ROW_OUTLASTED_OUTAGE,
    ROW_FAILED_FOR_UNKNOWN_TENANT,
    LOCAL_EVENT_QUARANTINED,
    COPY_QUARANTINED,
    PARKED_AFTER_FAILURE,
    PARKED_AFTER_PERMANENT_FAILURE,
    PARKED_AFTER_WAIT,
    PARKED_WITHOUT_CALL,
    PARKED_AFTER_LONG_HOLD,
    REJECTED_BY_INBOX,
    TIMED_OUT,
    INTERRUPT_IGNORED,
    BATCH_COMMITTED,
    BATCH_ROLLED_BACK,
    BATCH_INTERRUPTED,
    LEFT_OUT_OF_BATCH,
    REPROCESSED,
    REPROCESS_REFUSED,
    REQUEST_QUARANTINED;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
