package org.eeoutbox.tests.payara;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;
import org.jspecify.annotations.NullMarked;

/** The application of {@link DottedChannelsIT}. It consumes its own events, so a lost connector would go unnoticed. */
@NullMarked
final class Dotted {

    private Dotted() {}

    @Outboxed(aggregate = "order", type = "order.placed", channel = "shop.orders")
    public record Placed(@AggregateId String id) {}

    @Outboxed(aggregate = "order", type = "order.refunded", channel = "shop.refunds")
    public record Refunded(@AggregateId String id) {}

    @ApplicationScoped
    public static class Consumers {
        static final Set<Object> RECEIVED = ConcurrentHashMap.newKeySet();

        @Incoming("shop.orders")
        public void on(Placed event) {
            RECEIVED.add(event);
        }

        @Incoming("shop.refunds")
        public void on(Refunded event) {
            RECEIVED.add(event);
        }
    }
}
