package org.eeoutbox.relay.consumer;

import java.util.Optional;
import org.eeoutbox.spi.Tenants;
import org.jspecify.annotations.Nullable;

/**
 * Enters a tenant through the application's {@link Tenants#runAs}, whose return proves nothing: the work's own result counts.
 * The request context is activated first, so that {@code runAs} can set a request-scoped bean which the work then sees.
 */
record RunAs(Tenants tenants, Requests requests, String tenant) implements TenantScope {

    @Override
    public <T, E extends Exception> T call(Work<T, E> work) throws E {
        return requests.within(() -> new Entry<T, E>(work).enter());
    }

    /**
     * A batch's transaction must begin and commit as the tenant, so its steps share that request. Each step still gets new
     * request-scoped beans, apart from those that {@code runAs} has used.
     */
    @Override
    public TenantScope steps() {
        Runnable renewBeans = requests.checkpoint();
        return new TenantScope() {
            @Override
            public <T, E extends Exception> T call(Work<T, E> work) throws E {
                try {
                    T result = work.run();
                    if (!isCurrent()) {
                        throw new Left();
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

    /** The call that {@code runAs} gets. It runs the work at most once, and only on the thread that waits for it. */
    private final class Entry<T, E extends Exception> implements Runnable {
        private final Thread caller = Thread.currentThread();
        private final Work<T, E> work;
        private boolean open = true;
        private boolean returned;
        private @Nullable T result;
        private @Nullable Throwable thrown;

        Entry(Work<T, E> work) {
            this.work = work;
        }

        @SuppressWarnings("NullAway") // The result is whatever the work has returned.
        T enter() throws E {
            Throwable ofRunAs = null;
            try {
                tenants.runAs(tenant, this);
            } catch (Throwable e) {
                ofRunAs = e;
            }
            open = false;
            if (thrown != null) {
                throw RunAs.<E>rethrow(thrown);
            }
            if (ofRunAs != null) {
                throw ofRunAs instanceof TenantException own ? own : broken("has failed. See the cause", ofRunAs);
            }
            if (!returned) {
                throw notRunHere();
            }
            return result;
        }

        @Override
        public void run() {
            if (!Thread.currentThread().equals(caller) || !open) {
                throw notRunHere();
            }
            open = false;
            if (!isCurrent()) {
                throw broken("has not made it the current tenant. Tenants.current must name it during the call", null);
            }
            try {
                result = work.run();
                returned = true;
            } catch (Throwable e) {
                thrown = e;
                throw RunAs.<RuntimeException>rethrow(e);
            }
        }

        private TenantException notRunHere() {
            return broken("has not run its call as it must: once, on the calling thread, and before it returns", null);
        }

        private TenantException broken(String what, @Nullable Throwable cause) {
            return new TenantException("Tenants.runAs for " + TenantException.quote(tenant) + " " + what + ".", cause);
        }
    }

    /** Also passes on the checked exceptions that containers throw undeclared. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    private static <X extends Throwable> X rethrow(Throwable thrown) throws X {
        throw (X) thrown;
    }
}
