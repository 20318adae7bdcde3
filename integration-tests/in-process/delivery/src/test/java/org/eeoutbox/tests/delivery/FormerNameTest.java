package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.eeoutbox.tests.delivery.Nodes.eventually;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Inbox;
import org.eeoutbox.Outboxed;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.relay.delivery.park.ParkedCopy;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Up to release 5, an override that repeats only {@code @Incoming} has parked its events under the name of its class. */
@NullMarked
@OutboxTest(
        beans = FormerNameTest.App.class,
        config = {
            "outbox.consumer.on-failure=park",
            "outbox.attempts.min-delay=1ms",
            "outbox.consumer.payments@Billing.attempts.max=3",
            "outbox.consumer.payments@Billing.attempts.min-delay=7ms",
            "outbox.consumer.payments@billing.attempts.min-delay=2ms",
            "outbox.consumer.payments@Billing.permanent-failures=java.lang.IllegalStateException",
            "outbox.consumer.payments@billing.permanent-failures=java.lang.ArithmeticException",
            "outbox.channel.payments@Billing.max-rate=9000",
            "outbox.inbox.Mailer.order=reject"
        })
@Tag("smoke")
public class FormerNameTest {

    private static final Set<String> POISON = ConcurrentHashMap.newKeySet();

    public static class App {
        @ConsumedEvent(type = "paid")
        public record Paid(String name) {}

        @ConsumedEvent(type = "refunded")
        public record Refunded(String name) {}

        @Outboxed(aggregate = "order", type = "placed", channel = "orders")
        public record Placed(@AggregateId String order, String name) {}

        public abstract static class Books<T> {
            @Idempotent("billing")
            public abstract void on(T event);
        }

        @ApplicationScoped
        public static class Billing extends Books<Paid> {
            @Override
            @Incoming("payments")
            public void on(Paid event) {
                if (POISON.contains(event.name())) {
                    throw new IllegalStateException("poison");
                }
                Effects.add(event.name());
            }
        }

        @ApplicationScoped
        public static class Refunds extends Books<Refunded> {
            @Override
            @Incoming("payments")
            public void on(Refunded event) {
                Effects.add("refund " + event.name());
            }
        }

        public abstract static class Mails {
            @Incoming("orders")
            public void on(Placed event) {
                Effects.add(event.name());
            }
        }

        @Idempotent("mails")
        @ApplicationScoped
        public static class Mailer extends Mails {}
    }

    @Inject
    @Any
    Instance<Object> beans;

    @Inject
    TestOutbox outbox;

    @Inject
    Event<App.Placed> placed;

    @SuppressWarnings("NullAway.Init") // Set before each test.
    private Nodes nodes;

