package org.eeoutbox.jpa.inbox.tenant;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Status;
import java.util.Optional;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.consumer.CurrentDelivery;
import org.eeoutbox.internal.tenant.AfterBeginException;
import org.eeoutbox.internal.tenant.TenantCall;
import org.eeoutbox.jpa.capture.tenant.TransactionTenant;
import org.eeoutbox.jpa.server.payara.PayaraEnlistment;
import org.eeoutbox.jpa.wiring.HostModule;
import org.eeoutbox.jpa.wiring.stores.JdbcStores;
import org.eeoutbox.spi.Tenants;
import org.jspecify.annotations.Nullable;

/**
 * Calls {@link Tenants#afterBegin} once for each transaction of a consumer. JTA does not announce a new transaction, so the inbox,
 * batches and interceptors all report the one they run in, and the first report counts. Thread-safe.
 */
@ApplicationScoped
@SuppressWarnings("NullAway.Init") // CDI sets the fields.
public class TenantHook {

    /** Set while the thread runs a consumer that was not called by the delivery engine. */
    private static final ScopedValue<Boolean> CONSUMING = ScopedValue.newInstance();

    /**
     * Set while the thread runs the application's {@link Tenants} bean. Prevents recursion if that bean is an EJB or
     * calls one.
     */
    private static final ScopedValue<Boolean> IN_BEAN = ScopedValue.newInstance();

    @Inject
    private HostModule host;

    @Inject
    private JdbcStores stores;

    /** For CDI. */
    protected TenantHook() {}

    /**
     * Runs a step as a consumer, so that {@link Tenants#afterBegin} is also called for the transactions that the step
     * begins.
     */
    public static <T extends @Nullable Object, E extends Exception> T consuming(TenantCall.Work<T, E> step) throws E {
        return with(CONSUMING, step);
    }

    /** Calls {@link Tenants#afterBegin} if the thread is running a consumer, at most once per transaction. */
    void intercept() {
        if ((CurrentDelivery.exists() || CONSUMING.isBound()) && !IN_BEAN.isBound()) {
            prepare();
        }
    }

    /** Calls {@link Tenants#afterBegin} for the thread's transaction, unless it has been called already. */
    public void prepare() {
        if (stores.tenants().isPresent() && isActive() && prepared().isEmpty()) {
            current().ifPresent(this::callHook);
        }
    }

    /**
     * Runs the inbox's check and the consumer with the transaction prepared for the current tenant. If {@code
     * Inbox.process} was called within another tenant's transaction, prepares it for that tenant again afterwards.
     */
    public <T, E extends Exception> T inInbox(TenantCall.Work<T, E> step) throws E {
        Optional<String> tenant = current();
        if (tenant.isEmpty()) {
            return step.run();
        }
        String outer = prepared().orElse(null);
        if (outer == null || outer.equals(tenant.get())) {
            prepare();
            return consuming(step);
        }
        host.entityManager().flush();
        callHook(tenant.get());
        T result = consuming(step);
        host.entityManager().flush();
        return new TenantCall(stores.tenants().orElseThrow(), outer, OutboxConfigurationException::new).run(() -> {
            callHook(outer);
            return result;
        });
    }

    /**
     * Checks that the persistence context belongs to the current tenant. Must follow the inbox's statements, so that
     * they are not mistaken for the application's use of that context.
     */
    public void checkSession(String consumer) {
        current()
                .ifPresent(tenant -> TransactionTenant.of(host.registry())
                        .check(host.entityManager(), tenant, () -> "The consumer '" + consumer + "' was called"));
    }

    private Optional<String> current() {
        return stores.tenants().flatMap(bean -> with(IN_BEAN, bean::current));
    }

    private Optional<String> prepared() {
        return Optional.ofNullable((String) host.registry().getResource(TenantHook.class));
    }

    private boolean isActive() {
        return host.registry().getTransactionStatus() == Status.STATUS_ACTIVE;
    }

    private void callHook(String tenant) {
        host.registry().putResource(TenantHook.class, tenant);
        Runnable leave = PayaraEnlistment.enter();
        try {
            with(IN_BEAN, () -> {
                stores.tenants().orElseThrow().afterBegin(tenant);
                return true;
            });
        } catch (Exception | Error e) {
            if (isActive()) {
                host.registry().setRollbackOnly();
            }
            throw new AfterBeginException(tenant, e);
        } finally {
            leave.run();
        }
    }

    private static <T extends @Nullable Object, E extends Exception> T with(
            ScopedValue<Boolean> flag, TenantCall.Work<T, E> step) throws E {
        return ScopedValue.where(flag, true).call(step::run);
    }
}
