package org.eeoutbox.tests.tenants;

import org.junit.jupiter.api.Test;

/** What holds where any text can name a tenant. */
interface ColumnContract extends OneStoreContract {

    @Test
    default void aTenantsNameIsText() {
        String tenant = "o'Brien & Söhne/50%; 株";
        long order = app().newOrder();
        app().setTenants("acme", tenant);

        app().place(tenant, order, 1);

        app().awaitInvoices(order, tenant + " 1");
    }
}
