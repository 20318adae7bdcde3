package org.eeoutbox.jpa.inbox.transaction;

import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.io.Serializable;
import org.eeoutbox.internal.consumer.CurrentDelivery;
import org.eeoutbox.internal.consumer.TransactionWatched;
import org.jspecify.annotations.Nullable;

/**
 * Rolls a consumer's container transaction back after a checked exception. A container would commit it, and the retry of
 * the event would then repeat its writes.
 *
 * <p>Runs just inside the interceptor of {@code @Transactional}. {@link TransactionWatch} cannot do this, since it also
 * sees the exceptions that a {@code @Retry} or a {@code @Fallback} goes on to handle within the transaction.
 */
@TransactionWatched
@Interceptor
@Priority(Interceptor.Priority.PLATFORM_BEFORE + 201)
@SuppressWarnings("serial") // The field holds CDI's client proxy, which is serializable.
public class CheckedExceptionRollback implements Serializable {

    private static final long serialVersionUID = 1L;

    private final ThreadTransaction transaction;

    @Inject
    CheckedExceptionRollback(ThreadTransaction transaction) {
        this.transaction = transaction;
    }

    @AroundInvoke
    @Nullable
    Object rollBack(InvocationContext call) throws Exception {
        try {
            return call.proceed();
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            CurrentDelivery delivery = CurrentDelivery.of(call).orElse(null);
            if (delivery != null && new RollbackRules(delivery.signature()).rollBackAfter(e)) {
                transaction.markForRollback();
            }
            throw e;
        }
    }
}
