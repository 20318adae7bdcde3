package org.eeoutbox.bench.kit;

import org.jspecify.annotations.NullMarked;

/** The stages of an event's way to a Kafka consumer, in their order. */
@NullMarked
public enum Stage {
    /** The application's transaction, which precedes the latency. */
    COMMIT,
    /** Until a worker begins the claim that has the event, including its earlier claims. */
    WAKE_UP,
    /** Until that claim prepares its first statement. */
    CONNECTION,
    /** Until the shard's lock has been granted. */
    LOCK,
    /** Until the claim has its rows. */
    READ,
    /** Until Kafka's producer is called. */
    SEND,
    /** Until the consumer has the record. */
    ARRIVAL
}
