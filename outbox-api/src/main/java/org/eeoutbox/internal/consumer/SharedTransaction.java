package org.eeoutbox.internal.consumer;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/** The JTA transaction of a batch: one consumer's calls for several events. Confined to its thread, except for {@link #abort}. */
@NullMarked
public interface SharedTransaction {

    /**
     * Prepares the transaction for the first call. May find a {@linkplain #difference reason not to batch}.
     *
     * @param consumer the name in {@code @Idempotent}
     * @param lockTimeout how long to wait for another transaction that holds the inbox key of an event
     */
    void begin(String consumer, Duration lockTimeout);

    /**
     * Finds out whether a method is about to run in this transaction.
     *
     * @return whether this is the thread's current transaction
     */
    boolean isCurrent();

    /**
     * Flushes the persistence context at the point where an unbatched call would commit, since entity listeners may
     * depend on what the method's interceptors have set up.
     */
    void flush();

    /**
     * Writes the call's pending changes and clears the persistence context, so that the next call starts as an
     * unbatched one would. Throws if the transaction cannot commit. May find a {@linkplain #difference reason not to
     * batch}.
     */
    void endCall();

    /**
     * Finds out whether the last call has committed on its connection. Its inbox key is then durable, so its later writes must
     * commit too. The batch makes no further call and is not acked: the inbox shows which events are done.
     *
     * @return whether the transaction has to commit now
     */
    boolean hasCallCommitted();

    /**
     * Notes that the batch may not give the result of single delivery, and so must end. The first reason is kept.
     *
     * @param reason the end of a sentence about the consumer, such as "it uses a transaction-scoped bean"
     */
    void noteDifference(String reason);

    /**
     * Finds out whether the consumer must get its events singly from now on.
     *
     * @return why a batch could give another result than single delivery; empty if no reason was found
     */
    Optional<String> difference();

    /**
     * Checks whether the batch has finished its calls and begun to commit. Safe to call from any thread.
     *
     * @return whether the commit has begun
     */
    boolean isCommitting();

    /**
     * Checks whether the batch has committed, so that only the application's after-commit callbacks remain. Safe to
     * call from any thread.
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
     * Runs an action after the batch has committed. The action is dropped if the transaction rolls back.
     *
     * @param action must not throw
     */
    void afterCommit(Runnable action);

    /**
     * Rolls back the database's transaction from another thread, while a call hangs. The JTA transaction can then only roll
     * back too. Blocks while the call runs a statement.
     *
     * @return whether this has released the locks, which is not safe on every database
     */
    boolean abort();
}
