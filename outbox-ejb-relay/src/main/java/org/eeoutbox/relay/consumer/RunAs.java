package org.eeoutbox.relay.consumer;

import java.util.Optional;
import org.eeoutbox.internal.tenant.TenantCall;
import org.eeoutbox.internal.tenant.TenantCall.Work;
import org.eeoutbox.spi.Tenants;

/**
 * Enters a tenant through the application's {@link Tenants#runAs}. The request context is activated first, so that
 * {@code runAs} can set a request-scoped bean which the work then sees.
 */
record RunAs(Tenants tenants, RequestContexts requests, String tenant) implements TenantScope {

    @Override
    public <T, E extends Exception> T call(Work<T, E> work) throws E {
        return requests.within(() -> new TenantCall(tenants, tenant, TenantException::new).run(work));
    }

    /**
     * Returns the scope for a batch's calls. They share one request context, since the batch's transaction must begin
     * and commit as the tenant. Each call still gets new request-scoped beans, apart from those that {@code runAs} has
     * used.
     */
    @Override
    public TenantScope steps(Runnable onLeft) {
        Runnable renewBeans = requests.checkpoint();
        return new TenantScope() {
            @Override
            public <T, E extends Exception> T call(Work<T, E> work) throws E {
                try {
                    T result = work.run();
                    if (!isCurrent()) {
                        onLeft.run();
                    }
                    return result;
                } finally {
                    renewBeans.run();
                }
            }
        };
    }

    private boolean isCurrent() {
        return tenants.current().equals(Optional.of(tenant));
    }
}
