package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import javax.naming.NamingException;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Today's relay and delivery engine carry out the requests to reprocess that b5f81a92 stored; see compatibility/data. An
 * aggregate's id names the state of its request. The inbox has the keys of all events.
 */
@NullMarked
@OutboxTest(
        beans = ReleasedRequestsTest.App.class,
        config = {"outbox.shards=8", "outbox.inbox.billing.order=reject"})
@Tag("smoke")
public class ReleasedRequestsTest {

    public static class App {
        @Outboxed(aggregate = "order", type = "placed", channel = "orders")
        public record Placed(@AggregateId String id) {}

        @Outboxed(aggregate = "order", type = "shipped", channel = "shipments")
        public record Shipped(@AggregateId String id) {}

        @ApplicationScoped
        public static class Consumers {
            @Incoming("orders")
            @Idempotent("billing")
            public void placed(Placed event) {
                Effects.add(event.id());
            }

            @Incoming("shipments")
            @Idempotent("tracking")
            public void shipped(Shipped event) {
                Effects.add(event.id());
            }
        }

        /** Fills the database before the outbox first opens it. */
        @ApplicationScoped
        public static class Restore {
            void restore(@Observes @Priority(0) @Initialized(ApplicationScoped.class) Object start)
                    throws IOException, NamingException, SQLException {
                ReleasedTables.restore(6, "b5f81a92/h2-requests.sql");
            }
        }
    }

    @Inject
    @Any
    Instance<Object> beans;

    @Test
    void everyOpenRequestTakesEffectOnce(TestOutbox outbox) {
        Effects.create();
        // The retry is due an hour after the recording, which may not have passed.
        Effects.update("UPDATE outbox_waiting SET available_at = occurred_at");
        Intent why = Intent.because("upgrade");
        outbox.operations().republish(EventCriteria.in(EventState.QUARANTINED), why, step -> {});
        try (Nodes nodes = new Nodes(beans)) {
            nodes.start();
            awaitDrained();

            // The stored inbox keys of the events and of the finished request make these replays harmless.
            EventCriteria history = EventCriteria.in(EventState.PUBLISHED).between(Instant.EPOCH, Instant.now());
            assertThat(outbox.operations()
                            .replay(history.channel("orders"), why, step -> {})
                            .done())
                    .isEqualTo(4);
            outbox.operations().replay(history.channel("orders@billing"), why, step -> {});
            awaitDrained();
        }

        assertThat(Effects.all()).containsExactlyInAnyOrder("pending", "retry", "quarantined", "copy");
        assertThat(outbox.quarantined()).isEmpty();
    }

    private static void awaitDrained() {
        eventually()
                .until(() -> Effects.strings("SELECT id FROM outbox_event UNION SELECT id FROM outbox_waiting")
                        .isEmpty());
    }
}
