package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.Idempotent;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.relay.consumer.TypedConsumer;
import org.eeoutbox.relay.delivery.park.ConsumerParking;
import org.eeoutbox.relay.delivery.park.EmptyQueues;
import org.eeoutbox.relay.delivery.park.FormerQueue;
import org.eeoutbox.relay.delivery.park.ParkedCopy;
import org.eeoutbox.relay.delivery.park.ParkedOrder;
import org.eeoutbox.relay.delivery.route.Route;
import org.eeoutbox.relay.delivery.route.Routes;
import org.eeoutbox.relay.delivery.route.StoreHandle;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.testing.junit.BrokerInput;
import org.eeoutbox.testing.junit.OutboxTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The copies under a consumer's former name, on a node that has neither a relay nor a heartbeat. */
@OutboxTest(beans = FormerQueueTest.App.class, config = "outbox.consumer.on-failure=park")
@Tag("smoke")
public class FormerQueueTest {

    private static final String FORMER = "payments@Billing";
    private static final String PRESENT = "payments@billing";

    public static class App {
        @ConsumedEvent(type = "paid")
        public record Paid(String name) {}

        public abstract static class Books {
            @Idempotent("billing")
            public abstract void on(Paid event);
        }

        @ApplicationScoped
        public static class Billing extends Books {
            @Override
            @Incoming("payments")
            public void on(Paid event) {
                Effects.add(event.name());
            }
        }
    }

    @Inject
    @Any
    Instance<Object> beans;

    /** Another producer's sequences may be negative, and nothing has overtaken those either. */
    @Test
    void aLaterEventWaitsUnderThePresentNameIfNoDeploymentHasTheFormerOne() {
        Effects.create();
        beans.select(OutboxStore.class).get().open(Set.of(FORMER, PRESENT));
        park("a", 1);
        park("b", -2);

        BrokerInput broker = new BrokerInput(beans);
        broker.fromBroker("payments", Records.paid("a", 2));
        broker.fromBroker("payments", Records.paid("b", -1));
        broker.fromBroker("payments", Records.paid("c", 1));
        broker.report();

        assertThat(Effects.all()).containsExactly("c1");
        assertThat(Effects.strings("SELECT channel FROM outbox_event ORDER BY position"))
                .containsExactly(FORMER, FORMER, PRESENT, PRESENT);
    }

    /** A batch and a local claim skip the search for an aggregate that is clear. */
    @Test
    void anAggregateWithCopiesUnderTheFormerNameOnlyIsNotClear() {
        beans.select(OutboxStore.class).get().open(Set.of(FORMER, PRESENT));
        park("a", 1);
        ParkedOrder order = new ConsumerParking(billing(), (store, shard) -> {}, () -> 0).order();
        Routes routes = new Routes(
                beans.select(ChannelExtension.class).get().registry(beans),
                beans.select(Parking.class)::get,
                true,
                () -> 0);

        assertThat(List.of("a", "b"))
                .filteredOn(aggregate -> {
                    Route route = routes.admit(routes.identify(Records.paid(aggregate, 2)), null);
                    return order.isClear(
                            route, new EmptyQueues(() -> Set.of(route.home().aggregate())));
                })
                .containsExactly("b");
    }

    @Test
    void whoHasTheNameIsAskedEveryFiveSecondsAndAnOutageChangesNothing() {
        AtomicLong clock = new AtomicLong(Duration.ofDays(1).toNanos());
        FormerQueue queue = new ConsumerParking(billing(), (store, shard) -> {}, clock::get)
                .former()
                .get(0);
        StoreHandle tables = new StoreHandle("default", beans.select(Parking.class)::get, () -> true, () -> true);
        assertThat(queue.isInUse()).as("before it has asked").isTrue();
        queue.refresh(tables);
        assertThat(queue.isInUse()).isFalse();

        Effects.update("INSERT INTO outbox_consumer (channel, consumer, idempotent, seen_at)"
                + " VALUES ('payments', 'Billing', FALSE, CURRENT_TIMESTAMP)");
        clock.addAndGet(Duration.ofSeconds(5).toNanos() - 1);
        queue.refresh(tables);
        assertThat(queue.isInUse()).isFalse();
        clock.incrementAndGet();
        queue.refresh(tables);
        assertThat(queue.isInUse()).isTrue();

        clock.addAndGet(Duration.ofSeconds(5).toNanos());
        Effects.update("ALTER TABLE outbox_consumer RENAME TO unavailable");
        queue.refresh(tables);
        Effects.update("ALTER TABLE unavailable RENAME TO outbox_consumer");
        assertThat(queue.isInUse()).isTrue();
    }

    private TypedConsumer billing() {
        List<TypedConsumer> consumers = beans.select(ChannelExtension.class)
                .get()
                .registry(beans)
                .channel("payments")
                .consumers();
        return consumers.get(0);
    }

    private void park(String aggregate, long sequence) {
        Map.Entry<String, String> method = Map.entry(ParkedCopy.METHOD, App.Billing.class.getName() + ".on");
        beans.select(Parking.class)
                .get()
                .park(UUID.randomUUID(), ParkedCopy.of(FORMER, Records.paid(aggregate, sequence), method), false, null);
    }
}
