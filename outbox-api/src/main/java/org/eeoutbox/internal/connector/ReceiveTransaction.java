package org.eeoutbox.internal.connector;

import java.util.concurrent.CompletionStage;

/**
 * A receiver whose acks take effect only together, as in a JMS transaction. If it disconnects while one message is unacked, the
 * broker delivers the finished ones again. So before a pause or a stop, its subscriber has it stop receiving, and goes on
 * requesting and acking until the transaction has ended. Thread-safe, and no method blocks.
 */
public interface ReceiveTransaction {

    /** A message that is acked by such a transaction. */
    interface Member {

        /**
         * Names the receiver's transactions.
         *
         * @return the same for all messages of a subscription
         */
        ReceiveTransaction transaction();
    }

    /**
     * Adds no message to the open transaction. The receiver then disconnects, and connects again unless it is paused.
     *
     * @return completes when the messages received so far have been committed or rolled back
     */
    CompletionStage<?> drainForPause();

    /**
     * Does the same, and then stops the receiver for good.
     *
     * @return completes when the messages received so far have been committed or rolled back
     */
    CompletionStage<?> drainForStop();
}
