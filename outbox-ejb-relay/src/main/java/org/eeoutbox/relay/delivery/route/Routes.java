package org.eeoutbox.relay.delivery.route;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.consumer.ConsumerSupport;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.tenant.Store;
import org.eeoutbox.relay.consumer.ConsumerRegistry;
import org.eeoutbox.relay.consumer.Tenancy;
import org.eeoutbox.relay.consumer.TenantException;
import org.eeoutbox.relay.consumer.TenantScope;
import org.eeoutbox.relay.consumer.WithTenant;
import org.eeoutbox.spi.Tenants;
import org.jspecify.annotations.Nullable;

/**
 * Finds the tenant and the store of each delivered event. Thread-safe.
 *
 * <p>The event's own tenant wins over a derived one. If its tenant is not active, it still gets a route, whose
 * scope fails all work that needs a tenant. A local event is parked beside its row. A broker's message is parked in its tenant's store, or
 * without one in the default store.
 */
public final class Routes {

    /**
     * An event with the name of its tenant, which has not been checked.
     *
     * @param event the event, with its tenant as an attribute
     * @param tenant null if the event has no tenant
     * @param problem why no tenant could be derived
     */
    public record Owned(
            Envelope event,
            @Nullable String tenant,
            boolean derived,
            @Nullable TenantException problem) {}

    private static final Duration PROBE_PAUSE = Duration.ofSeconds(1);

    private final ConsumerSupport support;
    private final @Nullable Tenancy tenancy;
    private final StoreHandle byDefault;
    private final boolean oneStore;
    private final TenantOutages outages;

    /** Each tenant's store as of its last delivery. Empty while there is only the default store. */
    private final Map<String, StoreHandle> lastSeen = new ConcurrentHashMap<>();

    private volatile boolean severalStores;

    /**
     * Creates the routing for a deployment's consumers.
     *
     * @param oneStore true in the test kit, where all tenants use the default store and each delivery probes an
     *     unavailable tenant
     */
    public Routes(ConsumerRegistry consumers, Supplier<Parking> parking, boolean oneStore, LongSupplier nanoClock) {
        this.support = consumers.support();
        this.tenancy = consumers.tenancy().orElse(null);
        this.oneStore = oneStore;
        this.outages = new TenantOutages(oneStore ? Duration.ZERO : PROBE_PAUSE, nanoClock);
        this.byDefault = new StoreHandle(
                Tenants.DEFAULT_STORE,
                parking,
                tenancy == null
                        ? support::isDatabaseAvailable
                        : tenancy.stores().defaultStore()::isAvailable,
                () -> true);
    }

    public boolean hasTenants() {
        return tenancy != null;
    }

    /** Whether any store besides the default one has been seen. */
    public boolean hasSeveralStores() {
        return severalStores;
    }

    public StoreHandle defaultStore() {
        return byDefault;
    }

    public StoreHandle tablesOf(Store store) {
        if (oneStore || store.name().equals(Tenants.DEFAULT_STORE)) {
            return byDefault;
        }
        severalStores = true;
        return new StoreHandle(
                store.name(),
                store::parking,
                store::isAvailable,
                () -> requireNonNull(tenancy).stores().listed().contains(store));
    }

    /** The store that a tenant had at its last delivery; null if that is not known, or if there is only one. Does not block. */
    public @Nullable StoreHandle lastStoreOf(@Nullable String tenant) {
        return tenant == null ? null : lastSeen.get(tenant);
    }

    public void forget(Store store) {
        lastSeen.values().removeIf(tables -> tables.name().equals(store.name()));
    }

    /** Finds an event's tenant. Calls {@code Tenants.derive} only if the event names none. */
    public Owned identify(Envelope event) {
        if (tenancy == null) {
            return new Owned(event, event.metadata().tenant().orElse(null), false, null);
        }
        EventMetadata inner = unwrapped(event);
        Optional<String> own = inner.tenant().or(event.metadata()::tenant);
        try {
            String tenant = own.isPresent() ? own.get() : tenancy.derive(inner);
            return new Owned(WithTenant.of(event, tenant), tenant, own.isEmpty(), null);
        } catch (TenantException e) {
            return new Owned(event, null, false, e);
        }
    }

