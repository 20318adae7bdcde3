package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.AvailableAt;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.Outboxed;
import org.eeoutbox.testing.junit.ObservedShop.Placed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A consumer cannot fire the event that it is handling, if that would come back to it at once. */
@Tag("smoke")
@OutboxTest(
        beans = {ObservedShop.class, RefiredEventTest.Forwarding.class},
        config = "outbox.channels=imports")
class RefiredEventTest {

    public static class Forwarding {

        @Outboxed(aggregate = "parcel", type = "shipped", channel = "parcels")
        public record Shipped(@AggregateId String id) {}

        @Outboxed(aggregate = "parcel", type = "reminder", channel = "reminders", ordered = false)
        public static class Reminder {
            @AggregateId
            public String id = "1";

            @AvailableAt
            public Instant due = Instant.EPOCH;
        }

        @ApplicationScoped
        public static class Consumers {
            @Inject
            Event<Object> events;

            @Incoming("imports")
            @Idempotent("importing")
            public void imported(@ConsumedEvent(type = "shipped") Shipped event) {
                events.fire(event);
            }

            @Incoming("parcels")
            @Idempotent("translating")
            public void shipped(Shipped event) {}

            @Incoming("parcels")
            @Idempotent("translating")
            public void translate(@ConsumedEvent(type = "dispatched") Shipped event) {
                events.fire(event);
            }

            @Incoming("reminders")
            @Idempotent("reminding")
            public void remind(Reminder event) {
                if (event.id.equals("later")) {
                    event.due = Instant.now().plus(Duration.ofDays(1));
                }
                events.fire(event);
            }
        }
    }

    @Inject
    ObservedShop.Sales sales;

    @Inject
    ObservedShop.Observers observers;

    @Inject
    Event<Object> events;

    @Inject
    Outbox messages;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void fireThrowsAndTheEventIsKept(boolean copied, TestOutbox outbox) {
        AtomicInteger calls = new AtomicInteger();
        observers.on("consumer", event -> {
            if (calls.incrementAndGet() < 3) {
                events.fire(copied ? new Placed(event.id(), event.notes()) : event);
            }
        });
        sales.sell(() -> events.fire(new Placed("1")));

        assertThatThrownBy(outbox::relay)
                .hasStackTraceContaining("Observers.consume has fired the event placed that it is handling")
                .hasStackTraceContaining("not @Outboxed")
                .hasStackTraceContaining("a page number");

        assertThat(calls).hasValue(1);
        assertThat(outbox.committed(Placed.class)).hasSize(1);
        assertThat(outbox.pending()).hasSize(1);
    }

    @Test
    void aDifferentEventOfTheSameClassIsNoMistake(TestOutbox outbox) {
        observers.on("consumer", event -> {
            if (event.notes().isEmpty()) {
                events.fire(new Placed(event.id(), List.of("again")));
            }
        });

        sales.sell(() -> events.fire(new Placed("1")));
        outbox.relay();

        assertThat(outbox.committed(Placed.class)).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"imports, shipped", "parcels, dispatched"})
    void itMayBeForwardedToAnotherChannelOrAsAnotherType(String channel, String type, TestOutbox outbox) {
        outbox.inTransaction(() -> messages.append(OutboxMessage.about("parcel", "1")
                .type(type)
                .channel(channel)
                .json("{\"id\":\"1\"}")
                .build()));

        outbox.relay();

        assertThat(outbox.committed()).hasSize(2);
        assertThat(outbox.pending()).isEmpty();
    }

    @Test
    void itMayComeBackLater(TestOutbox outbox) {
        Forwarding.Reminder reminder = new Forwarding.Reminder();
        reminder.id = "later";
        sales.sell(() -> events.fire(reminder));

        outbox.relay();

        assertThat(outbox.committed(Forwarding.Reminder.class)).hasSize(2);
    }

    @Test
    void aTimeThatHasPassedIsNoDelay(TestOutbox outbox) {
        sales.sell(() -> events.fire(new Forwarding.Reminder()));

        assertThatThrownBy(outbox::relay).hasStackTraceContaining("that it is handling");

        assertThat(outbox.committed(Forwarding.Reminder.class)).hasSize(1);
    }
}
