package org.eeoutbox.relay.consumer;

import static java.util.Objects.requireNonNull;

import jakarta.enterprise.inject.Instance;
import java.util.Optional;
import java.util.function.Supplier;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.tenant.Store;
import org.eeoutbox.internal.tenant.Stores;
import org.eeoutbox.internal.tenant.TenantNames;
import org.eeoutbox.spi.Tenants;

/**
 * Asks the application's {@link Tenants} bean about delivered events, always within a request context, where many applications
 * keep their tenant. Each failure is a {@link TenantException}. Thread-safe.
 */
public final class Tenancy {

    private final Tenants tenants;
    private final Stores stores;
    private final Requests requests;

    private Tenancy(Tenants tenants, Stores stores, Requests requests) {
        this.tenants = tenants;
        this.stores = stores;
        this.requests = requests;
    }

    static Optional<Tenancy> of(Instance<Object> beans, Requests requests) {
        return beans.select(Stores.class).stream()
                .findFirst()
                .flatMap(stores -> stores.tenants().map(tenants -> new Tenancy(tenants, stores, requests)));
    }

    /** The deployment's stores. */
    public Stores stores() {
        return stores;
    }

    /** Finds a valid name for an event that carries none. */
    public String derive(EventMetadata event) {
        String tenant = ask("Tenants.derive has failed", () -> requireNonNull(tenants.derive(event)))
                .orElseThrow(() -> new TenantException(
                        "The event names no tenant, and Tenants.derive has found none. Let its producer set the"
                                + " CloudEvents attribute '" + TenantNames.ATTRIBUTE
                                + "', or return its tenant from Tenants.derive.",
                        null));
        requireValid(tenant, "Correct what Tenants.derive returns.");
        return tenant;
    }

    /** Checks that a tenant can be entered, and finds its store. */
    public Store admit(String tenant) {
        requireValid(tenant, "Fix its producer, and discard the event.");
        if (!ask("Tenants.exists has failed", () -> tenants.exists(tenant))) {
            throw new TenantException(
                    "The event's tenant " + TenantException.quote(tenant) + " is unknown. Add the tenant, so that"
                            + " Tenants.exists accepts it, or discard its events.",
                    null);
        }
        try {
            return requests.within(() -> stores.of(tenant));
        } catch (RuntimeException e) {
            throw new TenantException(
                    "The event's tenant " + TenantException.quote(tenant) + " has no store. List its store in"
                            + " Tenants.stores, or correct Tenants.storeOf.",
                    e);
        }
    }

    /** The scope of a tenant that was {@linkplain #admit admitted}. */
    public TenantScope scope(String tenant) {
        return new RunAs(tenants, requests, tenant);
    }

    private static void requireValid(String tenant, String fix) {
        TenantNames.whyInvalid(tenant).ifPresent(reason -> {
            throw new TenantException("The event's tenant has an invalid name: " + reason + ". " + fix, null);
        });
    }

    private <T> T ask(String failure, Supplier<T> question) {
        try {
            return requests.within(question::get);
        } catch (Exception | LinkageError | AssertionError | StackOverflowError e) {
            throw new TenantException(failure + ", so the event's tenant is not known. See the cause.", e);
        }
    }
}
