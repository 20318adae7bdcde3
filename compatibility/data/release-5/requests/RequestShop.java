package org.eeoutbox.jpa.capture;

import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.PermanentFailureException;

/** The recorded application whose consumers are asked to reprocess events. Tracking parks, and billing does not. */
public final class RequestShop {

    private static final Set<String> SEEN = ConcurrentHashMap.newKeySet();

    private RequestShop() {}

    static void reset() {
        SEEN.clear();
    }

    @Outboxed(aggregate = "order", type = "placed", channel = "orders")
    public record Placed(@AggregateId String id) {}

    @Outboxed(aggregate = "order", type = "shipped", channel = "shipments")
    public record Shipped(@AggregateId String id) {}

    @ApplicationScoped
    public static class Consumers {
        /** The first call succeeds. The order's id says how the second ends. */
        @Incoming("orders")
        @Idempotent("billing")
        public void placed(Placed event) {
            if (SEEN.add(event.id())) {
                return;
            }
            if (event.id().equals("retry")) {
                throw new IllegalStateException("Cannot bill.", new IOException("No printer é 漢 🎉"));
            } else if (event.id().equals("quarantined")) {
                throw new PermanentFailureException("Invalid é 漢 🎉");
            }
        }

        /** The first call fails, so the event is processed as a parked copy. */
        @Incoming("shipments")
        @Idempotent("tracking")
        public void shipped(Shipped event) {
            if (SEEN.add(event.id())) {
                throw new IllegalStateException("Cannot track.");
            }
        }
    }
}
