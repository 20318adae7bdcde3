package org.eeoutbox.jpa.inbox;

import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.util.Optional;
import org.eeoutbox.Idempotent;
import org.eeoutbox.internal.consumer.CurrentDelivery;
import org.eeoutbox.jpa.capture.OutboxExtension;
import org.eeoutbox.jpa.inbox.EventTenants.Origin;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Enters an event's tenant before {@code @Transactional} and the application's interceptors. The dispatcher has done so
 * for a typed consumer.
 */
@NullMarked
@Idempotent("")
@Interceptor
@Priority(Interceptor.Priority.PLATFORM_BEFORE + 100)
public class TenantInterceptor {

    private final EventTenants tenants;
    private final OutboxExtension outbox;

    @Inject
    TenantInterceptor(EventTenants tenants, OutboxExtension outbox) {
        this.tenants = tenants;
        this.outbox = outbox;
    }

    @AroundInvoke
    @Nullable
    Object enter(InvocationContext call) throws Exception {
        if (CurrentDelivery.of(call.getMethod()).isPresent()) {
            return call.proceed();
        }
        outbox.awaitStart();
        Optional<Origin> other = tenants.exist() ? toEnter(call) : Optional.empty();
        return other.isPresent() ? tenants.enter(other.get(), call::proceed) : call.proceed();
    }

    /** {@link IdempotentInterceptor} meets the same failure before the method runs, and knows how to report it. */
    private Optional<Origin> toEnter(InvocationContext call) {
        try {
            return Optional.of(tenants.of(call)).filter(origin -> tenants.mustEnter(origin, call.getMethod()));
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }
}
