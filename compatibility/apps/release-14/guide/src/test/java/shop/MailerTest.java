package shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;

import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.math.BigDecimal;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.Test;

@OutboxTest
class MailerTest {
    @Produces
    MailService mail = mock(MailService.class);

    @Inject
    Orders orders;

    @Test
    void theMailIsSentOnceAfterAnOutage(TestOutbox outbox) {
        doThrow(new IllegalStateException("Down")).doNothing().when(mail).send(any(), any());
        outbox.expectFailure(IllegalStateException.class);

        orders.place(BigDecimal.TEN);
        outbox.relay();
        assertThat(outbox.parked()).hasSize(1);
        assertThat(orders.invoices()).hasSize(1);

        outbox.relay(); // Retries each parked event once, without a delay.
        assertThat(outbox.parked()).isEmpty();

        outbox.redeliver(); // Delivers every event again, as a crash might.
        verify(mail, times(2)).send(any(), any()); // The failure and the success.
    }
}
