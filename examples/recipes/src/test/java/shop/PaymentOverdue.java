package shop;

import java.time.Instant;
import java.util.UUID;
import org.eeoutbox.AggregateId;
import org.eeoutbox.AvailableAt;
import org.eeoutbox.Outboxed;

@Outboxed(aggregate = "order", type = "payment.overdue", channel = "deadlines", ordered = false)
public record PaymentOverdue(
        @AggregateId UUID orderId, @AvailableAt Instant due) {}
