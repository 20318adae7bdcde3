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
 * The time before a pause or a stop in which a subscriber finishes the messages of a {@link ReceiveTransaction}, so that it can
 * commit. With any other connector it ends as soon as it begins. Thread-safe.
 */
final class TransactionDrain {

    private volatile @Nullable ReceiveTransaction transaction;
    private volatile CompletableFuture<?> ended = CompletableFuture.completedFuture(null);

    void received(Message<?> message) {
        if (message instanceof ReceiveTransaction.Member member) {
            transaction = member.transaction();
        }
    }

    /** The result completes when the transaction has ended, or the drain is given up. */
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

    /** Waits for the end, and gives up at a {@link System#nanoTime()}. */
    void await(long deadline) throws InterruptedException {
        try {
            ended.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException notCommitted) {
            giveUp();
        }
    }
}
