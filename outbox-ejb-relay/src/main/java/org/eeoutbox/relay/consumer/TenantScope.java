package org.eeoutbox.relay.consumer;

import org.eeoutbox.internal.tenant.TenantCall.Work;

/** Runs the application's code, and whatever uses its persistence unit, as the tenant of one event. Thread-safe. */
public interface TenantScope {

    /** For an application without tenants. */
    TenantScope NONE = new TenantScope() {
        @Override
        public <T, E extends Exception> T call(Work<T, E> work) throws E {
            return work.run();
        }
    };

    /** For an event that has no usable tenant: no work runs. */
    static TenantScope refusing(TenantException problem) {
        return new TenantScope() {
            @Override
            public <T, E extends Exception> T call(Work<T, E> work) {
                throw problem;
            }
        };
    }

    /** Returns only if the work has run on this thread, and has returned. Throws what that throws, or a {@link TenantException}. */
    <T, E extends Exception> T call(Work<T, E> work) throws E;

    /** The same without a result. */
    default void run(Runnable work) {
        call(() -> {
            work.run();
            return true;
        });
    }

    /**
     * The scope for the steps of a batch. Ask for it within {@link #call}, and use it only there.
     *
     * @param onLeft is run if a step has left the tenant, as an interceptor does that clears it after the call
     */
    default TenantScope steps(Runnable onLeft) {
        return this;
    }
}
