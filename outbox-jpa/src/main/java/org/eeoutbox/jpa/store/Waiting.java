package org.eeoutbox.jpa.store;

/** Why an event waits in outbox_waiting. */
public final class Waiting {

    /** It failed and is tried again at its time. */
    public static final String RETRY = "retry";

    /** It stands behind a failed event of its aggregate. */
    public static final String BLOCKED = "blocked";

    /** It is the next of a long queue that is no longer blocked and is published in steps. */
    public static final String RESUMING = "resuming";

    /** It was captured for a later time. */
    public static final String DELAYED = "delayed";

    /** It was captured for a later time, and can be cancelled until {@code ScheduledEvents} makes it a delayed event. */
    public static final String SCHEDULED = "scheduled";

    /** An operator sends it once more; it stands in nobody's way. */
    public static final String REPLAY = "replay";

    /** A consumer is processing it. It becomes due only if that node stops renewing its time. */
    public static final String RUNNING = "running";

    /** The SQL condition for the failures that use no attempt, but whose retries wait for the consumer's circuit breaker. */
    public static final String FAILED_WITHOUT_ATTEMPT = "error_kind IN ('circuit-open', 'first-call-failed')";

    private Waiting() {}
}
