package org.eeoutbox.tests.existing;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.inject.Inject;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.eeoutbox.tests.existing.events.OrderPlaced;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Does not inject the resource, so no deployed bean fires the shared jar's event. */
@OutboxTest(exclude = Migration.class, config = OwnDatabaseIT.ECLIPSELINK)
@Tag("smoke")
class ConsumerAloneIT {
    @Inject
    Billing billing;

    @Test
    void billsAReceivedOrder(TestOutbox outbox) {
        outbox.receive("orders", new OrderPlaced("17", 1250, "DE02"));

        assertThat(billing.find("17")).extracting(invoice -> invoice.cents).isEqualTo(1250L);
    }
}
