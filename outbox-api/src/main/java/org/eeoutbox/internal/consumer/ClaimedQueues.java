package org.eeoutbox.internal.consumer;

import org.jspecify.annotations.NullMarked;

/** A claimed event that may have been read together with the state of its aggregate's parked queues. Thread-safe. */
@NullMarked
public interface ClaimedQueues {

    /**
     * Whether the aggregate's queue was {@linkplain Parking.State#EMPTY empty} in the snapshot in which the event was read. A
     * store learns from these calls which queues to read with the channel's later claims.
     *
     * @param channel a consumer's channel
     * @return false also if that is not known
     */
    boolean hadEmptyQueue(String channel);
}
