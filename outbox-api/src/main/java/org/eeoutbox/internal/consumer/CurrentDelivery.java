package org.eeoutbox.internal.consumer;

import jakarta.interceptor.InvocationContext;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.eeoutbox.EventMetadata;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The consumer call that is running on this thread. Passes the event from the delivery engine to the outbox's
 * interceptors, since the method's parameters may not carry it.
 *
 * @param signature the consumer
 * @param metadata its event
 * @param payload the event as the method gets it; null for a tombstone
 * @param outcome records whether the call succeeds
 * @param request the id of the operator's {@link ReprocessRequest} that the call carries out, if it does
 */
@NullMarked
public record CurrentDelivery(
        ConsumerSignature signature,
        EventMetadata metadata,
        @Nullable Object payload,
        CallOutcome outcome,
        Optional<UUID> request) {

    private static final ScopedValue<CurrentDelivery> CURRENT = ScopedValue.newInstance();

    /**
     * Finds the consumer's implementation.
     *
     * @return the method that the call runs
     */
    public Method method() {
        return signature.method();
    }

    /**
     * Calls the consumer on this thread.
     *
     * @param invocation calls the method
     * @return the method's result
     * @throws Exception whatever the invocation throws
     */
    public @Nullable Object call(Callable<@Nullable Object> invocation) throws Exception {
        return ScopedValue.where(CURRENT, this).call(invocation::call);
    }

    private static Optional<CurrentDelivery> current() {
        return CURRENT.isBound() ? Optional.of(CURRENT.get()) : Optional.empty();
    }

    /**
     * Tells whether the delivery engine is calling a consumer on this thread.
     *
     * @return true also in whatever that consumer calls
     */
    public static boolean exists() {
        return CURRENT.isBound();
    }

    /**
     * Finds the call in which this thread is delivering an event.
     *
     * @param event compared by identity, or by value if it is a record
     * @return empty if this thread delivers no event, or another one
     */
    @SuppressWarnings("ReferenceEquality") // Another class may compare only ids.
    public static Optional<CurrentDelivery> handling(Object event) {
        return current()
                .filter(call -> event == call.payload || (event instanceof Record && event.equals(call.payload)));
    }

    /**
     * Tests whether this thread may be running a consumer's fallback.
     *
     * @return whether it is calling a consumer that has Fault Tolerance's {@code @Fallback}
     */
    public static boolean hasFallback() {
        return CURRENT.isBound() && CURRENT.get().signature.hasFaultTolerance("Fallback");
    }

    /**
     * Distinguishes the duplicate check before a consumer's method from the consumer's own use of the inbox.
     *
     * @return whether this thread's call has reached the inbox, but not yet the method
     */
    public static boolean isCheckingInbox() {
        return CURRENT.isBound() && CURRENT.get().outcome.isIgnored();
    }

    /**
     * Lets the inbox wait between its check and a prepared call's method.
     *
     * @return as {@link CallOutcome#awaitTurn}; true for any other use of the inbox
     */
    public static boolean awaitTurn() {
        return !isCheckingInbox() || CURRENT.get().outcome.awaitTurn();
    }

    /**
     * Returns the {@code aborted-transaction} setting of the channel whose consumer this thread is calling.
     *
     * @return the setting, also within any code that the consumer calls
     */
    public static Optional<AbortPolicy> abortPolicy() {
        return current().flatMap(call -> call.outcome.abortPolicy());
    }

    /**
     * Finds the event that is being delivered.
     *
     * @param call an intercepted call
     * @return empty unless the delivery engine is calling that very method of that bean on this thread
     */
    public static Optional<CurrentDelivery> of(InvocationContext call) {
        return current()
                .filter(delivery -> delivery.signature.beanClass().isInstance(call.getTarget())
                        && delivery.signature.matches(call.getMethod()));
    }

    /** Leaves out the payload. */
    @Override
    public String toString() {
        return "CurrentDelivery[" + metadata + "]";
    }
}
