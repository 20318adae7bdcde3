package org.eeoutbox.jpa.capture;

import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;

/** The recorded application. Its first version has {@link Ledger} and {@link Stock}, and its second adds the others. */
public final class RollingShop {

    private RollingShop() {}

    @Outboxed(aggregate = "order", type = "changed", channel = "orders")
    public record Changed(@AggregateId String id, int number) {}

    @Outboxed(aggregate = "order", type = "paid é/漢", channel = "orders")
    public record Paid(@AggregateId String id, int number) {}

    @ConsumedEvent(type = "announced")
    public record Announced(int number) {}

    @ConsumedEvent(type = "arrived")
    public record Arrived(int number) {}

    @ApplicationScoped
    public static class Stock {
        @Incoming("returns")
        @Idempotent("stock")
        public void on(Announced event) {}

        @Incoming("returns")
        @Idempotent("stock")
        public void on(Arrived event) {}
    }

    /** It rejects gaps, and so also gets a copy of an event that it has no method for. */
    @ApplicationScoped
    public static class Refunds {
        @Incoming("returns")
        @Idempotent("refunds")
        public void on(Arrived event) {}
    }

    @ApplicationScoped
    public static class Ledger {
        @Incoming("orders")
        @Idempotent("ledger")
        public void on(Changed event) {}
    }

    @ApplicationScoped
    public static class LedgerOfPayments {
        @Incoming("orders")
        @Idempotent("ledger")
        public void on(Paid event) {}
    }

    @ApplicationScoped
    public static class Mailer {
        @Incoming("orders")
        @Idempotent("mailer")
        public void on(Changed event) {}
    }

    @ApplicationScoped
    public static class Printer {
        @Incoming("orders")
        public void on(Changed event) {}
    }
}