    /** Returns an event's metadata, taken from the body if it is a structured-mode CloudEvent that was parked whole. */
    private EventMetadata unwrapped(Envelope event) {
        try {
            return support.unwrap(event).metadata();
        } catch (RuntimeException unreadable) {
            return event.metadata(); // The delivery reports the failure.
        }
    }

    /** Tries again to find the tenant of an event that had none. */
    public Owned again(Owned owned) {
        return owned.problem() == null ? owned : identify(owned.event());
    }

    /**
     * Checks an event's tenant, and returns the route for one delivery. May block.
     *
     * @param local the store of an event of a local channel, or of its copy; null for a broker's message or its copy
     */
    public Route admit(Owned owned, @Nullable StoreHandle local) {
        StoreHandle fallback = local == null ? byDefault : local;
        if (tenancy == null) {
            return new Route(owned, TenantScope.NONE, TenantState.ACTIVE, fallback, fallback, fallback);
        }
        String tenant = owned.tenant();
        if (tenant == null) {
            return refused(owned, requireNonNull(owned.problem()), fallback);
        }
        StoreHandle store;
        try {
            if (tenancy.isRetired(tenant)) {
                forget(tenant);
                TenantScope none = TenantScope.refusing(new TenantException("The event's tenant is retired.", null));
                return new Route(owned, none, TenantState.RETIRED, fallback, fallback, fallback);
            }
            store = tablesOf(tenancy.admit(tenant));
        } catch (TenantException e) {
            if (e.retryAfter().isEmpty()) {
                forget(tenant);
                return refused(owned, e, fallback);
            }
            lastSeen.remove(tenant);
            return refused(owned, outages.failed(tenant, e, /* needsProbe= */ false), fallback);
        }
        if (severalStores) {
            lastSeen.put(tenant, store);
        }
        StoreHandle parksIn = local == null ? store : local;
        TenantScope scope = tenancy.scope(tenant);
        try {
            outages.requireOver(tenant, () -> canConnect(scope));
            return new Route(owned, scope, TenantState.ACTIVE, store, parksIn, fallback);
        } catch (TenantException e) {
            return new Route(owned, TenantScope.refusing(e), TenantState.UNAVAILABLE, store, parksIn, fallback);
        }
    }

    private static Route refused(Owned owned, TenantException problem, StoreHandle store) {
        TenantState state = problem.retryAfter().isPresent() ? TenantState.UNAVAILABLE : TenantState.UNKNOWN;
        return new Route(owned, TenantScope.refusing(problem), state, store, store, store);
    }

    private void forget(String tenant) {
        lastSeen.remove(tenant);
        outages.forget(tenant);
    }

    /** Forgets the store of a tenant that is retired, so that its events no longer wait for it. May block. */
    public boolean forgetIfRetired(String tenant) {
        try {
            boolean retired = tenancy != null && tenancy.isRetired(tenant);
            if (retired) {
                forget(tenant);
            }
            return retired;
        } catch (TenantException e) {
            return false;
        }
    }

    /**
     * Probes the tenant of a call that has failed in the database, although its store works. May block.
     *
     * @return the reason, if the tenant cannot connect and so is unavailable from now on
     */
    public Optional<TenantException> probe(Route route, Throwable failure) {
        String tenant = route.owned().tenant();
        if (tenancy == null || tenant == null || !route.admitted() || canConnect(route.scope())) {
            return Optional.empty();
        }
        TenantException reason = new TenantException(
                "The tenant " + TenantException.quote(tenant) + " is unavailable: the persistence unit gets no"
                        + " connection for it. Check its database user and its data source.",
                failure);
        return Optional.of(outages.failed(tenant, reason, /* needsProbe= */ true));
    }

    /**
     * Whether the persistence unit gets a connection as a tenant. Also true if the tenant cannot be entered, so that
     * its event fails with that error instead.
     */
    private boolean canConnect(TenantScope tenant) {
        try {
            return tenant.call(support::canTenantConnect);
        } catch (TenantException e) {
            return true;
        }
    }
}
