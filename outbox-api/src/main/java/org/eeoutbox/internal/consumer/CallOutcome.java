package org.eeoutbox.internal.consumer;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.OutboxTransactionRequiredException;
import org.eeoutbox.internal.trace.ParentSpan;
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
    private volatile @Nullable ParentSpan span;

    /** Confined to the call's thread. */
    private BooleanSupplier turn = () -> true;

    /**
     * Creates the outcome of a call that has no timeout or other channel settings.
     *
     * @param method the consumer
     */
    public CallOutcome(Method method) {
        this(method, thrown -> false, null, null);
    }

    /**
     * Creates the outcome of a call under its channel's settings.
     *
     * @param method the consumer
     * @param rollsBack selects the exceptions after which the transaction must not commit, whatever the method declares
     * @param abortPolicy the channel's {@code aborted-transaction} setting
     * @param timeout the channel's call timeout, or null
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
     * Returns the call's timeout.
     *
     * @return empty if it has no limit
     */
    public Optional<Duration> timeout() {
        return Optional.ofNullable(timeout);
    }

    /**
     * Records the call's span, so that its failure can be logged there after the span has ended.
     *
     * @param started the span
     */
    public void runsIn(ParentSpan started) {
        span = started;
    }

    /**
     * Returns the call's span.
     *
     * @return empty if the call was not traced
     */
    public Optional<ParentSpan> span() {
        return Optional.ofNullable(span);
    }

    /**
     * Returns the {@code aborted-transaction} setting of the call's channel.
     *
     * @return empty in a batch, and for a method that a connector calls
     */
    public Optional<AbortPolicy> abortPolicy() {
        return Optional.ofNullable(shared == null ? abortPolicy : null);
    }

    /**
     * Checks whether an exception forces a rollback, whatever the method's own rollback rules say.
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
     * Returns the failure, such as a nack or a timeout, because of which the call's transaction must roll back.
     *
     * @return the reason given to {@link #fail}, if any
     */
    public synchronized Optional<Throwable> failure() {
        return Optional.ofNullable(failure);
    }

    /**
     * Records that the method is about to run in a transaction. If an interceptor retries the method, only the last
     * transaction counts.
     *
     * @return a callback to run if that transaction commits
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
     * Checks whether the server has rolled the transaction back while the method ran, as at a transaction timeout.
     *
     * @return whether {@link #noteEarlyRollback} was called
     */
    public boolean isRolledBackEarly() {
        return rolledBackEarly;
    }

    /**
     * Makes this call part of a batch, so that it ends before its transaction commits.
     *
     * @param transaction the batch's transaction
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
     * Sets what the inbox has to wait for once it has stored the event's key.
     *
     * @param wait is asked once, and returns false if the call must roll back without reaching its method
     */
    public void setTurn(BooleanSupplier wait) {
        turn = wait;
    }

    /**
     * Waits until the channel's previous call has committed, if this one was prepared meanwhile.
     *
     * @return false if the call must roll back. That is no failure, and the event gets another call.
     */
    public boolean awaitTurn() {
        boolean granted = turn.getAsBoolean();
        turn = () -> granted;
        return granted;
    }

    /**
     * Records whether the inbox has skipped the consumer method, as it does for a duplicate.
     *
     * @param ignored true from the start of the inbox's check until the method begins
     */
    public void setIgnored(boolean ignored) {
        this.ignored = ignored;
    }

    /**
     * Checks whether the inbox has skipped the consumer method. Such a call shows nothing about the consumer's health.
     *
     * @return true if the event has reached the inbox but not the method, as a duplicate does
     */
    public boolean isIgnored() {
        return ignored;
    }

    /**
     * Records the inbox's result, since an outer interceptor might swallow its exception. After a retry, the last
     * result counts.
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
     * @param hasFallback whether the method has a {@code @Fallback}
     * @throws Exception unless the call has succeeded
     */
    public void end(@Nullable Object result, boolean hasFallback) throws Exception {
        awaitResult(result);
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

    /**
     * Waits for a returned stage, without ending the call.
     *
     * @param result the return value
     * @throws Exception if the call or the stage has failed
     */
    public void awaitResult(@Nullable Object result) throws Exception {
        raise(failure().orElse(null));
        await(result);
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
