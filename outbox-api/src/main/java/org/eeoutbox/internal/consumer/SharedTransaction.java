package org.eeoutbox.internal.consumer;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.eeoutbox.EventMetadata;
import org.jspecify.annotations.NullMarked;

/** The JTA transaction of a batch: one consumer's calls for several events. Confined to its thread, except for {@link #abort}. */
@NullMarked
public interface SharedTransaction {

    /**
     * An event of the batch.
     *
     * @param event its attributes
     * @param taken whether the consumer is called; otherwise only its order check passes the event
     */
    record Entry(EventMetadata event, boolean taken) {}

    /**
     * Stores the events in the inbox, before any call.
     *
     * @param consumer the name in {@code @Idempotent}
     * @param events each aggregate's in the order of their calls
     * @param patience how long to wait for another transaction that holds one of the events
     * @return {@code false} if one is a duplicate or is rejected, or if there is a {@link #difference}; the batch must then not commit
     */
    boolean receive(String consumer, List<Entry> events, Duration patience);

    /**
     * Finds out whether a method is about to run in this transaction.
     *
     * @return whether it is the thread's
     */
    boolean isCurrent();

    /** Flushes where a single call would commit: entity listeners may depend on what the method's interceptors have set up. */
    void flush();

    /**
     * Flushes and clears the persistence context, so that the next call starts as a single one would. Throws if the transaction
     * cannot commit. It may find a {@link #difference}.
     */
    void endCall();

    /**
     * Notes that the batch may not give the result of single delivery, and so must not commit. The first reason is kept.
     *
     * @param reason the end of a sentence about the consumer, such as "it uses a transaction-scoped bean"
     */
    void noteDifference(String reason);

    /**
     * Finds out whether the consumer must get its events singly from now on.
     *
     * @return the reason
     */
    Optional<String> difference();

    /**
     * Finds out whether the calls are over. Any thread may ask.
     *
     * @return whether the commit has begun
     */
    boolean isCommitting();

    /**
     * Finds out whether only the application's callbacks after the commit are left. Any thread may ask.
     *
     * @return whether the commit has succeeded
     */
    boolean isCommitted();

    /**
     * Suspends the transaction for some work.
     *
     * @param work what must not use the transaction's connection
     * @return its result
     */
    boolean outside(BooleanSupplier work);

    /**
     * Defers an action, which is dropped if the transaction rolls back.
     *
     * @param action must not throw
     */
    void afterCommit(Runnable action);

    /**
     * Rolls back the database's transaction from another thread, while a call hangs. The JTA transaction can then only roll
     * back too. Blocks while the call runs a statement.
     *
     * @return whether this has released the locks
     */
    boolean abort();
}
