package org.eeoutbox.internal.consumer;

import org.jspecify.annotations.NullMarked;

/** A claimed event that may have been read together with the state of its aggregate's parked queues. Thread-safe. */
@NullMarked
public interface ClaimedQueues {

    /**
     * Whether the aggregate had {@linkplain Parking.State#EMPTY no parked copies} in the snapshot in which the event
     * was read. Asking also makes the store check that parking channel in its later claims.
     *
     * @param channel a consumer's parking channel
     * @return false also if that is not known
     */
    boolean hadEmptyQueue(String channel);
}
