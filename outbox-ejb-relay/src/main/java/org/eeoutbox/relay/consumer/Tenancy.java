package org.eeoutbox.relay.consumer;

import static java.util.Objects.requireNonNull;

import jakarta.enterprise.inject.Instance;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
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
    private final RequestContexts requests;

    private Tenancy(Tenants tenants, Stores stores, RequestContexts requests) {
        this.tenants = tenants;
        this.stores = stores;
        this.requests = requests;
    }

    static Optional<Tenancy> of(Instance<Object> beans, RequestContexts requests) {
        return beans.select(Stores.class).stream()
                .findFirst()
                .flatMap(stores -> stores.tenants().map(tenants -> new Tenancy(tenants, stores, requests)));
    }

    public Stores stores() {
        return stores;
    }

    /**
     * Asks {@link Tenants#derive} for the tenant of an event that names none, and validates the name. A failure may be
     * due to this event, so it marks no tenant as unavailable.
     */
    public String derive(EventMetadata event) {
        String tenant = ask(
                        () -> requireNonNull(tenants.derive(event)),
                        cause -> new TenantException(
                                "Tenants.derive has failed, so the event's tenant is not known. See the cause.", cause))
                .orElseThrow(() -> new TenantException(
                        "The event names no tenant, and Tenants.derive has found none. Let its producer set the"
                                + " CloudEvents attribute '" + TenantNames.ATTRIBUTE
                                + "', or return its tenant from Tenants.derive.",
                        null));
        requireValid(tenant, "Correct what Tenants.derive returns.");
        return tenant;
    }

    /** Whether the application has retired a tenant, whose events are then dropped. Throws if the name is invalid. */
    public boolean isRetired(String tenant) {
        requireValid(tenant, "Fix its producer, and discard the event.");
        return askCatalogue(tenant, "Tenants.isRetired has failed. See the cause.", () -> tenants.isRetired(tenant));
    }

    /** Checks that a tenant which is not {@linkplain #isRetired retired} can be entered, and finds its store. */
    public Store admit(String tenant) {
        if (!askCatalogue(tenant, "Tenants.exists has failed. See the cause.", () -> tenants.exists(tenant))) {
            throw new TenantException(
                    "The event's tenant " + TenantException.quote(tenant) + " is unknown. Add the tenant, so that"
                            + " Tenants.exists accepts it. If it has left, return true from Tenants.isRetired, which"
                            + " drops its events. Until then, a broker's later events wait for this one, unless the"
                            + " channel has on-failure=park.",
                    null);
        }
        return askCatalogue(
                tenant,
                "it has no store. List its store in Tenants.stores, or correct Tenants.storeOf.",
                () -> stores.of(tenant));
    }

    /** Returns the scope that runs work as a tenant, which must have passed {@link #admit}. */
    public TenantScope scope(String tenant) {
        return new RunAs(tenants, requests, tenant);
    }

    private static void requireValid(String tenant, String fix) {
        TenantNames.whyInvalid(tenant).ifPresent(reason -> {
            throw new TenantException("The event's tenant has an invalid name: " + reason + ". " + fix, null);
        });
    }

    private <T> T askCatalogue(String tenant, String failure, Supplier<T> question) {
        return ask(
                question,
                cause -> TenantException.unavailable(
                        "The tenant " + TenantException.quote(tenant) + " is unavailable: " + failure,
                        cause,
                        Duration.ZERO));
    }

    private <T> T ask(Supplier<T> question, Function<Throwable, TenantException> failure) {
        try {
            return requests.within(question::get);
        } catch (Exception | LinkageError | AssertionError | StackOverflowError e) {
            throw failure.apply(e);
        }
    }
}
