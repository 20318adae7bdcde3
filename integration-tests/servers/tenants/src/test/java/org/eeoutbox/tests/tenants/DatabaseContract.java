package org.eeoutbox.tests.tenants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.eeoutbox.tests.tenants.Application.await;

import org.junit.jupiter.api.Test;

/** What holds where each tenant has a store. */
interface DatabaseContract extends TenantContract {
    String UNPUBLISHED = "SELECT aggregateid FROM outbox_event";

    @Test
    default void captureFailsInADatabaseWithoutARelay() {
        Databases databases = app().databases();
        databases.createOutbox("hooli");

        assertThatThrownBy(() -> app().place("hooli", app().newOrder(), 1)).hasMessageContainingAll("relay", "Tenants");

        assertThat(databases.strings("hooli", UNPUBLISHED)).isEmpty();
    }

    @Test
    default void aStoreIsAddedAndRemovedWhileTheApplicationRuns() {
        Databases databases = app().databases();
        long order = app().newOrder();

        app().setTenants("acme", "globex", "umbrella");
        await().ignoreException(Application.Failure.class).untilAsserted(() -> app().place("umbrella", order, 1));
        app().awaitInvoices(order, "umbrella 1");

        await().until(() -> databases.strings("umbrella", UNPUBLISHED).isEmpty());
        databases.pause("umbrella", "orders", true);
        app().place("umbrella", order, 2);
        app().setTenants("acme", "globex");
        await().untilAsserted(() -> assertThat(app().log())
                .anyMatch(line -> line.contains("OUTBOX-275 Store 'umbrella' was removed with 1 unpublished")));
        assertThatThrownBy(() -> app().place("umbrella", order, 3)).hasMessageContaining("umbrella");
        databases.pause("umbrella", "orders", false);
        app().place("acme", order, 4);
        app().awaitInvoices(order, "acme 4", "umbrella 1");
        assertThat(databases.strings("umbrella", UNPUBLISHED)).containsExactly("umbrella/" + order);

        app().setTenants("acme", "globex", "umbrella");
        app().awaitInvoices(order, "acme 4", "umbrella 1", "umbrella 2");
    }
}
