package org.eeoutbox.internal.tenant;

import java.util.Optional;
import java.util.function.BiFunction;
import org.eeoutbox.spi.Tenants;
import org.jspecify.annotations.Nullable;

/**
 * One call through the application's {@link Tenants#runAs}, whose return proves nothing: the work's own result counts.
 * The work runs at most once, only on the thread that waits for it, and only if its tenant is the current one.
 */
public final class TenantCall {

    /**
     * What needs the tenant.
     *
     * @param <T> its result
     * @param <E> what it throws
     */
    @FunctionalInterface
    public interface Work<T extends @Nullable Object, E extends Exception> {
        /**
         * Does the work.
         *
         * @return its result
         * @throws E if it fails
         */
        T run() throws E;
    }

    private final Thread caller = Thread.currentThread();
    private final Tenants tenants;
    private final String tenant;
    private final BiFunction<String, @Nullable Throwable, RuntimeException> failure;
    private boolean open = true;
    private boolean returned;
    private @Nullable Object result;
    private @Nullable Throwable thrown;
    private volatile @Nullable RuntimeException refusal;

    /**
     * Prepares a call on this thread.
     *
     * @param tenants the application's bean
     * @param tenant a valid name
     * @param failure creates the exception for a fault of the bean, from a message and a cause
     */
    public TenantCall(
            Tenants tenants, String tenant, BiFunction<String, @Nullable Throwable, RuntimeException> failure) {
        this.tenants = tenants;
        this.tenant = tenant;
        this.failure = failure;
    }

    /**
     * Runs the work as the tenant.
     *
     * @param <T> its result
     * @param <E> what it throws
     * @param work what needs the tenant
     * @return what the work has returned
     * @throws E whatever the work throws, even if the application's bean catches it
     */
    @SuppressWarnings({"unchecked", "NullAway"}) // The result is whatever the work has returned.
    public <T extends @Nullable Object, E extends Exception> T run(Work<T, E> work) throws E {
        Throwable ofRunAs = null;
        try {
            tenants.runAs(tenant, () -> runInside(work));
        } catch (Throwable e) {
            ofRunAs = e;
        }
        open = false;
        if (thrown != null) {
            throw TenantCall.<E>rethrow(thrown);
        }
        if (ofRunAs != null) {
            throw ofRunAs.equals(refusal) ? refusal : broken("has failed. See the cause", ofRunAs);
        }
        if (!returned) {
            throw notRunHere();
        }
        return (T) result;
    }

    private void runInside(Work<?, ?> work) {
        if (!Thread.currentThread().equals(caller) || !open) {
            throw refuse(notRunHere());
        }
        open = false;
        if (!tenants.current().equals(Optional.of(tenant))) {
            throw refuse(
                    broken("has not made it the current tenant. Tenants.current must name it during the call", null));
        }
        try {
            result = work.run();
            returned = true;
        } catch (Throwable e) {
            thrown = e;
            throw TenantCall.<RuntimeException>rethrow(e);
        }
    }

    private RuntimeException refuse(RuntimeException reason) {
        refusal = reason;
        return reason;
    }

    private RuntimeException notRunHere() {
        return broken("has not run its call as it must: once, on the calling thread, and before it returns", null);
    }

    private RuntimeException broken(String what, @Nullable Throwable cause) {
        return failure.apply("Tenants.runAs for '" + tenant + "' " + what + ".", cause);
    }

    /** Also passes on the checked exceptions that containers throw undeclared. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    private static <X extends Throwable> X rethrow(Throwable thrown) throws X {
        throw (X) thrown;
    }
}
