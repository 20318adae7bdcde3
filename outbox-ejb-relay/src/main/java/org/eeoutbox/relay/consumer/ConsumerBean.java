package org.eeoutbox.relay.consumer;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.enterprise.inject.Stereotype;
import jakarta.enterprise.inject.spi.Annotated;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.Interceptors;
import java.lang.annotation.Annotation;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxTransactionRequiredException;
import org.eeoutbox.internal.consumer.CallOutcome;
import org.eeoutbox.internal.consumer.ConsumerSignature;
import org.eeoutbox.internal.consumer.ConsumerSupport;
import org.eeoutbox.internal.consumer.CurrentDelivery;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.LazyResults;
import org.eeoutbox.internal.consumer.SharedTransaction;
import org.eeoutbox.internal.consumer.TransactionWatched;
import org.eeoutbox.internal.host.ApplicationServer;
import org.eeoutbox.internal.log.Causes;
import org.eeoutbox.internal.payload.NameMismatchException;
import org.eeoutbox.internal.payload.ValueMismatchException;
import org.eeoutbox.internal.reflect.Types;
import org.eeoutbox.internal.tenant.AfterBeginException;
import org.jspecify.annotations.Nullable;

/**
 * A consumer method that is ready to be called, through its bean's interceptors. Thread-safe.
 *
 * <p>Servers do not intercept the following inherited methods. The fix is always to override the method in the bean, and to
 * call {@code super}.
 *
 * <ul>
 *   <li>An EJB inherits an {@code @Idempotent} default method. This works only on WildFly, in an EJB without a no-interface
 *       view. Otherwise the deployment fails.
 *   <li>On Open Liberty, an EJB with a no-interface view inherits the method from a package-private class. The deployment
 *       fails.
 *   <li>A CDI bean inherits an {@code @Idempotent} method {@code on(T)} from a package-private class that is not abstract,
 *       and has an overload of it. Weld skips that method, so each delivery fails before the call.
 * </ul>
 *
 * <p>An inherited method may come from a generic or package-private superclass, and an override's call of {@code super}
 * is part of the same delivery. An EJB is called through its no-interface view, or through a business interface that
 * has the method.
 *
 * @param unchecked whether {@link #requireInterception} is still due
 */
