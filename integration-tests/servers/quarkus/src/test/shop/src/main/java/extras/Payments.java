package extras;

import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;

public class Payments {
    /** Only another application fires it. */
    @Outboxed(aggregate = "payment", type = "paid", channel = "payments")
    public record Paid(@AggregateId String id) {}

    @Incoming("payments")
    void on(Paid event) {}
}
