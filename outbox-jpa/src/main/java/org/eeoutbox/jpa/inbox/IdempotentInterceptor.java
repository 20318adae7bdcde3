package org.eeoutbox.jpa.inbox;

import jakarta.annotation.Priority;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.io.Serializable;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Inbox;
import org.eeoutbox.OutboxTransactionRequiredException;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.internal.consumer.CallOutcome;
import org.eeoutbox.internal.consumer.ConsumerSignature;
import org.eeoutbox.internal.consumer.CurrentDelivery;
import org.eeoutbox.internal.consumer.InboxCounts.Kind;
import org.eeoutbox.internal.consumer.LazyResults;
import org.eeoutbox.internal.consumer.SharedTransaction;
import org.eeoutbox.jpa.capture.CaptureDeployment;
import org.eeoutbox.jpa.inbox.EventTenants.Origin;
import org.eeoutbox.jpa.inbox.transaction.OwnTransaction;
import org.eeoutbox.jpa.inbox.transaction.ThreadTransaction;
import org.eeoutbox.jpa.inbox.transaction.TransactionPropagation;
import org.eeoutbox.jpa.inbox.transport.EventAttributes;

/**
 * Calls a method through the inbox. Comes after the interceptors of MicroProfile Fault Tolerance (4010 and following),
 * so that each attempt of a retry has a transaction of its own.
 */
@Idempotent("")
@Interceptor
@Priority(Interceptor.Priority.PLATFORM_AFTER + 100)
@SuppressWarnings("serial") // Unless it is Serializable, Payara generates a subclass and logs a warning.
public class IdempotentInterceptor implements Serializable {

    private static final long serialVersionUID = 1L;

    @Inject
    private Inbox inbox;

    @Inject
    private TransactionalInbox tenantsInbox;

    @Inject
    private EventTenants tenants;

    @Inject
    private OwnTransaction ownTransaction;

    @Inject
    private ThreadTransaction transaction;

    @Inject
    private Deliveries deliveries;

    @Inject
    private CaptureDeployment outbox;

    @Inject
    private KeyScopes scopes;

    @Inject
    private Instance<TransactionPropagation> propagation;

    private record Keys(String consumer, KeyScope scope) {}

    /** Those of the typed consumers. Finding them searches the annotations of the bean's whole hierarchy. */
    private final Map<ConsumerSignature, Keys> keys = new ConcurrentHashMap<>();

    /** For CDI. */
    public IdempotentInterceptor() {}

    @AroundInvoke
    Object once(InvocationContext call) throws Exception {
        outbox.awaitStart();
        Optional<CurrentDelivery> dispatched = CurrentDelivery.of(call);
        if (dispatched.isPresent()) {
            return typed(call, dispatched.get());
        }
        IdempotentMethod method = tenants.method(call);
        if (method.takesMessage()) {
            return acknowledged(call, method);
        }
        Object[] arguments = call.getParameters();
        Object[] result = {call.getMethod().getReturnType() == Optional.class ? Optional.empty() : null};
        try {
            Optional<Origin> origin = origin(call, method);
            process(origin, prepare(call, method, reason -> {}), method, () -> result[0] = call.proceed());
        } finally {
            // A retry starts from what the connector passed.
            call.setParameters(arguments);
        }
        return result[0];
    }

    /** Empty without a {@code Tenants} bean. */
    private Optional<Origin> origin(InvocationContext call, IdempotentMethod method) {
        try {
            return tenants.exist() ? Optional.of(tenants.of(call)) : Optional.empty();
        } catch (RuntimeException e) {
            deliveries.add(method.consumer(), Kind.FAILED);
            throw e;
        }
    }

    /** {@link TenantInterceptor} has entered the tenant, unless a transaction was open or the thread has changed since. */
    private Object process(
            Optional<Origin> origin, ReceivedEvent event, IdempotentMethod method, Inbox.Work<Exception> work)
            throws Exception {
        KeyScope scope = scopes.of(method.consumer(), method.channels());
        if (origin.isEmpty()) {
            return scope.equals(KeyScope.SHARED)
                    ? inbox.process(event, method.consumer(), work)
                    : tenantsInbox.process(event, Optional.empty(), method.consumer(), scope, work);
        }
        boolean mustEnter;
        try {
            mustEnter = tenants.mustEnter(origin.get(), method.method());
        } catch (RuntimeException e) {
            deliveries.add(method.consumer(), Kind.FAILED);
            throw e;
        }
        Callable<Object> step =
                () -> tenantsInbox.process(event, origin.get().metadata(), method.consumer(), scope, work);
        return mustEnter ? tenants.enter(origin.get(), step) : step.call();
    }