record ConsumerBean(
        ConsumerMethod consumer,
        EventSelector selector,
        Bean<?> bean,
        Type view,
        Method target,
        Traits traits,
        AtomicBoolean unchecked) {

    /** The properties of a consumer method that every call needs, read once from its annotations. */
    record Traits(
            String name,
            boolean idempotent,
            boolean acksManually,
            boolean hasFallback,
            boolean needsTransaction,
            boolean beginsInInbox) {

        /**
         * Whether every successful call stores the event's key in the inbox. A {@code @Fallback} can succeed without
         * doing so.
         */
        boolean alwaysStoresKey() {
            return idempotent && !hasFallback;
        }
    }

    /**
     * Binds a consumer method to its bean. An EJB, or a bean that hides its class with {@code @Typed}, is called
     * through one of its bean types that has the method.
     */
    static ConsumerBean of(
            ConsumerMethod consumer, EventSelector selector, Bean<?> bean, AnnotatedType<?> annotated, boolean ejb) {
        ConsumerSignature signature = consumer.signature();
        Optional<Map.Entry<Type, Method>> view = !ejb && bean.getTypes().contains(consumer.beanClass())
                ? Optional.of(Map.entry(consumer.beanClass(), signature.method()))
                : view(signature, bean);
        if (ejb && view.isEmpty()) {
            throw consumer.problem(
                    "is not a business method of its EJB. Make it public, and add it to the local interface if there is one");
        }
        Method target = view.map(Map.Entry::getValue).orElse(signature.method());
        target.setAccessible(true);
        Traits traits = new Traits(
                consumer.name(),
                consumer.idempotentName().isPresent(),
                consumer.acksManually(),
                signature.hasFaultTolerance("Fallback"),
                consumer.needsTransaction(),
                consumer.idempotentName().isPresent()
                        && !ejb
                        && bean.getScope() == ApplicationScoped.class
                        && !hasOtherInterceptors(annotated, signature));
        Type type = view.map(Map.Entry::getKey).orElse(Object.class);
        if (ejb && bypassesEjbContainer(consumer, type, target)) {
            throw notIntercepted(consumer);
        }
        return new ConsumerBean(
                consumer, selector, bean, type, target, traits, new AtomicBoolean(!ejb && traits.idempotent()));
    }

    /** Reads the annotations as extensions have left them. A stereotype may bring a binding. */
    private static boolean hasOtherInterceptors(AnnotatedType<?> type, ConsumerSignature signature) {
        Stream<Annotated> declarations = type.getMethods().stream()
                .filter(each -> signature.declarations().contains(each.getJavaMember()))
                .map(each -> each);
        return Stream.concat(Stream.of(type), declarations)
                .flatMap(each -> each.getAnnotations().stream())
                .map(Annotation::annotationType)
                .filter(each -> each != Idempotent.class && each != TransactionWatched.class)
                .anyMatch(each -> each == Interceptors.class
                        || each.isAnnotationPresent(InterceptorBinding.class)
                        || each.isAnnotationPresent(Stereotype.class));
    }

    /**
     * Whether a call of an EJB's method would miss the container's interceptors. Open Liberty's no-interface view runs
     * a bridge method on the proxy itself. A default method is known to be intercepted only by WildFly, and only in a
     * business interface.
     */
    private static boolean bypassesEjbContainer(ConsumerMethod consumer, Type view, Method target) {
        boolean noInterface = !Types.raw(view).isInterface();
        if (noInterface && target.isBridge() && ApplicationServer.LIBERTY.isCurrent()) {
            return true;
        }
        return consumer.idempotentName().isPresent()
                && consumer.signature().method().isDefault()
                && (noInterface || !ApplicationServer.WILDFLY.isCurrent());
    }

    /**
     * Finds the bean type and the method through which to call a consumer. Prefers the bean's own class, and a method
     * to its bridge.
     */
    private static Optional<Map.Entry<Type, Method>> view(ConsumerSignature signature, Bean<?> bean) {
        return bean.getTypes().stream()
                .flatMap(type -> Stream.of(Types.raw(type).getMethods())
                        .filter(signature::matches)
                        .map(method -> Map.entry(type, method)))
                .min(Comparator.comparing(
                                (Map.Entry<Type, Method> each) -> !each.getKey().equals(signature.beanClass()))
                        .thenComparing(each -> each.getValue().isBridge()));
    }

    /**
     * Throws unless Weld's interceptor subclass overrides the consumer method, since Weld silently omits some methods
     * that have a bridge. Only an instance shows that subclass. The check runs just before the first call, because
     * failing after the call would repeat its effect.
     */
    private <T> void requireInterception(BeanManager beans, Bean<T> typed, Object reference) {
        Object instance = beans.isNormalScope(typed.getScope())
                ? beans.getContext(typed.getScope()).get(typed, beans.createCreationalContext(typed))
                : reference;
        Method method = consumer.signature().method();
        if (!instance.getClass().isSynthetic()
                || Stream.of(instance.getClass().getDeclaredMethods())
                        .noneMatch(each -> each.getName().equals(method.getName())
                                && Arrays.equals(each.getParameterTypes(), method.getParameterTypes()))) {
            throw notIntercepted(consumer);
        }
        unchecked.set(false);
    }

    private static OutboxConfigurationException notIntercepted(ConsumerMethod consumer) {
        return consumer.problem(
                "is not intercepted by the container, so it would run without its transaction and the inbox. Override it in "
                        + consumer.beanClass().getSimpleName() + ", and call super");
    }

    /**
     * Decodes the payload and calls the consumer, as the tenant and in a request context. Returns the failure, if any.
     */
    Optional<Throwable> call(
            ConsumerContext application,
            EventSelector.Choice choice,
            Envelope event,
            CallOutcome outcome,
            Attempt attempt,
            TenantScope tenant) {
        try {
            application.support().releaseConnections();
            tenant.call(() -> application.requests().within(() -> {
                Object payload = payload(application, choice, event);
                CurrentDelivery delivery = new CurrentDelivery(
                        consumer.signature(), event.metadata(), payload, outcome, attempt.request());
                invoke(application.beans(), application.support(), delivery, attempt);
                return true;
            }));
            return Optional.empty();
        } catch (Throwable e) {
            // After a timeout or a nack, what the method throws is only a consequence.
            Throwable failure = blameTenant(outcome.failure().orElse(e));
            return Optional.of(application.redaction().of(event.metadata(), failure));
        }
    }

    /**
     * Converts a failure of {@code Tenants.afterBegin} to a {@link TenantException}, so that it is handled like a
     * tenant that cannot be entered.
     */
    private static Throwable blameTenant(Throwable failure) {
        return Causes.of(failure)
                .filter(AfterBeginException.class::isInstance)
                .findFirst()
                .<Throwable>map(hook -> new TenantException(String.valueOf(hook.getMessage()), hook.getCause()))
                .orElse(failure);
    }

    /**
     * Decodes an event's payload, falling back to a base class if there is one. A failure is counted here, since the
     * event never reaches the inbox.
     */
    private @Nullable Object payload(ConsumerContext application, EventSelector.Choice choice, Envelope event) {
        try {
            return application.decoder().decode(event, choice);
        } catch (RuntimeException e) {
            Optional<EventSelector.Choice> base = selector.fallback(choice, event.metadata());
            // A value that does not fit would be lost with the subclass.
            if (base.isPresent() && !(e instanceof ValueMismatchException || e instanceof NameMismatchException)) {
                return payload(application, base.get(), event);
            }
            consumer.idempotentName().ifPresent(application.support()::failed);
            throw e;
        }
    }

    /**
     * Calls the consumer method, and throws unless the call succeeds. Afterwards resets the thread's interrupt flag,
     * its class loader and, outside a batch, its transaction.
     */
    private void invoke(BeanManager beans, ConsumerSupport support, CurrentDelivery delivery, Attempt attempt)
            throws Exception {
        Object payload = delivery.payload();
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        CallOutcome outcome = delivery.outcome();
        boolean single = outcome.shared().isEmpty();
        // A @Dependent bean is created for this call, and destroyed after it.
        CreationalContext<?> context = beans.createCreationalContext(bean);
        try {
            Object instance = beans.getReference(bean, view, context);
            if (unchecked.get()) {
                requireInterception(beans, bean, instance);
            }
            DeliveredMessage message = new DeliveredMessage(payload, traits.name(), outcome);
            @Nullable Object[] arguments = arguments(consumer.takesMessage() ? message : payload, delivery, attempt);
            if (single) {
                outcome.timeout().ifPresent(support::extendTransactions);
            }
            Object result = delivery.call(() -> LazyResults.run(callTarget(support, instance, arguments)));
            if (single && support.resetTransaction()) {
                outcome.fail(new OutboxTransactionRequiredException("The consumer " + consumer.name()
                        + " has left a transaction open, which was rolled back. Commit it before returning, or use"
                        + " @Transactional."));
            }
            if (traits.acksManually()) {
                outcome.awaitResult(result);
                message.awaitAckOrNack();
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

    /**
     * Invokes the method, within a transaction if it is {@code MANDATORY}. A failed commit of that transaction is
     * reported as if the method had thrown.
     */
    private @Nullable Object callTarget(ConsumerSupport support, Object instance, @Nullable Object[] arguments)
            throws ReflectiveOperationException {
        if (!traits.needsTransaction()) {
            return target.invoke(instance, arguments);
        }
        try {
            return support.inTransaction(() -> target.invoke(instance, arguments));
        } catch (Exception e) {
            throw e instanceof InvocationTargetException thrown ? thrown : new InvocationTargetException(e);
        }
    }

    private @Nullable Object[] arguments(@Nullable Object argument, CurrentDelivery delivery, Attempt attempt) {
        Class<?>[] types = consumer.method().getParameterTypes();
        @Nullable Object[] arguments = new Object[types.length];
        for (int i = 0; i < types.length; i++) {
            arguments[i] = types[i] == EventMetadata.class
                    ? attempt.describe(delivery.metadata(), delivery.outcome().shared())
                    : argument;
        }
        return arguments;
    }

    /**
     * Removes the wrappers of reflection, EJB and completion stages from a consumer's exception, since operators see
     * the outermost one.
     */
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
