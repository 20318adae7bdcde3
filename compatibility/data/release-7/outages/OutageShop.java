package org.eeoutbox.jpa.capture;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.concurrent.CountDownLatch;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;

/** The recorded application in which billing fails and tracking hangs, while each channel's other consumer works. */
public final class OutageShop {

    static volatile CountDownLatch trackingService = new CountDownLatch(0);

    private OutageShop() {}

    @Outboxed(aggregate = "order", type = "placed", channel = "orders")
    public record Placed(@AggregateId String id, int number) {}

    @Outboxed(aggregate = "order", type = "shipped", channel = "shipments")
    public record Shipped(@AggregateId String id, int number) {}

    @ApplicationScoped
    public static class Consumers {
        @Incoming("orders")
        @Idempotent("billing")
        public void bill(Placed event) {
            throw new IllegalStateException("Unavailable é 漢 🎉");
        }

        @Incoming("orders")
        @Idempotent("shipping")
        public void ship(Placed event) {}

        @Incoming("shipments")
        @Idempotent("tracking")
        public void track(Shipped event) throws InterruptedException {
            trackingService.await();
        }

        @Incoming("shipments")
        @Idempotent("mail")
        public void mail(Shipped event) {}
    }
}
