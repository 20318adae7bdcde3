package org.eeoutbox.internal.consumer;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.OutboxTransactionRequiredException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether one call of a consumer has succeeded. Returning is not enough: the call must not have been nacked or
 * timed out, and its transaction, if it had one, must have committed. Thread-safe.
 */
@NullMarked
public final class CallOutcome {

    private final Method method;
    private final Predicate<Throwable> rollsBack;
    private final @Nullable AbortPolicy abortPolicy;
    private final @Nullable Duration timeout;
    private @Nullable Throwable failure;
    private @Nullable Throwable inboxFailure;
    private @Nullable AtomicBoolean committed;
    private boolean ended;
    private volatile boolean ignored;
    private volatile boolean rolledBackEarly;
    private volatile @Nullable SharedTransaction shared;

    /**
     * Begins a call.
     *
     * @param method the consumer
     */
    public CallOutcome(Method method) {
        this(method, thrown -> false, null, null);
    }

    /**
     * Begins a call on a channel.
     *
     * @param method the consumer
     * @param rollsBack selects the exceptions after which the transaction must not commit, whatever the method declares
     * @param abortPolicy the channel's
     * @param timeout the channel's, if it has one
     */
    public CallOutcome(
            Method method,
            Predicate<Throwable> rollsBack,
            @Nullable AbortPolicy abortPolicy,
            @Nullable Duration timeout) {
        this.method = method;
        this.rollsBack = rollsBack;
        this.abortPolicy = abortPolicy;
        this.timeout = timeout;
    }

    /**
     * Finds how long the call may take.
     *
     * @return empty if it has no limit
     */
    public Optional<Duration> timeout() {
        return Optional.ofNullable(timeout);
    }

    /**
     * Finds what the call's channel says about an aborted transaction.
     *
     * @return empty in a batch, and for a method that a connector calls
     */
    public Optional<AbortPolicy> abortPolicy() {
        return Optional.ofNullable(shared == null ? abortPolicy : null);
    }

    /**
     * Tells whether an exception overrides the method's own rollback rules.
     *
     * @param thrown by the method
     * @return whether its transaction has to roll back
     */
    public boolean rollsBack(Throwable thrown) {
        return rollsBack.test(thrown);
    }

    /**
     * Fails the call whatever it does next, as a nack or a timeout does. The first reason is kept.
     *
     * @param reason why; a consumer may nack with {@code null}
     * @return {@code false} if it is too late, because the call has ended
     */
    public synchronized boolean fail(@Nullable Throwable reason) {
        if (failure == null && !ended) {
            failure = reason == null ? new OutboxMessageException(name() + " has nacked its message.") : reason;
        }
        return !ended;
    }

    /**
     * Tells whether the call's transaction has to roll back.
     *
     * @return the reason given to {@link #fail}, if any
     */
    public synchronized Optional<Throwable> failure() {
        return Optional.ofNullable(failure);
    }

    /**
     * Notes that the method is about to run in a transaction. If an interceptor retries it, the last one counts.
     *
     * @return to be run if that transaction commits
     */
    public synchronized Runnable enterTransaction() {
        AtomicBoolean current = new AtomicBoolean();
        committed = current;
        return () -> current.set(true);
    }

    /** Notes that the server has rolled the transaction back while the method ran. */
    public void noteEarlyRollback() {
        rolledBackEarly = true;
    }

    /**
     * Tells a transaction's timeout from other failures.
     *
     * @return whether {@link #noteEarlyRollback} was called
     */
    public boolean isRolledBackEarly() {
        return rolledBackEarly;
    }

    /**
     * Makes this a call of a batch. It then ends before its transaction does.
     *
     * @param transaction the batch's
     */
    public void join(SharedTransaction transaction) {
        shared = transaction;
    }

    /**
     * Finds the transaction of the call's batch.
     *
     * @return empty for a single call
     */
    public Optional<SharedTransaction> shared() {
        return Optional.ofNullable(shared);
    }

    /**
     * Notes whether the inbox keeps the event from the method.
     *
     * @param ignored true until the method begins
     */
    public void setIgnored(boolean ignored) {
        this.ignored = ignored;
    }

    /**
     * Tells a duplicate from a call that shows how the consumer is doing.
     *
     * @return whether the inbox has kept the event from the method
     */
    public boolean isIgnored() {
        return ignored;
    }

    /**
     * Notes the inbox's result, which an interceptor further out might swallow. The last one counts.
     *
     * @param thrown {@code null} if the event was processed or is a duplicate
     */
    public synchronized void leaveInbox(@Nullable Throwable thrown) {
        inboxFailure = thrown;
    }

    /**
     * Checks what an {@code @Idempotent} method has returned, before its transaction commits.
     *
     * @param result the return value
     * @param propagated whether an unfinished stage works in that transaction, and so can be waited for
     * @throws Exception if the transaction must not commit
     */
    public void requireCommittable(@Nullable Object result, boolean propagated) throws Exception {
        raise(failure().orElse(null));
        if (!propagated
                && result instanceof CompletionStage<?> stage
                && !stage.toCompletableFuture().isDone()) {
            throw new OutboxConfigurationException("The @Idempotent method " + method
                    + " has returned before its work was done, which its transaction does not wait for. Do the"
                    + " work on the thread that calls it.");
        }
        await(result);
        raise(failure().orElse(null));
    }

    /**
     * Ends the call after the outermost interceptor has returned. Waits for a returned stage.
     *
     * @param result the return value
     * @param hasFallback whether the method declares what to do instead of a failed call
     * @throws Exception unless the call has succeeded
     */
    public void end(@Nullable Object result, boolean hasFallback) throws Exception {
        raise(failure().orElse(null));
        await(result);
        synchronized (this) {
            ended = true;
            raise(failure);
            raise(hasFallback ? null : inboxFailure);
            if (shared == null && committed != null && !committed.get()) {
                throw new OutboxTransactionRequiredException(name() + " has returned, but its transaction did not"
                        + " commit: it was marked for rollback or timed out. The event is delivered again. Let"
                        + " exceptions propagate, or do what may fail in a transaction of its own.");
            }
        }
    }

    private static void await(@Nullable Object result) throws Exception {
        if (result instanceof CompletionStage<?> stage) {
            try {
                stage.toCompletableFuture().get();
            } catch (ExecutionException e) {
                raise(e.getCause() == null ? e : e.getCause());
            }
        }
    }

    /** Throws a failure of any class, unless it is null. */
    private static void raise(@Nullable Throwable thrown) throws Exception {
        if (thrown instanceof Error error) {
            throw error;
        }
        if (thrown != null) {
            throw thrown instanceof Exception exception ? exception : new ExecutionException(thrown);
        }
    }

    private String name() {
        return "The consumer " + method.getDeclaringClass().getName() + "." + method.getName();
    }
}
