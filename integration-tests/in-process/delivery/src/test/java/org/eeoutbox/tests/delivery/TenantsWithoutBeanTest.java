package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.eeoutbox.tests.delivery.Nodes.eventually;
import static org.eeoutbox.tests.delivery.TenantShop.paid;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.eeoutbox.tests.delivery.TenantShop.Paid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A consumer without a {@code Tenants} bean, whose producer has one. */
@OutboxTest(
        beans = TenantsWithoutBeanTest.Billing.class,
        config = {"outbox.consumer.payments.batch-size=5", "outbox.inbox.billing.order=reject"})
@Tag("smoke")
class TenantsWithoutBeanTest {

    @ApplicationScoped
    public static class Billing {
        @Incoming("payments")
        @Idempotent("billing")
        public void paid(Paid event, EventMetadata metadata) {
            String effect = metadata.tenant().orElseThrow() + ":" + event.name();
            if (effect.equals("acme:a1")) {
                throw new IllegalStateException("Cannot bill that.");
            }
            Effects.add(effect);
        }
    }

    @Inject
    @Any
    Instance<Object> beans;

    @Test
    void tenantsStillHaveAggregatesOfTheirOwn(TestOutbox outbox) {
        Effects.create();
        try (Nodes nodes = new Nodes(beans)) {
            List<String> acked = nodes.start()
                    .receive(
                            "payments",
                            List.of(
                                    paid("acme", "a", 1),
                                    paid("globex", "a", 1),
                                    paid("acme", "a", 2),
                                    paid("globex", "a", 2)));
            eventually().until(() -> acked.size() == 4);
        }

        assertThat(Effects.all()).containsExactly("globex:a1", "globex:a2");
        assertThat(outbox.forTenant("acme").parked()).hasSize(2);
        assertThatThrownBy(() -> outbox.runAs("acme", () -> {})).hasMessageContaining("has no bean of the type");
    }
}
