package org.eeoutbox.examples.tenants;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Specializes;
import java.util.Optional;

@Specializes
@ApplicationScoped
public class PartnerTenants extends ShopTenants {
    private static final ThreadLocal<String> PARTNER = new ThreadLocal<>();

    public static void fireFor(String tenant, Runnable fire) {
        PARTNER.set(tenant);
        try {
            fire.run();
        } finally {
            PARTNER.remove();
        }
    }

    @Override
    public Optional<String> current() {
        return Optional.ofNullable(PARTNER.get()).or(TenantContext::get);
    }
}