    /** The delivery engine acks after the outermost interceptor has returned, so any transaction will do. */
    private Object typed(InvocationContext call, CurrentDelivery delivery) throws Exception {
        CallOutcome outcome = delivery.outcome();
        try {
            SharedTransaction batch = outcome.shared().orElse(null);
            if (batch != null && !batch.isCurrent()) {
                batch.noteDifference("its method does not join the caller's transaction");
                throw new OutboxTransactionRequiredException(
                        "The consumer has suspended the transaction of its batch.");
            }
            Keys own = keys.computeIfAbsent(delivery.signature(), this::keysOf);
            String consumer = own.consumer();
            ReceivedEvent event = identify(delivery, consumer);
            outcome.setIgnored(true);
            Inbox.Work<Exception> work = () -> {
                if (!outcome.awaitTurn()) {
                    // Only after an Inbox bean of the application. The outbox's own has already waited.
                    throw new OutboxTransactionRequiredException("The prepared call has to be repeated.");
                }
                outcome.setIgnored(false);
                try {
                    proceed(call, outcome);
                } finally {
                    transaction.reportRollback(outcome);
                }
                outcome.shared().ifPresent(SharedTransaction::flush);
            };
            if (delivery.request().isPresent()) {
                tenantsInbox.reprocess(event, delivery, consumer, own.scope(), work);
            } else if (tenants.exist() || !own.scope().equals(KeyScope.SHARED)) {
                tenantsInbox.process(event, Optional.of(delivery.metadata()), consumer, own.scope(), work);
            } else {
                inbox.process(event, consumer, work);
            }
            outcome.leaveInbox(null);
        } catch (Exception | Error e) {
            outcome.leaveInbox(e);
            throw e;
        }
        return delivery.method().getReturnType() == void.class
                ? null
                : LazyResults.asReturnedBy(delivery.method(), CompletableFuture.completedFuture(null));
    }

    /** Calls the method in the inbox's transaction, and returns once its work is done and may commit. */
    private void proceed(InvocationContext call, CallOutcome outcome) throws Exception {
        Object result = LazyResults.run(call.proceed());
        boolean propagated = result != null && propagation.isResolvable();
        try {
            outcome.requireCommittable(result, propagated);
        } finally {
            if (propagated) {
                propagation.get().awaitOtherThreads();
            }
        }
    }

    private Keys keysOf(ConsumerSignature signature) {
        String consumer = IdempotentMethod.consumerOf(signature);
        return new Keys(consumer, scopes.of(consumer, signature.channels()));
    }

    private ReceivedEvent identify(CurrentDelivery delivery, String consumer) {
        try {
            return EventAttributes.read(delivery.metadata())
                    .orElseThrow(() -> IdempotentMethod.withoutId(delivery.method()));
        } catch (RuntimeException e) {
            tenantsInbox.countFailure(consumer);
            throw e;
        }
    }

    /** Identifies the event and sets the method's arguments. A failure here counts as the consumer's. */
    private ReceivedEvent prepare(InvocationContext call, IdempotentMethod method, Consumer<Throwable> nack) {
        try {
            IdempotentMethod.Delivery delivery = method.delivery(
                    call.getParameters(), call.getTarget().getClass().getClassLoader(), nack);
            call.setParameters(delivery.arguments().toArray());
            return delivery.event();
        } catch (RuntimeException e) {
            deliveries.add(method.consumer(), Kind.FAILED);
            throw e;
        }
    }

    /** The outcome goes to the connector, and nothing else does: what the method returns has not waited for the commit. */
    private CompletionStage<Void> acknowledged(InvocationContext call, IdempotentMethod method) {
        Object[] arguments = call.getParameters();
        IncomingMessage message = IncomingMessage.of(method.carrier(arguments));
        try {
            CallOutcome outcome = new CallOutcome(call.getMethod());
            Optional<Origin> origin = origin(call, method);
            ReceivedEvent event = prepare(call, method, outcome::fail);
            // Of a bean's own transaction, which ends after this, nobody would know in time whether it commits.
            ownTransaction.suspended(() -> process(origin, event, method, () -> proceed(call, outcome)));
        } catch (Throwable e) {
            // An error too: a message that hears nothing stays with the connector for ever.
            return message.reject(e);
        } finally {
            call.setParameters(arguments);
        }
        return message.acknowledge();
    }
}
