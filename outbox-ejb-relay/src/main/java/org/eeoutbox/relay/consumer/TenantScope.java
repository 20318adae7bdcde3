package org.eeoutbox.relay.consumer;

import org.eeoutbox.internal.tenant.TenantCall.Work;

/** Runs the application's code, and whatever uses its persistence unit, as the tenant of one event. Thread-safe. */
public interface TenantScope {

    /** Runs work directly, for an application without tenants. */
    TenantScope NONE = new TenantScope() {
        @Override
        public <T, E extends Exception> T call(Work<T, E> work) throws E {
            return work.run();
        }
    };

    /** Returns a scope that throws instead of running any work, for an event without a usable tenant. */
    static TenantScope refusing(TenantException problem) {
        return new TenantScope() {
            @Override
            public <T, E extends Exception> T call(Work<T, E> work) {
                throw problem;
            }
        };
    }

    /**
     * Runs work as the tenant, and returns only if the work has completed on this thread. Otherwise throws the work's
     * exception, or a {@link TenantException}.
     */
    <T, E extends Exception> T call(Work<T, E> work) throws E;

    /** Runs work that has no result as the tenant, like {@link #call}. */
    default void run(Runnable work) {
        call(() -> {
            work.run();
            return true;
        });
    }

    /**
     * Returns the scope for the individual calls of a batch. It may be obtained and used only within {@link #call}.
     *
     * @param onLeft is run if a step has left the tenant, as an interceptor does that clears it after the call
     */
    default TenantScope steps(Runnable onLeft) {
        return this;
    }
}
