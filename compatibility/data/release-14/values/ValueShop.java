package org.eeoutbox.jpa.capture;

import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;

/** The recorded application. Its consumer fails on every event, so each is parked. */
public final class ValueShop {

    private ValueShop() {}

    @Outboxed(aggregate = "order", type = "placed", channel = "orders")
    public static class Placed {
        @AggregateId
        public String id;

        public String coupon = "WELCOME";
    }

    @ApplicationScoped
    public static class Ledger {
        @Incoming("orders")
        @Idempotent("ledger")
        public void on(Placed event) {
            throw new IllegalStateException("Cannot book the order.");
        }
    }
}
