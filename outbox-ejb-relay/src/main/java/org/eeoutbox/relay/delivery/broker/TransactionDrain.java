package org.eeoutbox.relay.delivery.broker;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.internal.connector.ReceiveTransaction;
import org.jspecify.annotations.Nullable;

/**
 * Waits, before a pause or a stop, for the messages of a connector's {@link ReceiveTransaction} to finish, so that it
 * can commit. Does not wait if the connector has no such transaction. Thread-safe.
 */
final class TransactionDrain {

    private volatile @Nullable ReceiveTransaction transaction;
    private volatile CompletableFuture<?> ended = CompletableFuture.completedFuture(null);

    void received(Message<?> message) {
        if (message instanceof ReceiveTransaction.Member member) {
            transaction = member.transaction();
        }
    }

    /**
     * Starts draining the connector's transaction. The returned stage completes when the transaction has ended, or
     * {@link #giveUp} is called.
     */
    CompletionStage<?> begin(Function<ReceiveTransaction, CompletionStage<?>> drain) {
        ReceiveTransaction known = transaction;
        if (known != null) {
            ended = drain.apply(known).toCompletableFuture().copy();
        }
        return ended;
    }

    boolean isRunning() {
        return !ended.isDone();
    }

    /** Stops waiting for a commit. The connector rolls back when it disconnects, unless all messages are acked by then. */
    void giveUp() {
        ended.complete(null);
    }

    /**
     * Waits for the connector's transaction to end.
     *
     * @param deadline when to give up, by {@link System#nanoTime}
     */
    void await(long deadline) throws InterruptedException {
        try {
            ended.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException notCommitted) {
            giveUp();
        }
    }
}
