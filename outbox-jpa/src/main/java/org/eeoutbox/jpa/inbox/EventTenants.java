package org.eeoutbox.jpa.inbox;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.interceptor.InvocationContext;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.internal.consumer.ConsumerSignature;
import org.eeoutbox.internal.tenant.TenantCall;
import org.eeoutbox.internal.tenant.TenantNames;
import org.eeoutbox.jpa.inbox.transaction.ThreadTransaction;
import org.eeoutbox.jpa.wiring.stores.JdbcStores;
import org.eeoutbox.spi.Tenants;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds and enters the tenant for the {@code @Idempotent} methods that the outbox does not call itself. Thread-safe. */
@NullMarked
@ApplicationScoped
@SuppressWarnings("NullAway.Init") // CDI sets the fields.
public class EventTenants {

    /**
     * The event metadata and the tenant that were read from the arguments of a consumer's call.
     *
     * @param metadata empty if the arguments contain only an event id
     * @param tenant empty if the event does not determine the tenant, so that the caller's tenant applies
     */
    record Origin(Optional<EventMetadata> metadata, Optional<String> tenant) {}

    private final Map<Map.Entry<Class<?>, Method>, IdempotentMethod> methods = new ConcurrentHashMap<>();

    @Inject
    private JdbcStores stores;

    @Inject
    private ThreadTransaction transaction;

    /** For CDI. */
    protected EventTenants() {}

    boolean exist() {
        return stores.tenants().isPresent();
    }

    IdempotentMethod method(InvocationContext call) {
        return methods.computeIfAbsent(
                Map.entry(call.getTarget().getClass(), call.getMethod()),
                key -> IdempotentMethod.of(ConsumerSignature.of(key.getKey(), key.getValue())));
    }

    /**
     * Reads the event's metadata and tenant from a call's arguments. Throws if the event has attributes, but no valid
     * tenant.
     */
    Origin of(InvocationContext call) {
        if (call.getContextData().get(Origin.class.getName()) instanceof Origin known) {
            return known;
        }
        IdempotentMethod method = method(call);
        Optional<EventMetadata> metadata = method.metadata(
                call.getParameters(), call.getTarget().getClass().getClassLoader());
        Origin origin = method.takesId()
                ? new Origin(Optional.empty(), metadata.flatMap(this::tenantOf))
                : new Origin(metadata, metadata.map(event -> tenantOf(event).orElseThrow(() -> missing(event))));
        call.getContextData().put(Origin.class.getName(), origin);
        return origin;
    }

    private Optional<String> tenantOf(EventMetadata event) {
        Optional<String> tenant = event.tenant().or(() -> stores.ask(bean -> bean.derive(event)));
        tenant.flatMap(TenantNames::whyInvalid).ifPresent(reason -> {
            throw new OutboxMessageException("The tenant of the event " + id(event) + " has an invalid name: " + reason
                    + ". Correct its producer, or Tenants.derive().");
        });
        return tenant;
    }

    private static OutboxMessageException missing(EventMetadata event) {
        return new OutboxMessageException("The event " + id(event) + " has no tenant. Let its producer send the"
                + " CloudEvents attribute " + TenantNames.ATTRIBUTE + ", or find its tenant in Tenants.derive().");
    }

    private static String id(EventMetadata event) {
        return event.attribute("id").orElse("without an id");
    }

    /**
     * Whether the event's tenant differs from the thread's. Throws if the switch is impossible, because a transaction
     * is open or the tenant is unknown.
     */
    boolean mustEnter(Origin origin, Method method) {
        if (origin.tenant().isEmpty() || origin.tenant().equals(bean().current())) {
            return false;
        }
        String tenant = origin.tenant().get();
        if (transaction.exists()) {
            throw IdempotentMethod.problem(
                    method,
                    "got an event of the tenant '" + tenant + "' in a transaction that began without that tenant. Call"
                            + " it outside a transaction, so that the outbox can enter the tenant first (in a"
                            + " message-driven bean, with @TransactionAttribute(NOT_SUPPORTED)), or begin the"
                            + " transaction inside Tenants.runAs()");
        }
        if (!bean().exists(tenant)) {
            throw new OutboxMessageException("An event of the unknown tenant '" + tenant + "' was delivered to "
                    + method.getDeclaringClass().getName() + "." + method.getName()
                    + ". Add the tenant, so that Tenants.exists() knows it, and deliver the event again.");
        }
        return true;
    }

    /**
     * Runs a step as the event's tenant. The step's exception propagates even if the application's {@link Tenants} bean
     * catches it.
     */
    @Nullable
    Object enter(Origin origin, Callable<@Nullable Object> step) throws Exception {
        return new TenantCall(bean(), origin.tenant().orElseThrow(), OutboxConfigurationException::new).run(step::call);
    }

    private Tenants bean() {
        return stores.tenants().orElseThrow();
    }
}
