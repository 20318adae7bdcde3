package org.eeoutbox.relay.consumer;

import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxTransactionRequiredException;
import org.eeoutbox.internal.consumer.CallOutcome;
import org.eeoutbox.internal.consumer.ConsumerSupport;
import org.eeoutbox.internal.consumer.CurrentDelivery;
import org.eeoutbox.internal.consumer.SharedTransaction;
import org.jspecify.annotations.Nullable;

/** A consumer method that is ready to be called, through its bean's interceptors. Thread-safe. */
record ConsumerBean(
        ConsumerMethod consumer, EventSelector selector, Bean<?> bean, Type view, Method target, Traits traits) {

    /** What every call needs to know of the method's declaration, read once. */
    record Traits(String name, boolean idempotent, boolean acksManually, boolean hasFallback) {}

    private ConsumerBean(ConsumerMethod consumer, EventSelector selector, Bean<?> bean, Type view, Method target) {
        this(
                consumer,
                selector,
                bean,
                view,
                target,
                new Traits(
                        consumer.name(),
                        consumer.idempotentName().isPresent(),
                        consumer.acksManually(),
                        consumer.signature().hasFaultTolerance("Fallback")));
    }

    /** An EJB is called through the business interface or the no-interface view that has the method. */
    static ConsumerBean of(ConsumerMethod consumer, EventSelector selector, Bean<?> bean, boolean ejb) {
        Method method = consumer.method();
        if (!ejb) {
            method.setAccessible(true);
            Type view = bean.getTypes().contains(consumer.beanClass()) ? consumer.beanClass() : Object.class;
            return new ConsumerBean(consumer, selector, bean, view, method);
        }
        for (Type view : bean.getTypes()) {
            for (Method each : ConsumerMethod.raw(view).getMethods()) {
                if (each.getName().equals(method.getName())
                        && Arrays.equals(each.getParameterTypes(), method.getParameterTypes())) {
                    return new ConsumerBean(consumer, selector, bean, view, each);
                }
            }
        }
        throw consumer.problem(
                "is not a business method of its EJB. Make it public, and add it to the local interface if there is one");
    }

    /** Returns if the call has succeeded, and leaves nothing of it on the thread. */
    void call(
            BeanManager beans,
            ConsumerSupport support,
            @Nullable Object payload,
            CurrentDelivery delivery,
            Attempt attempt)
            throws Exception {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        CallOutcome outcome = delivery.outcome();
        boolean single = outcome.shared().isEmpty();
        // A dependent bean lives for this one call.
        CreationalContext<?> context = beans.createCreationalContext(bean);
        try {
            Object instance = beans.getReference(bean, view, context);
            DeliveredMessage message = new DeliveredMessage(payload, traits.name(), outcome);
            Object[] arguments = arguments(consumer.takesMessage() ? message : payload, delivery.metadata(), attempt);
            Object result = delivery.call(() -> target.invoke(instance, arguments));
            if (single && support.resetTransaction()) {
                outcome.fail(new OutboxTransactionRequiredException("The consumer " + consumer.name()
                        + " has left a transaction open, which was rolled back. Commit it before returning, or use"
                        + " @Transactional."));
            }
            if (traits.acksManually()) {
                result = (result instanceof CompletionStage<?> stage ? stage : CompletableFuture.completedStage(null))
                        .thenCompose(done -> message.responded());
            }
            outcome.end(result, traits.hasFallback());
            outcome.shared().ifPresent(SharedTransaction::endCall);
        } catch (InvocationTargetException e) {
            if (single) {
                support.resetTransaction();
            }
            throw unwrap(e);
        } finally {
            Thread.interrupted();
            Thread.currentThread().setContextClassLoader(loader);
            context.release();
        }
    }

    private Object[] arguments(@Nullable Object argument, EventMetadata event, Attempt attempt) {
        return Arrays.stream(target.getParameterTypes())
                .map(type ->
                        type == EventMetadata.class ? event.withAttempt(attempt.number(), attempt.last()) : argument)
                .toArray();
    }

    /** Operators see the outermost exception, so it should be the consumer's own. */
    private static Exception unwrap(Exception wrapper) {
        if (wrapper.getCause() instanceof Error error) {
            throw error;
        }
        if (wrapper.getCause() instanceof Exception cause) {
            return cause instanceof CompletionException
                            || cause.getClass().getName().startsWith("jakarta.ejb.")
                    ? unwrap(cause)
                    : cause;
        }
        return wrapper;
    }
}
