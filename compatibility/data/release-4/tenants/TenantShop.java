package org.eeoutbox.jpa.capture;

import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.AvailableAt;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.PermanentFailureException;
import org.eeoutbox.RetryAfterException;
import org.eeoutbox.spi.Tenants;

/** The recorded application with tenants. An event's note says how its consumer's call ends. */
public final class TenantShop {

    static final String ACME = "acme";

    /** Its name is escaped in the stored id and in the source. */
    static final String ODD = "a/b% é漢";

    private TenantShop() {}

    @Outboxed(aggregate = "order", type = "placed", channel = "orders")
    public record Placed(@AggregateId String id, String note) {}

    @Outboxed(aggregate = "order", type = "shipped", channel = "shipments")
    public record Shipped(@AggregateId String id, String note) {}

    @Outboxed(aggregate = "order", type = "overdue", channel = "deadlines", ordered = false)
    public record Overdue(@AggregateId String id, @AvailableAt Instant due) {}

    @ConsumedEvent(type = "paid")
    public record Paid(String id, String note) {}

    @ApplicationScoped
    public static class ShopTenants implements Tenants {
        private final ThreadLocal<Optional<String>> current = ThreadLocal.withInitial(Optional::empty);

        @Override
        public Optional<String> current() {
            return current.get();
        }

        @Override
        public boolean exists(String tenant) {
            return tenant.equals(ACME) || tenant.equals(ODD);
        }

        @Override
        public void runAs(String tenant, Runnable call) {
            Optional<String> before = current.get();
            current.set(Optional.of(tenant));
            try {
                call.run();
            } finally {
                current.set(before);
            }
        }
    }

    @ApplicationScoped
    public static class Consumers {
        @Incoming("orders")
        @Idempotent("mailer")
        public void placed(Placed event) {
            end(event.note());
        }

        @Incoming("shipments")
        @Idempotent("tracking")
        public void shipped(Shipped event) {
            end(event.note());
        }

        @Incoming("payments")
        @Idempotent("billing")
        public void paid(Paid event) {
            end(event.note());
        }

        @Incoming("deadlines")
        public void overdue(Overdue event) {}

        private static void end(String note) {
            if (note.equals("wait")) {
                throw new RetryAfterException("Rate limit é 漢 🎉", Duration.ofHours(12));
            } else if (note.equals("reject")) {
                throw new PermanentFailureException("Invalid é 漢 🎉");
            }
        }
    }
}
