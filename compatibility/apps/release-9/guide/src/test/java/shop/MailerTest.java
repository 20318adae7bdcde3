package shop;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.inject.Inject;
import java.math.BigDecimal;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.Test;

@OutboxTest(exclude = MailService.class, beans = FakeMailService.class)
class MailerTest {
    @Inject
    Orders orders;

    @Inject
    FakeMailService mail;

    @Test
    void theMailIsSentOnceAfterAnOutage(TestOutbox outbox) {
        mail.setDown(true);
        orders.place(BigDecimal.TEN);
        outbox.relay();
        assertThat(outbox.parked()).hasSize(1);
        assertThat(orders.invoices()).hasSize(1);

        mail.setDown(false);
        outbox.relay();
        assertThat(outbox.parked()).isEmpty();

        outbox.redeliver(); // Delivers every event again, as a crash might.
        assertThat(mail.sent()).hasSize(1);
    }
}
