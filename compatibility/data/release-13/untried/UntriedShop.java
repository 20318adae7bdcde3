package org.eeoutbox.jpa.capture;

import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.PermanentFailureException;

/** The recorded application. Its consumer fails on each order's first event, so the later ones are parked without a call. */
public final class UntriedShop {

    private UntriedShop() {}

    @Outboxed(aggregate = "order", type = "changed", channel = "orders")
    public record Changed(@AggregateId String id, int number) {}

    @Outboxed(aggregate = "order", type = "paid", channel = "orders")
    public record Paid(@AggregateId String id, int number) {}

    @ApplicationScoped
    public static class Ledger {
        @Incoming("orders")
        @Idempotent("ledger")
        public void on(Changed event) {
            if (event.id().equals("quarantined")) {
                throw new PermanentFailureException("Invalid é 漢 🎉");
            }
            throw new IllegalStateException("Cannot book the change.");
        }

        @Incoming("orders")
        @Idempotent("ledger")
        public void on(Paid event) {
            throw new IllegalStateException("Cannot book the payment.");
        }
    }
}
