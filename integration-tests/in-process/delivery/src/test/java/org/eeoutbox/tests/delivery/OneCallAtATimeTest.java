package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceContext;
import java.util.stream.IntStream;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** By default, a node calls a consumer with one event at a time. Only a slow call would get another beside it. */
@OutboxTest(beans = OneCallAtATimeTest.App.class, config = "outbox.consumer.slow-after=50s")
@Tag("smoke")
@Tag("guard")
public class OneCallAtATimeTest {

    private static final int ORDERS = 200;

    public static class App {

        @Outboxed(aggregate = "order", type = "placed", channel = "orders")
        public record Placed(@AggregateId String order) {}

        @Entity(name = "Turnover")
        public static class Turnover {
            @Id
            String id;

            int orders;
        }

        @ApplicationScoped
        public static class Statistics {
            @PersistenceContext
            EntityManager em;

            @Incoming("orders")
            @Idempotent("statistics")
            public void on(Placed event) {
                Turnover turnover = em.find(Turnover.class, "today");
                Effects.add(event.order());
                turnover.orders++;
            }
        }
    }

    @Inject
    @Any
    Instance<Object> beans;

    @Inject
    Event<App.Placed> placed;

    @Test
    void ordersThatEachAddToOneEntityAreAllCounted(TestOutbox outbox) {
        Effects.create();
        Effects.update("INSERT INTO Turnover (id, orders) VALUES ('today', 0)");
        outbox.inTransaction(() -> IntStream.range(0, ORDERS).forEach(i -> placed.fire(new App.Placed("o" + i))));

        try (Nodes nodes = new Nodes(beans)) {
            nodes.start();
            eventually().until(() -> Effects.all().size() >= ORDERS);
        }

        assertThat(Effects.strings("SELECT orders FROM Turnover")).containsExactly(Integer.toString(ORDERS));
    }
}
