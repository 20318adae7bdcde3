package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.eclipse.microprofile.reactive.messaging.Acknowledgment;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.AggregateId;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.Idempotent;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.relay.consumer.ConsumerRegistry;
import org.eeoutbox.relay.delivery.manual.ManualDelivery;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which consumers an event takes effect in. */
@OutboxTest(beans = DispatchTest.App.class, config = "outbox.inbox.ledger.order=reject")
public class DispatchTest {

    public static class App {
        @Outboxed(aggregate = "card", type = "card.event", channel = "cards")
        public static class CardEvent {
            @AggregateId
            public String id = "1";
        }

        public static class Barred extends CardEvent {}

        public static class BarredForFraud extends Barred {}

        public static class Issued extends CardEvent {}

        /** No deserializer can create its reason. */
        public static class BarredWithReason extends Barred {
            public Reason reason = new Theft();
        }

        public interface Reason {}

        public static class Theft implements Reason {
            public String place = "station";
        }

        public interface Urgent {}

        @Outboxed(aggregate = "card", type = "card.lost", channel = "cards")
        public record Lost(@AggregateId String id) implements Urgent {}

        public static class Stolen extends CardEvent implements Urgent {}

        @Outboxed(aggregate = "job", type = "job", channel = "jobs")
        public record Job(@AggregateId String id) {}

        @ConsumedEvent(type = "paid")
        public record Paid(int number) {}

        @ConsumedEvent(type = "noted")
        public record Noted(int number) {}

        @ApplicationScoped
        public static class Consumers {
            @Incoming("cards")
            @Idempotent("cards")
            public void barred(Barred event) {
                Effects.add(event.getClass().getSimpleName());
            }

            @Incoming("cards")
            public void urgent(Urgent event) {
                Effects.add("urgent " + event.getClass().getSimpleName());
            }

            @Incoming("jobs")
            @Acknowledgment(Acknowledgment.Strategy.MANUAL)
            public void later(Message<Job> job) {
                Thread caller = Thread.currentThread();
                new Thread(() -> {
                            await().until(() -> caller.getState() == Thread.State.TIMED_WAITING || !caller.isAlive());
                            job.nack(new IOException("The work has failed."));
                        })
                        .start();
            }

            @Incoming("payments")
            @Idempotent("ledger")
            public void paid(Paid event) {
                Effects.add("paid " + event.number());
            }

            @Incoming("payments")
            @Idempotent("mailer")
            public void noted(Noted event) {
                throw new IllegalStateException("The mail server is down.");
            }
        }
    }

    @Inject
    TestOutbox outbox;

    @Inject
    Event<App.CardEvent> cards;

    @Inject
    Event<App.Job> jobs;

    @Inject
    @Any
    Instance<Object> beans;

    @BeforeEach
    void createTable() {
        Effects.create();
    }

    @Test
    void aConsumerOfAClassGetsItsSubclasses() {
        outbox.inTransaction(() -> {
            cards.fire(new App.Barred());
            cards.fire(new App.Issued());
            cards.fire(new App.BarredForFraud());
            cards.fire(new App.Barred() {});
            cards.fire(new BarredElsewhere());
        });
        outbox.relay();

        assertThat(Effects.all()).containsExactly("Barred", "BarredForFraud", "Barred", "BarredForFraud");
    }

    @Test
    void aSubclassThatCannotBeReadArrivesAsTheConsumersClass() {
        outbox.inTransaction(() -> cards.fire(new App.BarredWithReason()));
        outbox.relay();

        assertThat(Effects.all()).containsExactly("Barred");
    }

    @Test
    void aConsumerOfAnInterfaceGetsUnmarkedImplementationsToo() {
        outbox.inTransaction(() -> cards.fire(new App.Stolen()));
        outbox.relay();

        assertThat(Effects.all()).containsExactly("urgent Stolen");
    }

    @Test
    void aManualAckIsAwaited() {
        outbox.inTransaction(() -> jobs.fire(new App.Job("1")));

        assertThatThrownBy(outbox::relay).hasRootCauseMessage("The work has failed.");
        assertThat(outbox.pending()).hasSize(1);
    }

    /** Each event is dispatched once and then dropped, as with on-failure=skip. */
    @Test
    void oneConsumersFailureMakesNoGapForAnother() {
        ConsumerRegistry registry = beans.select(ChannelExtension.class).get().registry(beans);
        ManualDelivery delivery = new ManualDelivery(registry, () -> null, false);
        long sequence = 0;
        for (String type : List.of("paid", "noted", "paid", "paid")) {
            sequence++;
            OutboxMessage message = OutboxMessage.about("order", "1")
                    .channel("payments")
                    .type(type)
                    .json("{\"number\":" + sequence + "}")
                    .build();
            OutboxEvent event = new OutboxEvent(
                    UUID.randomUUID(),
                    message,
                    OptionalLong.of(sequence),
                    OptionalLong.of(sequence - 1),
                    Instant.EPOCH,
                    0,
                    sequence);
            Optional<Throwable> failure = delivery.received("payments", Envelope.of(event, "/shop"));
            assertThat(failure.isPresent()).isEqualTo(type.equals("noted"));
        }

        assertThat(Effects.all()).containsExactly("paid 1", "paid 3", "paid 4");
    }
}
