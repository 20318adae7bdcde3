package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.inject.Inject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OutboxTest(beans = Shop.class)
@Tag("smoke")
class KitDefaultsTest {

    @Inject
    Shop.Orders orders;

    @Inject
    Shop.Billing billing;

    @Test
    void itParksAsTheServerDoes(TestOutbox outbox) {
        outbox.expectFailure(IllegalStateException.class);
        billing.failures().put("tea", new IllegalStateException("No price"));
        orders.place("ann", "tea");
        orders.place("bob", "jam");

        outbox.relay();
        assertThat(outbox.parked()).hasSize(1);
        assertThat(billing.billed()).containsExactly("jam");

        billing.failures().clear();
        outbox.relay();
        assertThat(billing.billed()).containsExactly("jam", "tea");
    }
}
