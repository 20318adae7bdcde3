package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;
import javax.naming.NamingException;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Today's node delivers what d9af9800 parked while tracking was diverted and billing's circuit breaker was open; see
 * compatibility/data. An effect reads "consumer aggregate number".
 */
@NullMarked
@OutboxTest(beans = ReleasedOutagesTest.App.class, config = "outbox.shards=8")
@Tag("smoke")
public class ReleasedOutagesTest {

    public static class App {
        @Outboxed(aggregate = "order", type = "placed", channel = "orders")
        public record Placed(@AggregateId String id, int number) {}

        @Outboxed(aggregate = "order", type = "shipped", channel = "shipments")
        public record Shipped(@AggregateId String id, int number) {}

        @ApplicationScoped
        public static class Consumers {
            @Incoming("orders")
            @Idempotent("billing")
            public void bill(Placed event) {
                Effects.add("billing " + event.id() + " " + event.number());
            }

            @Incoming("orders")
            @Idempotent("shipping")
            public void ship(Placed event) {
                Effects.add("shipping " + event.id() + " " + event.number());
            }

            @Incoming("shipments")
            @Idempotent("tracking")
            public void track(Shipped event) {
                Effects.add("tracking " + event.id() + " " + event.number());
            }

            @Incoming("shipments")
            @Idempotent("mail")
            public void mail(Shipped event) {
                Effects.add("mail " + event.id() + " " + event.number());
            }
        }

        /** Fills the database before the outbox first opens it. */
        @ApplicationScoped
        public static class Restore {
            void restore(@Observes @Priority(0) @Initialized(ApplicationScoped.class) Object start)
                    throws IOException, NamingException, SQLException {
                ReleasedTables.restore(7, "d9af9800/h2-outages.sql");
            }
        }
    }

    @Inject
    @Any
    Instance<Object> beans;

    @Inject
    Event<Object> events;

    @Test
    void eachParkedEventTakesEffectOnceAndBeforeItsAggregatesNewOne(TestOutbox outbox) {
        Effects.create();
        assertThat(Effects.strings("SELECT error_kind FROM outbox_waiting")).contains("circuit-open");
        // Retries and reservations last for up to an hour after the recording, which may not have passed.
        Effects.update(
                "UPDATE outbox_waiting SET available_at = TIMESTAMP '2020-01-01 00:00:00' WHERE available_at IS NOT NULL");
        List<String> orders =
                IntStream.rangeClosed(1, 9).mapToObj(n -> "order-" + n).toList();
        List<String> shipments = List.of("hanging", "diverted");
        outbox.inTransaction(() -> {
            orders.forEach(id -> events.fire(new App.Placed(id, 3)));
            shipments.forEach(id -> events.fire(new App.Shipped(id, 3)));
        });

        try (Nodes nodes = new Nodes(beans)) {
            nodes.start();
            eventually().until(() -> Effects.all().size() >= 4 * (orders.size() + shipments.size()) && isDrained());
        }

        for (String id : orders) {
            assertThat(effects("billing " + id)).containsExactly("1", "2", "3");
            assertThat(effects("shipping " + id)).containsExactly("3");
        }
        for (String id : shipments) {
            assertThat(effects("tracking " + id)).containsExactly("1", "2", "3");
            assertThat(effects("mail " + id)).containsExactly("3");
        }
        assertThat(outbox.quarantined()).isEmpty();
    }

    /** The rest of each effect that starts with these words. */
    private static List<String> effects(String start) {
        return Effects.all().stream()
                .filter(effect -> effect.startsWith(start))
                .map(effect -> effect.substring(start.length()).strip())
                .toList();
    }

    private static boolean isDrained() {
        return Effects.strings("SELECT id FROM outbox_event UNION SELECT id FROM outbox_waiting")
                .isEmpty();
    }
}
