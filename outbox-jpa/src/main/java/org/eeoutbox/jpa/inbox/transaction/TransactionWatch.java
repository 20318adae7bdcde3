package org.eeoutbox.jpa.inbox.transaction;

import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.io.Serializable;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import org.eeoutbox.internal.consumer.AbortPolicy;
import org.eeoutbox.internal.consumer.CallOutcome;
import org.eeoutbox.internal.consumer.CurrentDelivery;
import org.eeoutbox.internal.consumer.LazyResults;
import org.eeoutbox.internal.consumer.TransactionWatched;
import org.eeoutbox.jpa.inbox.tenant.TenantHook;
import org.jspecify.annotations.Nullable;

/**
 * Watches the transaction that a container has begun around a typed consumer. Containers roll one back without an
 * exception if it is merely marked, and commit it after a nack. Runs inside all other interceptors but the inbox's.
 */
@TransactionWatched
@Interceptor
@Priority(Interceptor.Priority.PLATFORM_AFTER + 90)
@SuppressWarnings("serial") // The fields hold CDI's client proxies, which are serializable.
public class TransactionWatch implements Serializable {

    private static final long serialVersionUID = 1L;

    private final ThreadTransaction transaction;
    private final CallsWithoutInbox calls;
    private final TenantHook hook;

    @Inject
    TransactionWatch(ThreadTransaction transaction, CallsWithoutInbox calls, TenantHook hook) {
        this.hook = hook;
        this.calls = calls;
        this.transaction = transaction;
    }

    @AroundInvoke
    @Nullable
    Object watch(InvocationContext call) throws Exception {
        CallOutcome outcome =
                CurrentDelivery.of(call).map(CurrentDelivery::outcome).orElse(null);
        if (outcome == null || !transaction.exists()) {
            return call.proceed();
        }
        transaction.onCommit(outcome.enterTransaction());
        boolean failed = false;
        try {
            hook.prepare(); // An interceptor of the application may have begun the transaction.
            AbortPolicy policy = outcome.abortPolicy()
                    .orElse(null); // The policy is null in a batch, where the inbox checks for an aborted transaction.
            Callable<@Nullable Object> work = () -> LazyResults.run(call.proceed());
            Object result = policy == null ? work.call() : calls.call(call.getMethod(), policy, work);
            failed = result instanceof CompletionStage<?> stage
                    && stage.toCompletableFuture().isCompletedExceptionally();
            return LazyResults.asReturnedBy(call.getMethod(), result);
        } catch (Error e) {
            failed = true; // Payara would commit after an Error.
            throw e;
        } catch (Exception e) {
            // Any other exception is left to CheckedExceptionRollback and the container, since a @Retry may handle it.
            failed = e instanceof AbortedTransactionException || outcome.rollsBack(e);
            throw e;
        } finally {
            transaction.reportRollback(outcome);
            if (failed || outcome.failure().isPresent()) {
                transaction.markForRollback();
            }
        }
    }
}
