package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.inject.Inject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OutboxTest(beans = Shop.class, config = "outbox.attempts.max=1")
@Tag("smoke")
class KitAttemptsTest {

    @Inject
    Shop.Orders orders;

    @Inject
    Shop.Billing billing;

    @Test
    void oneKeyTakesAnOrdinaryFailureToTheQuarantine(TestOutbox outbox) {
        billing.failures().put("tea", new IllegalStateException("No price"));
        orders.place("ann", "tea");
        assertThatThrownBy(outbox::relay).isInstanceOf(ConsumerFailedException.class);
        assertThat(outbox.quarantined()).isEmpty();

        assertThatThrownBy(outbox::relay).isInstanceOf(ConsumerFailedException.class);
        assertThat(outbox.quarantined()).hasSize(1);
    }
}
