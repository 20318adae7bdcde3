package org.eeoutbox.tests.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.Outboxed;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Local events that another application or version has stored in the same tables. */
@OutboxTest(beans = UnknownEventsTest.App.class, config = "outbox.consumer.skipping.unknown-types=skip")
@Tag("smoke")
@Tag("guard")
public class UnknownEventsTest {

    public static class App {
        @Outboxed(aggregate = "order", type = "placed", channel = "orders")
        public record Placed(@AggregateId String id) {}

        @Outboxed(aggregate = "order", type = "viewed", channel = "orders")
        public record Viewed(@AggregateId String id) {}

        /** From a library that this application shares with the one that fires it. */
        @Outboxed(aggregate = "order", type = "shipped", channel = "orders")
        public record Shipped(@AggregateId String id) {}

        @Outboxed(aggregate = "order", type = "placed", channel = "skipping")
        public record Other(@AggregateId String id) {}

        /** A shared hierarchy, of which this application fires one class. */
        @Outboxed(aggregate = "order", type = "card", channel = "orders")
        public static class CardEvent {
            @AggregateId
            public String id = "1";
        }

        public static class Barred extends CardEvent {}

        public static class Issued extends CardEvent {}

        @ApplicationScoped
        public static class Consumers {
            @Inject
            Event<Barred> barred;

            @Inject
            Event<Placed> placed;

            @Inject
            Event<Viewed> viewed;

            @Incoming("orders")
            public void on(Placed event) {
                Effects.add(event.id());
            }

            @Incoming("skipping")
            public void on(Other event) {
                Effects.add(event.id());
            }
        }
    }

    @Inject
    TestOutbox outbox;

    @Inject
    Outbox messages;

    @Inject
    @Any
    Instance<Object> beans;

    /** Stores an event, and then disguises it, so that this deployment has not fired such a one. */
    private void store(String channel, String aggregate, String change) {
        outbox.inTransaction(() -> messages.append(OutboxMessage.about("order", aggregate)
                .type("new")
                .channel(channel)
                .json("{\"id\":\"" + aggregate + "\"}")
                .build()));
        Effects.update("UPDATE outbox_event SET " + change + " WHERE type = 'new'");
    }

    @Test
    void theyStayInOrderWhileOwnEventsGoOn() {
        Effects.create();
        store("orders", "newer type", "type = 'refunded'");
        store("orders", "newer type", "type = 'placed'");
        store("orders", "newer version", "type = 'placed', schema_version = 2");
        store("orders", "newer subtype", "type = 'viewed', headers = '{\"outbox_subtype\":\"Twice\"}'");
        store("orders", "shared class", "type = 'shipped'");
        store(
                "orders",
                "shared hierarchy",
                "type = 'card', headers = '{\"outbox_subtype\":\"UnknownEventsTest.App.Issued\"}'");
        store(
                "orders",
                "own subtype",
                "type = 'card', headers = '{\"outbox_subtype\":\"UnknownEventsTest.App.Barred\"}'");
        store("orders", "own", "type = 'viewed'");
        store("orders", "own", "type = 'appended'");
        store("orders", "own", "type = 'placed'");
        Effects.update("UPDATE outbox_event SET type = 'new' WHERE aggregateid = 'own' AND sequence = 2");
        outbox.inTransaction(() -> messages.append(OutboxMessage.about("order", "skip")
                .type("other")
                .channel("skipping")
                .json("{}")
                .build()));
        Effects.update("UPDATE outbox_event SET type = 'refunded' WHERE channel = 'skipping'");

        try (Nodes nodes = new Nodes(beans)) {
            nodes.start();
            eventually()
                    .untilAsserted(() -> assertThat(
                                    Effects.strings(
                                            "SELECT aggregateid FROM outbox_waiting WHERE error_kind = 'unknown-type' AND attempts = 0"))
                            .containsExactlyInAnyOrder(
                                    "newer type",
                                    "newer version",
                                    "newer subtype",
                                    "shared class",
                                    "shared hierarchy"));
            assertThat(Effects.all()).containsExactly("own");
            assertThat(Effects.strings("SELECT aggregateid FROM outbox_published"))
                    .containsExactlyInAnyOrder("own", "own", "own", "own subtype", "skip");

            // As if the new version had been deployed.
            Effects.update(
                    "UPDATE outbox_waiting SET type = 'placed', available_at = CURRENT_TIMESTAMP, payload = ? WHERE type = 'refunded'",
                    "{\"id\":\"refund\"}".getBytes(UTF_8));
            eventually().untilAsserted(() -> assertThat(Effects.all()).containsExactly("own", "refund", "newer type"));
        }
    }
}
