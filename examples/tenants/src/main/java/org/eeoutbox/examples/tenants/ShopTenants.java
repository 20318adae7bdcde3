package org.eeoutbox.examples.tenants;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.spi.Tenants;

@ApplicationScoped
public class ShopTenants implements Tenants {
    @Inject
    Config config;

    @Override
    public Optional<String> current() {
        return TenantContext.get();
    }

    @Override
    public boolean exists(String tenant) {
        return config.getValues("shop.tenants", String.class).contains(tenant);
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
}
