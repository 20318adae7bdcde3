package org.eeoutbox.jpa.capture;

import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.AvailableAt;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.Sensitive;

/** The recorded application. Parked copies store the names of its consumers and their methods. */
public final class Shop {

    /** The payments that cannot be billed. */
    static final Set<String> FAILING = ConcurrentHashMap.newKeySet();

    private Shop() {}

    @ConsumedEvent(type = "paid")
    public record Paid(String name) {}

    @Outboxed(aggregate = "order", type = "placed", channel = "orders")
    public record Placed(@AggregateId String id, @Sensitive String secret) {}

    @Outboxed(aggregate = "order", type = "overdue", channel = "deadlines", ordered = false)
    public record Overdue(@AggregateId String id, @AvailableAt Instant due) {}

    @ApplicationScoped
    public static class Billing {
        @Incoming("payments")
        @Idempotent("billing")
        public void paid(Paid event) {
            if (FAILING.contains(event.name())) {
                throw new IllegalStateException("Cannot bill.");
            }
        }
    }

    @ApplicationScoped
    public static class Importer {
        @Incoming("partner")
        public void record(byte[] payload, EventMetadata metadata) {
            throw new IllegalStateException("Cannot import.");
        }
    }

    @ApplicationScoped
    public static class Mailer {
        @Incoming("orders")
        public void placed(Placed event) {
            throw new IllegalStateException("Cannot mail.");
        }

        @Incoming("deadlines")
        public void overdue(Overdue event) {}
    }
}
