package org.eeoutbox.examples.tenants;

import jakarta.ejb.Schedule;
import jakarta.ejb.Singleton;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.spi.Tenants;

@Singleton
public class BillingTimer {
    private static final System.Logger LOG = System.getLogger(BillingTimer.class.getName());

    @Inject
    Config config;

    @Inject
    Tenants tenants;

    @Inject
    Purchases purchases;

    /** Has no transaction, so that {@code billAll} begins one for each tenant. */
    @Schedule(hour = "*", minute = "*", second = "*/5", persistent = false)
    @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
    public void bill() {
        for (String tenant : config.getValues("shop.tenants", String.class)) {
            try {
                tenants.runAs(tenant, purchases::billAll);
            } catch (RuntimeException e) {
                LOG.log(System.Logger.Level.WARNING, "Cannot bill " + tenant, e);
            }
        }
    }
}
