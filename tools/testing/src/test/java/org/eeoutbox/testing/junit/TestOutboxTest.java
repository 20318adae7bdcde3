package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.inject.Inject;
import java.io.IOException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.spi.AesGcmProtector;
import org.eeoutbox.testing.junit.Shop.FeeCharged;
import org.eeoutbox.testing.junit.Shop.InvoiceWritten;
import org.eeoutbox.testing.junit.Shop.OrderPlaced;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OutboxTest(beans = Shop.class)
@Tag("smoke")
class TestOutboxTest {
    @Inject
    TestOutbox outbox;

    @Inject
    Shop.Orders orders;

    @Inject
    Shop.Billing billing;

    @Inject
    Outbox messages;

    @Test
    void publishesWhatWasCommittedAndOnlyOnDemand() {
        outbox.inRolledBackTransaction(() -> orders.place("ann", "never"));
        outbox.inTransaction(() -> {
            orders.place("ann", "thé 🍵");
            assertThat(outbox.committed()).isEmpty();
        });
        assertThat(outbox.committed(OrderPlaced.class)).containsExactly(new OrderPlaced("ann", "thé 🍵"));
        assertThat(outbox.published()).isEmpty();
        assertThat(billing.billed()).isEmpty();

        outbox.relay();

        assertThat(outbox.published())
                .isEqualTo(outbox.committed())
                .extracting(OutboxMessage::contentType)
                .containsExactly("application/json", AesGcmProtector.CONTENT_TYPE);
        assertThat(outbox.published(InvoiceWritten.class)).containsExactly(new InvoiceWritten(1, "thé 🍵"));
        assertThat(outbox.pending()).isEmpty();
    }

    @Test
    void onlyTheInboxProtectsFromRedelivery() {
        orders.place("ann", "tea");
        outbox.relay();
        outbox.receive("payments", new FeeCharged("postage"));
        billing.failures().put("tax", new IOException("No rate"));
        assertThatThrownBy(() -> outbox.receive("payments", "fee.charged", "{\"item\":\"tax\"}"))
                .hasRootCauseMessage("No rate");
        assertThat(billing.billed()).containsExactly("tea", "postage");
        billing.failures().clear();

        outbox.redeliver();
        outbox.relay();

        assertThat(outbox.parked()).isEmpty();
        assertThat(billing.billed()).containsExactly("tea", "postage", "tax");
        assertThat(billing.seen()).containsExactly("tea", "tea");
    }

    @Test
    void anOutageUsesUpNoAttemptsAndSparesOtherChannels() {
        outbox.failChannel("invoices");
        orders.place("ann", "tea");
        orders.place("bob", "jam");
        billing.failures().put("jam", new OutboxStoreException("Down"));
        for (int i = 0; i < 3; i++) {
            assertThatThrownBy(outbox::relay).hasRootCauseMessage("Down");
        }
        assertThat(billing.seen()).containsExactly("tea", "jam", "jam", "jam");
        assertThat(outbox.pending())
                .extracting(OutboxMessage::channel)
                .containsExactly(Optional.of("orders"), Optional.of("invoices"));

        billing.failures().clear();
        outbox.restoreChannel("invoices");
        outbox.relay();

        assertThat(outbox.published(InvoiceWritten.class))
                .extracting(InvoiceWritten::item)
                .containsExactly("tea", "jam");
    }

    @Test
    void aFailingEventGetsOneAttemptPerRunAndBlocksItsAggregate() {
        billing.failures().put("tea", new IllegalStateException("No price"));
        orders.place("ann", "tea");
        orders.place("ann", "milk");
        orders.place("bob", "jam");

        assertThatThrownBy(outbox::relay)
                .isInstanceOf(ConsumerFailedException.class)
                .hasRootCauseMessage("No price");
        // The first call has parked the event. Its copy gets both attempts.
        for (int attempt = 1; attempt <= 2; attempt++) {
            assertThat(outbox.quarantined()).isEmpty();
            assertThatThrownBy(outbox::relay).hasRootCauseMessage("No price");
        }
        outbox.relay();
        assertThat(outbox.quarantined()).extracting(OutboxMessage::aggregateId).containsExactly("ann");
        assertThat(billing.calls()).containsExactly("tea", "jam", "tea", "tea");

        billing.failures().clear();
        outbox.operations()
                .republish(EventCriteria.in(EventState.QUARANTINED), Intent.because("priced"), progress -> {});
        outbox.relay();

        assertThat(billing.billed()).containsExactly("jam", "tea", "milk");
    }

    /** A server repeats such a call at once, to learn whose database has failed. */
    @Test
    void aLostConnectionIsOneCallToo() {
        billing.failures().put("tea", new SQLTransientConnectionException("Another database"));
        orders.place("ann", "tea");

        assertThatThrownBy(outbox::relay).hasRootCauseMessage("Another database");

        assertThat(billing.seen()).containsExactly("tea");
        assertThat(billing.calls()).containsExactly("tea");
    }

    @Test
    void aDelayedMessageWaitsUntilItIsReleased() {
        outbox.inTransaction(() -> messages.append(OutboxMessage.about("invoice", "1")
                .type("invoice.overdue")
                .channel("invoices")
                .header("tenant", "north")
                .unordered()
                .availableAt(Instant.now().plus(Duration.ofDays(30)))
                .build()));
        outbox.relay();
        assertThat(outbox.pending()).extracting(OutboxMessage::headers).containsExactly(Map.of("tenant", "north"));

        outbox.releaseDelayed();
        outbox.relay();

        assertThat(outbox.published()).extracting(OutboxMessage::type).containsExactly("invoice.overdue");
    }

    @Test
    void refusesCallsThatWouldTestNothing() {
        assertThatThrownBy(() -> outbox.failChannel("order"))
                .hasMessageContaining("[invoices, orders, orders@Billing, orders@billing, payments@fees]");
        assertThatThrownBy(() -> outbox.receive("invoices", "x", "{}")).hasMessageContaining("[orders, payments]");
        assertThatThrownBy(() -> outbox.committed(String.class)).hasMessageContaining("has no event type");
        assertThatThrownBy(outbox::redeliver).hasMessageContaining("Call relay() or receive() first");
        assertThatThrownBy(() -> outbox.inTransaction(outbox::relay)).hasMessageContaining("inside a transaction");
        assertThatThrownBy(() -> TestSettings.parse("outbox.shards")).hasMessageContaining("key=value");
    }
}
