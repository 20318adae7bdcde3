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
import java.util.concurrent.ExecutionException;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.CurrentDelivery;
import org.jspecify.annotations.Nullable;

/** A consumer method that is ready to be called, through its bean's interceptors. Thread-safe. */
record ConsumerBean(ConsumerMethod consumer, EventSelector selector, Bean<?> bean, Type view, Method target) {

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

    /** Returns when the consumer has finished. A dependent bean lives for this one call. */
    void call(BeanManager beans, @Nullable Object payload, EventMetadata metadata) throws Exception {
        CompletableFuture<Void> nack = new CompletableFuture<>();
        Object argument = consumer.takesMessage() ? new DeliveredMessage(payload, nack) : payload;
        Object[] arguments = Arrays.stream(target.getParameterTypes())
                .map(type -> type == EventMetadata.class ? metadata : argument)
                .toArray();
        CreationalContext<?> context = beans.createCreationalContext(bean);
        try {
            Object instance = beans.getReference(bean, view, context);
            Object result = CurrentDelivery.call(consumer.method(), metadata, () -> target.invoke(instance, arguments));
            if (result instanceof CompletionStage<?> stage) {
                stage.toCompletableFuture().get();
            }
            if (nack.isDone()) {
                nack.get();
            }
        } catch (InvocationTargetException | ExecutionException e) {
            throw unwrap(e);
        } finally {
            context.release();
        }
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
