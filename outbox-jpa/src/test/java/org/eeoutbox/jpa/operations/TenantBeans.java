package org.eeoutbox.jpa.operations;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxRoleRequiredException;
import org.eeoutbox.internal.tenant.Store;
import org.eeoutbox.internal.tenant.Stores;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.spi.Tenants;

/** The operations beans without a container. The tenant {@code small} is in the default store, and others in their own. */
final class TenantBeans extends OperatorContext implements Stores, Tenants {

    final Map<String, OperationsDatabase> databases = new ConcurrentHashMap<>();
    final OutboxOperations operations = new GuardedOperations(new StoreAccess(this, this, Optional.empty()));
    final OutboxInspection inspection = new GuardedInspection(new StoreAccess(this, this, Optional.empty()));
    volatile Optional<String> tenant = Optional.empty();

    volatile Set<String> retired = Set.of();
    final List<String> polled = new CopyOnWriteArrayList<>();
    volatile Set<String> roles = Set.of("operator", "viewer");

    @Override
    public String operator() {
        return caller("operator");
    }

    @Override
    public String viewer() {
        return caller("viewer");
    }

    private String caller(String role) {
        if (!roles.contains(role)) {
            throw new OutboxRoleRequiredException(role);
        }
        return "operator";
    }

    @Override
    public void poll(String store) {
        polled.add(store);
    }

    @Override
    public Optional<Tenants> tenants() {
        return Optional.of(this);
    }

    @Override
    public Store defaultStore() {
        return store(DEFAULT_STORE);
    }

    @Override
    public List<Store> listed() {
        return databases.keySet().stream()
                .filter(name -> !name.equals(DEFAULT_STORE))
                .map(this::store)
                .toList();
    }

    @Override
    public List<Store> refresh() {
        return listed();
    }

    @Override
    public Store of(String name) {
        if (!exists(name)) {
            throw new OutboxConfigurationException("No store is listed for the tenant.");
        }
        return store(name.equals("small") ? DEFAULT_STORE : name);
    }

    private Store store(String name) {
        return (Store) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {OperatedStore.class},
                (store, method, none) -> method.getName().equals("name") ? name : databases.get(name));
    }

    @Override
    public Optional<String> current() {
        return tenant;
    }

    @Override
    public boolean exists(String name) {
        return name.equals("small") || databases.containsKey(name);
    }

    @Override
    public boolean isRetired(String name) {
        return retired.contains(name);
    }

    @Override
    public void runAs(String name, Runnable call) {
        throw new UnsupportedOperationException("Operations enter no tenant.");
    }
}
