package org.eeoutbox.jpa.capture;

import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.PermanentFailureException;

/** The recorded application whose second version adds the consumer audit. */
public final class ReportShop {

    private ReportShop() {}

    @Outboxed(aggregate = "order", type = "changed", channel = "orders")
    public record Changed(@AggregateId String id, int number) {}

    @ApplicationScoped
    public static class Billing {
        @Incoming("orders")
        @Idempotent("billing")
        public void on(Changed event) {}
    }

    @ApplicationScoped
    public static class Audit {
        /** The order's id says how the call for its first event ends. */
        @Incoming("orders")
        @Idempotent("audit")
        public void on(Changed event) {
            if (event.number() > 1) {
                return;
            }
            if (event.id().equals("retry")) {
                throw new IllegalStateException("Cannot audit.");
            } else if (event.id().equals("quarantined") || event.id().equals("skipped")) {
                throw new PermanentFailureException("Invalid é 漢 🎉");
            }
        }
    }
}
