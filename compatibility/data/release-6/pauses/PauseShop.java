package org.eeoutbox.jpa.capture;

import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.AvailableAt;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.PermanentFailureException;

/** The recorded application whose consumers fail or are paused. Only the channel of shipments parks. */
public final class PauseShop {

    private PauseShop() {}

    @Outboxed(aggregate = "order", type = "placed", channel = "orders")
    public record Placed(@AggregateId String id, int number) {}

    @Outboxed(aggregate = "order", type = "shipped", channel = "shipments")
    public record Shipped(@AggregateId String id, int number) {}

    @Outboxed(aggregate = "order", type = "overdue", channel = "shipments", ordered = false)
    public record Overdue(@AggregateId String id, int number, @AvailableAt Instant at) {}

    @Outboxed(aggregate = "order", type = "invoiced", channel = "accounts")
    public record Invoiced(@AggregateId String id, int number) {}

    @ApplicationScoped
    public static class Orders {
        @Incoming("orders")
        @Idempotent("billing")
        public void bill(Placed event) {
            failIfNamed("billing", event);
        }

        @Incoming("orders")
        @Idempotent("shipping")
        public void ship(Placed event) {
            failIfNamed("shipping", event);
        }

        /** The order's id names the consumer that fails, and the state in which that leaves the event. */
        private static void failIfNamed(String consumer, Placed event) {
            if (event.id().equals(consumer + "-retry")) {
                throw new IllegalStateException("Unavailable é 漢 🎉");
            } else if (event.id().equals(consumer + "-quarantined")) {
                throw new PermanentFailureException("Invalid é 漢 🎉");
            }
        }
    }

    @ApplicationScoped
    public static class Shipments {
        @Incoming("shipments")
        @Idempotent("tracking")
        public void track(Shipped event) {}

        @Incoming("shipments")
        @Idempotent("tracking")
        public void track(Overdue event) {}

        @Incoming("shipments")
        @Idempotent("mail")
        public void mail(Shipped event) {}
    }

    @ApplicationScoped
    public static class Invoices {
        @Incoming("accounts")
        @Idempotent("archive")
        public void archive(Invoiced event) {}

        @Incoming("accounts")
        @Idempotent("ledger")
        public void book(Invoiced event) {}
    }
}
