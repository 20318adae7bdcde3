package org.eeoutbox.tests.existing;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.inject.Inject;
import jakarta.ws.rs.core.Response;
import org.eeoutbox.spi.AesGcmProtector;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.eeoutbox.tests.existing.events.OrderPlaced;
import org.junit.jupiter.api.Test;

/** Runs after packaging, so that the shared classes come from their jar. */
@OutboxTest(exclude = Migration.class, config = OwnDatabaseIT.ECLIPSELINK)
class TestKitIT {
    @Inject
    OrderResource orders;

    @Test
    void billsAnOrder(TestOutbox outbox) {
        Response created = orders.place(1250, "DE02");
        outbox.relay();

        String number = outbox.published(OrderPlaced.class).get(0).getNumber();
        assertThat(created.getLocation()).hasToString("http://localhost/" + number);
        assertThat(orders.invoice(number).getEntity()).isEqualTo("1250 from DE02");
        assertThat(outbox.published().get(0).contentType()).isEqualTo(AesGcmProtector.CONTENT_TYPE);
    }
}