    @BeforeEach
    void prepare() {
        Effects.create();
        POISON.clear();
        nodes = new Nodes(beans);
        beans.select(OutboxStore.class).get().open(Set.of("payments@Billing", "payments@Refunds", "orders@Mailer"));
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private void park(String channel, Envelope event, Map.Entry<String, String> purpose) {
        beans.select(Parking.class).get().park(UUID.randomUUID(), ParkedCopy.of(channel, event, purpose), false, null);
    }

    private void park(String consumer, long... sequences) {
        for (long sequence : sequences) {
            park("payments@" + consumer, Records.paid("a", sequence), forMethodOf(App.Billing.class));
        }
    }

    private static Map.Entry<String, String> forMethodOf(Class<?> bean) {
        return Map.entry(ParkedCopy.METHOD, bean.getName() + ".on");
    }

    private void receive(Nodes.Node node, Envelope... events) {
        List<String> acked = node.receive("payments", List.of(events));
        eventually().until(() -> acked.size() == events.length);
    }

    private void onRelease6(long sequence, Inbox.Work<RuntimeException> work) {
        Envelope event = Records.paid("a", sequence);
        ReceivedEvent received = ReceivedEvent.ofCloudEvent(
                        name -> event.metadata().attribute(name).orElse(null))
                .orElseThrow();
        beans.select(Inbox.class).get().process(received, "billing", work);
    }

    private static void runsElsewhere(String consumer) {
        Effects.update(
                "INSERT INTO outbox_consumer (channel, consumer, idempotent, seen_at)"
                        + " VALUES ('payments', ?, FALSE, CURRENT_TIMESTAMP)",
                consumer);
    }

    private static List<String> unpublished() {
        return Effects.strings("SELECT channel FROM outbox_event UNION ALL SELECT channel FROM outbox_waiting");
    }

    private static List<String> quarantined(String column) {
        return Effects.strings("SELECT " + column + " FROM outbox_quarantine ORDER BY position");
    }

    /** A copy that finds earlier ones under another name would wait for two seconds each time. */
    private static void awaitEffects(String... effects) {
        eventually().until(() -> {
            Nodes.makeRetriesDue();
            return Effects.all().size() >= effects.length && unpublished().isEmpty();
        });
        assertThat(Effects.all()).containsExactly(effects);
    }

    @Test
    void itsParkedEventsComeBeforeLaterOnes() {
        park("Billing", 1, 2);
        receive(nodes.startWithoutRelay(), Records.paid("a", 3), Records.paid("b", 1));
        assertThat(Effects.all()).containsExactly("b1");
        assertThat(unpublished()).containsExactlyInAnyOrder("payments@Billing", "payments@Billing", "payments@billing");

        nodes.start();
        awaitEffects("b1", "a1", "a2", "a3");
        assertThat(Effects.strings("SELECT consumer FROM outbox_consumer")).containsOnly("billing", "mails");
    }

    @Test
    void aLocalChannelsParkedEventsComeFirstToo() {
        Envelope first = Records.of("placed", "a", 1);
        park("orders@Mailer", first, forMethodOf(App.Mailer.class));
        outbox.inTransaction(() -> {
            placed.fire(new App.Placed("a", "a2"));
            placed.fire(new App.Placed("a", "a3"));
        });

        nodes.start();
        awaitEffects("a1", "a2", "a3");
    }

    @Test
    void theCopiesOfBothNamesKeepTheirOrder() {
        park("billing", 2, 4);
        park("Billing", 1, 3);

        nodes.start();
        awaitEffects("a1", "a2", "a3", "a4");
    }

    @Test
    void aRunningDeploymentWithTheNameKeepsItsEventsAndTheirSuccessors() {
        runsElsewhere("Billing");
        park("Billing", 1);
        Nodes.Node node = nodes.start();
        receive(node, Records.paid("a", 2), Records.paid("b", 1));
        int polls = node.polls.get();
        eventually().until(() -> node.polls.get() > polls + 3);
        assertThat(Effects.all()).containsExactly("b1");
        assertThat(unpublished()).containsExactly("payments@Billing", "payments@Billing");

        Effects.update("UPDATE outbox_consumer SET seen_at = DATEADD(HOUR, -1, NOW()) WHERE consumer = 'Billing'");
        nodes.advance(Duration.ofSeconds(5)); // So often a node asks who has the name.
        awaitEffects("b1", "a1", "a2");
    }

    @Test
    void anotherApplicationsConsumerWithTheNameDelaysNothing() {
        runsElsewhere("Billing");
        park("payments@Billing", Records.paid("a", 1), Map.entry(ParkedCopy.METHOD, "other.Billing.on"));
        receive(nodes.start(), Records.paid("a", 1), Records.paid("a", 2));

        assertThat(Effects.all()).containsExactly("a1", "a2");
        assertThat(unpublished()).containsExactly("payments@Billing");
    }

    @Test
    void overtakenEventsAreQuarantinedWithoutBlockingTheirAggregate() {
        park("Billing", 1, 2, 3);
        onRelease6(1, () -> {});
        onRelease6(4, () -> {});
        receive(nodes.start(), Records.paid("a", 5));
        awaitEffects("a5");
        assertThat(quarantined("error"))
                .hasSize(2)
                .allMatch(error -> error.contains("former name 'Billing'") && error.contains("later events"));

        outbox.operations().republish(UUID.fromString(quarantined("id").get(0)), Intent.because("still valid"));
        awaitEffects("a5", "a2");
    }

    @Test
    void aLaterEventThatHasOnlyFailedHasOvertakenNothing() {
        park("Billing", 1, 2);
        assertThatThrownBy(() -> onRelease6(3, () -> {
                    throw new IllegalStateException("poison");
                }))
                .hasMessage("poison");
        park("billing", 3);

        nodes.start();
        awaitEffects("a1", "a2", "a3");
    }

    @Test
    void aCopyThatOnlyKeptTheOrderDoesNotReachTheOtherBean() {
        park("Billing", 1);
        park("payments@Billing", Records.of("refunded", "a", 2), Map.entry(ParkedCopy.TAKEN_BY, "Refunds"));
        park("Billing", 3);
        park("payments@Refunds", Records.of("refunded", "a", 4), forMethodOf(App.Refunds.class));

        nodes.start();
        awaitEffects("a1", "a3", "refund a4");
    }

    @Test
    void settingsUnderTheFormerNameApplyWhereThePresentOneHasNone() {
        POISON.add("a1");
        park("billing", 1);
        nodes.start();
        eventually().untilAsserted(() -> assertThat(quarantined("attempts")).containsExactly("3"));

        ChannelExtension plan = beans.select(ChannelExtension.class).get();
        assertThat(plan.registry(beans).channel("payments").consumers())
                .singleElement()
                .satisfies(billing ->
                        assertThat(billing.policy().attempts().minDelay()).hasMillis(2));
        assertThat(plan.settings()
                        .orElseThrow()
                        .relay()
                        .policies()
                        .get("payments@billing")
                        .maxRate())
                .isEqualTo(9000);
        assertThat(plan.registry(beans).channel("orders").consumers().get(0).rejectsGaps())
                .isTrue();
    }
}
