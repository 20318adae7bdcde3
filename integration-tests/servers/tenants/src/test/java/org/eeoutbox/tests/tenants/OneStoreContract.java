package org.eeoutbox.tests.tenants;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** What holds where tenants share the outbox's tables. */
interface OneStoreContract extends TenantContract {

    @Test
    default void anEventOfAnUnknownTenantIsKeptUntilTheTenantExists() {
        long order = app().newOrder();

        app().place("initech", order, 1);

        assertThat(app().awaitKept(Databases.SHARED, order)).contains("initech");
        assertThat(app().databases().invoices(order)).isEmpty();
        app().setTenants("acme", "globex", "initech");
        app().awaitInvoices(order, "initech 1");
    }
}
