package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;
import jakarta.json.bind.annotation.JsonbTransient;
import jakarta.transaction.Transactional;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.Outboxed;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Deployment;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A forgotten annotation, the id 0 and a hidden field that is published are refused. */
@NullMarked
@Tag("smoke")
@SuppressWarnings("NullAway.Init")
class EventMistakesTest {

    @Outboxed(aggregate = "order", type = "placed", channel = "orders")
    public record Placed(@AggregateId Long id, List<Object> parts) {}

    @Outboxed(aggregate = "till", type = "opened", channel = "orders")
    public record Opened(@AggregateId(allowZero = true) int till) {}

    public record Closed(int till) {}

    public record Refunded(long id) {}

    public static class Customer {
        @JsonbTransient
        boolean isBlocked;

        public boolean isBlocked() {
            return isBlocked;
        }
    }

    @Outboxed(aggregate = "customer", type = "joined", channel = "orders")
    public record Joined(@AggregateId String id, Customer customer) {}

    @ApplicationScoped
    static class Orders {
        @Inject
        Event<Object> events;

        @Transactional
        void fire(Object event) {
            events.fire(event);
        }

        @Incoming("orders")
        public void on(Opened event) {}
    }

    @ApplicationScoped
    static class Refunds {
        @Inject
        Event<Refunded> refunded;
    }

    @ApplicationScoped
    static class Payouts {
        @Incoming("orders")
        public void on(Refunded event) {}
    }

    @ApplicationScoped
    static class Views {
        @Incoming("payments")
        public void ofAnotherService(Refunded event) {}

        @Incoming("orders")
        public void ofOneType(@ConsumedEvent(type = "placed") Refunded event) {}
    }

    @ApplicationScoped
    static class Forwarder {
        @Inject
        Event<Refunded> inMemory;

        @Incoming("orders")
        public void on(Refunded view) {
            inMemory.fire(view);
        }

        void show(@Observes(during = TransactionPhase.AFTER_SUCCESS) Refunded view) {}
    }

    private final Container container = new Container();
    private final KitLog log = new KitLog();
    private final Map<String, String> settings = new HashMap<>();

    @AfterEach
    void stop() {
        log.close();
        container.close();
    }

    @Test
    void aFiredAndConsumedClassNeedsItsAnnotation() {
        assertThatThrownBy(() -> start(Refunds.class, Payouts.class))
                .hasStackTraceContaining("Refunded is fired and consumed, but is not @Outboxed");
    }

    @Test
    void throughAnEventOfObjectThatShowsWhenItIsFired() throws Exception {
        Orders orders = start(Payouts.class);

        assertThatThrownBy(() -> orders.fire(new Refunded(1))).hasMessageContaining("is not @Outboxed");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void viewsKeepWorking(boolean forwarded) throws Exception {
        Orders orders = forwarded ? start(Forwarder.class) : start(Refunds.class, Views.class);

        assertThatCode(() -> orders.fire(new Refunded(1))).doesNotThrowAnyException();
    }

    @Test
    void theIdZeroIsRefused() throws Exception {
        Orders orders = start();

        assertThatThrownBy(() -> orders.fire(new Placed(0L, List.of())))
                .isInstanceOf(OutboxMessageException.class)
                .hasMessageContainingAll("em.flush()", "@AggregateId(allowZero = true)");
    }

    @Test
    void aHiddenFieldThatIsPublishedFailsTheDeployment() {
        assertThatThrownBy(() -> start(Joined.class)).hasStackTraceContaining("Customer.isBlocked although");
    }

    @Test
    void inAnUndeclaredPartItFailsEachEvent() throws Exception {
        Orders orders = start();
        orders.fire(new Placed(1L, List.of()));

        for (long id : List.of(2L, 3L)) {
            assertThatThrownBy(() -> orders.fire(new Placed(id, List.of(new Customer()))))
                    .hasMessageContaining("Customer.isBlocked although");
        }
    }

    @Test
    void eachCanBeDeclaredAsMeant() throws Exception {
        settings.put("outbox.never-fired", Refunded.class.getName());
        settings.put("outbox.payload.accepted-classes", Customer.class.getName());
        Map.of(
                        "aggregate",
                        "till",
                        "aggregate-id",
                        "till",
                        "type",
                        "closed",
                        "channel",
                        "orders",
                        "allow-zero-id",
                        "true")
                .forEach((key, value) -> settings.put("outbox.event.\"" + Closed.class.getName() + "\"." + key, value));
        Orders orders = start(Refunds.class, Payouts.class, Joined.class);

        List.of(new Refunded(1), new Opened(0), new Closed(0), new Joined("1", new Customer()))
                .forEach(orders::fire);

        // The build's own system properties, such as outbox.tests.jdk, are rightly reported as unknown keys.
        assertThat(log.lines("OUTBOX-110")).allMatch(line -> line.contains("'outbox.tests."));
    }

    private Orders start(Class<?>... more) throws Exception {
        List<Class<?>> classes = new ArrayList<>(List.of(Placed.class, Opened.class, Orders.class));
        classes.addAll(List.of(more));
        container.start(Deployment.of(EventMistakesTest.class).change(classes, List.of()), settings);
        return container.beans().select(Orders.class).get();
    }
}
