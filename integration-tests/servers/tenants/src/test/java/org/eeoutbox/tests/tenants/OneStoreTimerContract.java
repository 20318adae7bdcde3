package org.eeoutbox.tests.tenants;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where tenants share the outbox's tables, one transaction can fire for several of them. */
interface OneStoreTimerContract extends TimerContract {

    @ParameterizedTest
    @ValueSource(strings = {"only-fire", "consumer"})
    default void aTransactionThatOnlyFiresAndCancelsServesAnyTenant(String job) {
        long order = invoiceBoth();

        assertThat(run(job, order)).isEqualTo("committed");

        app().awaitInvoices(order + 1, "acme 10", "globex 10");
    }

    @Test
    default void aTenantFiresForAnotherOnPurpose() {
        long order = invoiceBoth();

        assertThat(run("partner", order)).isEqualTo("committed");

        app().awaitInvoices(order + 1, "globex 1");
    }
}
