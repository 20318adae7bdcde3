package org.eeoutbox.tests.tenants;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** Records of other producers. */
interface KafkaContract extends TenantContract {

    @Test
    default void aRecordWithoutATenantIsParked() {
        long order = app().newOrder();

        app().produce(order, 1, Map.of());
        app().produce(order, 2, Map.of("ce_outboxtenant", "acme"));

        assertThat(app().awaitKept(Databases.SHARED, order)).contains("tenant");
        app().awaitInvoices(order, "acme 2");
    }

    @Test
    default void aRecordOfAnUnknownTenantIsParkedUntilTheTenantExists() {
        long order = app().newOrder();

        app().produce(order, 1, Map.of("ce_outboxtenant", "initech"));

        assertThat(app().awaitKept(Databases.SHARED, order)).contains("initech");
        assertThat(app().databases().invoices(order)).isEmpty();
        app().setTenants("acme", "globex", "initech");
        app().awaitInvoices(order, "initech 1");
    }
}
