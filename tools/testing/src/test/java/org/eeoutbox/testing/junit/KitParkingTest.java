package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.inject.Inject;
import java.util.Optional;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.testing.junit.Shop.FeeCharged;
import org.eeoutbox.testing.junit.Shop.OrderPlaced;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OutboxTest(
        beans = Shop.class,
        config = {"outbox.testing.parking=false", "outbox.consumer.payments.on-failure=quarantine"})
@Tag("smoke")
class KitParkingTest {
    @Inject
    TestOutbox outbox;

    @Inject
    Shop.Orders orders;

    @Inject
    Shop.Billing billing;

    @Test
    void nothingIsParkedUnlessTheTestAsks() {
        billing.failures().put("tea", new IllegalStateException("No price"));
        orders.place("ann", "tea");

        assertThatThrownBy(outbox::relay).hasRootCauseMessage("No price");
        assertThatThrownBy(() -> outbox.receive("payments", new FeeCharged("tea")))
                .hasRootCauseMessage("No price");

        assertThat(outbox.pending()).extracting(OutboxMessage::channel).containsExactly(Optional.of("orders"));
        assertThat(outbox.parked()).isEmpty();
    }

    @Test
    void aLocalEventIsParkedForTheFailingConsumerAlone() {
        outbox.enableParking();
        outbox.expectFailure(IllegalStateException.class);
        billing.failures().put("tea", new IllegalStateException("No price"));
        orders.place("ann", "tea");
        orders.place("ann", "milk");
        orders.place("bob", "jam");

        outbox.relay();
        outbox.redeliver();

        assertThat(outbox.parked())
                .extracting(OutboxMessage::channel)
                .containsExactly(Optional.of("orders@billing"), Optional.of("orders@billing"));
        assertThat(billing.billed()).containsExactly("jam");
        assertThat(billing.calls()).containsExactly("tea", "jam");
        assertThat(billing.seen()).containsExactlyInAnyOrder("tea", "milk", "jam", "tea", "milk", "jam");

        billing.failures().clear();
        outbox.relay();

        assertThat(billing.billed()).containsExactly("jam", "tea", "milk");
        assertThat(outbox.pending()).isEmpty();
        assertThat(outbox.published(OrderPlaced.class))
                .hasSize(3)
                .containsExactlyInAnyOrderElementsOf(outbox.committed(OrderPlaced.class));
        assertThat(outbox.committed()).hasSize(6).hasSameSizeAs(outbox.published());
    }

    @Test
    void aReceivedEventIsRetriedQuarantinedAndRepublished() {
        outbox.enableParking();
        billing.failures().put("tax", new IllegalStateException("No rate"));

        assertThatThrownBy(() -> outbox.receive("payments", new FeeCharged("tax")))
                .hasRootCauseMessage("No rate");
        outbox.receive("payments", new FeeCharged("postage"));
        assertThatThrownBy(outbox::relay)
                .hasMessageContaining("'fees' of channel 'payments'")
                .hasRootCauseMessage("No rate");
        assertThatThrownBy(outbox::relay).hasRootCauseMessage("No rate");

        assertThat(outbox.quarantined()).hasSize(1);
        assertThat(outbox.parked()).hasSize(2);
        assertThat(billing.billed()).isEmpty();

        billing.failures().clear();
        outbox.operations()
                .republish(EventCriteria.in(EventState.QUARANTINED), Intent.because("rated"), progress -> {});
        outbox.relay();

        assertThat(billing.billed()).containsExactly("tax", "postage");
        assertThat(outbox.parked()).isEmpty();
    }
}
