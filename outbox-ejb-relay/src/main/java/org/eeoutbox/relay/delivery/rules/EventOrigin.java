package org.eeoutbox.relay.delivery.rules;

/** Where a consumer's event comes from. */
public enum EventOrigin {
    /** A connector's message, which stays unacked while it is retried. */
    BROKER,
    /** A row of a local channel. */
    LOCAL,
    /** The row of a copy that was parked for this consumer. */
    PARKED_COPY
}
