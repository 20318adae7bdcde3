package org.eeoutbox.examples.tenants;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.sql.DataSource;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.spi.Tenants;

@ApplicationScoped
public class DatabaseTenants implements Tenants {
    @Inject
    Config config;

    @Override
    public Map<String, DataSource> stores() {
        Map<String, DataSource> stores = new HashMap<>();
        for (String name : names()) {
            try {
                stores.put(name, TenantDatabases.of(name));
            } catch (IllegalStateException missing) {
                stores.put(name, null); // Only this tenant is unavailable.
            }
        }
        return stores;
    }

    @Override
    public Optional<String> current() {
        return TenantContext.get();
    }

    @Override
    public boolean exists(String tenant) {
        return names().contains(tenant);
    }

    @Override
    public void runAs(String tenant, Runnable call) {
        Optional<String> before = TenantContext.get();
        TenantContext.set(Optional.of(tenant));
        try {
            call.run();
        } finally {
            TenantContext.set(before);
        }
    }

    private List<String> names() {
        return config.getValues("shop.tenants", String.class);
    }
}
