package org.eeoutbox.jpa.inbox;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.control.RequestContextController;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.io.Serializable;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eeoutbox.Idempotent;
import org.eeoutbox.internal.consumer.CurrentDelivery;
import org.eeoutbox.internal.consumer.InboxCounts.Kind;
import org.eeoutbox.jpa.capture.CaptureDeployment;
import org.eeoutbox.jpa.inbox.EventTenants.Origin;
import org.eeoutbox.jpa.inbox.tenant.TenantHook;
import org.eeoutbox.jpa.inbox.transaction.ThreadTransaction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Enters an event's tenant before {@code @Transactional} and the application's interceptors run. For a typed consumer,
 * the delivery engine has already entered the tenant. If a transaction is already open, {@link IdempotentInterceptor}
 * checks the tenant instead.
 */
@NullMarked
@Idempotent("")
@Interceptor
@Priority(Interceptor.Priority.PLATFORM_BEFORE + 100)
@SuppressWarnings({"serial", "NullAway.Init"}) // CDI sets the fields.
public class TenantInterceptor implements Serializable {

    private static final long serialVersionUID = 1L;

    @Inject
    private EventTenants tenants;

    @Inject
    private ThreadTransaction transaction;

    @Inject
    private Deliveries deliveries;

    @Inject
    private CaptureDeployment outbox;

    @Inject
    private Instance<RequestContextController> requests;

    /** For CDI. */
    public TenantInterceptor() {}

    /**
     * Runs the call as the event's tenant. Activates a request context, because a connector's thread has none and the
     * application may store its tenant there.
     */
    @AroundInvoke
    @Nullable
    Object enter(InvocationContext call) throws Exception {
        if (CurrentDelivery.of(call).isPresent()) {
            return call.proceed();
        }
        outbox.awaitStart();
        if (!tenants.exist()) {
            return call.proceed();
        }
        RequestContextController request = requests.get();
        boolean activated = request.activate();
        try {
            Optional<Origin> other = transaction.exists() ? Optional.empty() : toEnter(call);
            return other.isPresent() ? proceedAs(other.get(), call) : TenantHook.consuming(call::proceed);
        } finally {
            if (activated) {
                request.deactivate();
            }
            requests.destroy(request);
        }
    }

    /**
     * Enters the event's tenant and proceeds. If entering fails, the message is nacked here, since no later interceptor
     * runs.
     */
    private @Nullable Object proceedAs(Origin origin, InvocationContext call) throws Exception {
        AtomicBoolean entered = new AtomicBoolean();
        try {
            return tenants.enter(origin, () -> {
                entered.set(true);
                return TenantHook.consuming(call::proceed);
            });
        } catch (RuntimeException e) {
            if (entered.get()) {
                throw e;
            }
            IdempotentMethod method = tenants.method(call);
            deliveries.add(method.consumer(), Kind.FAILED);
            if (!method.takesMessage()) {
                throw e;
            }
            return IncomingMessage.of(method.carrier(call.getParameters())).reject(e);
        }
    }

    private Optional<Origin> toEnter(InvocationContext call) {
        IdempotentMethod method = tenants.method(call);
        try {
            return Optional.of(tenants.of(call)).filter(origin -> tenants.mustEnter(origin, call.getMethod()));
        } catch (RuntimeException e) {
            if (method.takesMessage()) {
                // IdempotentInterceptor repeats the tenant check, and nacks the message.
                return Optional.empty();
            }
            deliveries.add(method.consumer(), Kind.FAILED);
            throw e;
        }
    }
}
