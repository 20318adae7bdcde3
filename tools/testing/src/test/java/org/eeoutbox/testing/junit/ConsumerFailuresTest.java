package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import jakarta.inject.Inject;
import java.io.IOException;
import java.time.Duration;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.PermanentFailureException;
import org.eeoutbox.RetryAfterException;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OutboxTest(beans = Shop.class)
@Tag("smoke")
class ConsumerFailuresTest {
    @Inject
    TestOutbox outbox;

    @Inject
    Shop.Orders orders;

    @Inject
    Shop.Billing billing;

    @Test
    void theFirstRelayThrowsAfterItHasParkedTheEvent() {
        Exception bug = new NullPointerException("No price");
        billing.failures().put("tea", bug);
        orders.place("ann", "tea");
        orders.place("bob", "jam");

        assertThatThrownBy(outbox::relay)
                .isInstanceOf(ConsumerFailedException.class)
                .hasMessageStartingWith(
                        "The consumer 'billing' of channel 'orders' failed on an event of type 'order.placed'")
                .hasMessageContaining("outbox.expectFailure(NullPointerException.class)")
                .hasNoSuppressedExceptions()
                .cause()
                .isSameAs(bug);
        assertThat(billing.seen()).containsExactly("tea", "jam");
        assertThat(billing.calls()).containsExactly("tea", "jam");
        assertThat(outbox.parked()).hasSize(1);

        assertThatThrownBy(outbox::relay)
                .hasMessageStartingWith("The consumer 'billing' of channel 'orders' failed")
                .hasNoSuppressedExceptions();
    }

    @Test
    void receiveThrowsForAnUnreadablePayload() {
        assertThatThrownBy(() -> outbox.receive("payments", "fee.charged", "{"))
                .hasMessageStartingWith("The consumer 'fees'");
        assertThat(outbox.parked()).hasSize(1);
    }

    @Test
    void aPermanentFailureIsQuarantinedByTheSameCallAndNothingIsRetried() {
        billing.failures().put("tea", new IllegalStateException("No price"));
        billing.failures().put("gin", new PermanentFailureException("Not for sale"));
        orders.place("ann", "tea");
        orders.place("bob", "gin");
        orders.place("bob", "jam");

        Throwable thrown = catchThrowable(outbox::relay);

        assertThat(outbox.quarantined()).extracting(OutboxMessage::aggregateId).containsExactly("bob");
        assertThat(thrown.getSuppressed())
                .extracting(Throwable::getCause)
                .containsExactly(billing.failures().get("gin"));
        assertThat(billing.calls()).containsExactly("tea", "gin");
        assertThat(outbox.parked()).hasSize(3);

        billing.failures().clear();
        outbox.relay();
        assertThat(billing.billed()).containsExactly("tea");
        outbox.operations()
                .republish(EventCriteria.in(EventState.QUARANTINED), Intent.because("licensed"), progress -> {});
        outbox.relay();
        assertThat(billing.billed()).containsExactly("tea", "gin", "jam");
    }

    @Test
    void receiveQuarantinesTooButPublishesNothing() {
        billing.failures().put("tax", new PermanentFailureException("No rate"));
        orders.place("ann", "tea");

        assertThatThrownBy(() -> outbox.receive("payments", new Shop.FeeCharged("tax")))
                .hasRootCauseMessage("No rate");

        assertThat(outbox.quarantined()).hasSize(1);
        assertThat(outbox.published()).isEmpty();
    }

    @Test
    void onlyTheExpectedExceptionIsTolerated() {
        outbox.expectFailure(IOException.class);
        billing.failures().put("tea", new IllegalStateException(new IOException("Down")));
        orders.place("ann", "tea");
        outbox.relay();
        outbox.relay();
        assertThat(billing.calls()).containsExactly("tea", "tea");

        billing.failures().put("jam", new RetryAfterException("Too many", Duration.ofMinutes(1)));
        orders.place("bob", "jam");
        assertThatThrownBy(outbox::relay)
                .hasCauseInstanceOf(RetryAfterException.class)
                .hasNoSuppressedExceptions();
    }

    @Nested
    @OutboxTest(config = "outbox.relay.batch-size=2")
    class WithMoreCopiesThanABatch {
        @Test
        void eachPermanentFailureIsQuarantined() {
            outbox.expectFailures();
            billing.failures().put("tea", new IllegalStateException("No price"));
            billing.failures().put("gin", new PermanentFailureException("Not for sale"));
            for (int i = 0; i < 8; i++) {
                orders.place("customer " + i, i < 3 ? "tea" : "gin");
            }

            outbox.relay();

            assertThat(outbox.quarantined()).hasSize(5);
            assertThat(billing.calls()).hasSize(8);
        }
    }
}
