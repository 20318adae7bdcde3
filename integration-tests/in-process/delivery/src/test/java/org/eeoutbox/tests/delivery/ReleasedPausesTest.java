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
import java.time.Instant;
import java.util.List;
import javax.naming.NamingException;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.AvailableAt;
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
 * Today's node obeys the pauses that fa31292d stored, and retries the events on which its consumers failed; see
 * compatibility/data. The pause on "accounts" holds back its channel, which does not park. An effect reads "consumer aggregate
 * number".
 */
@NullMarked
@OutboxTest(
        beans = ReleasedPausesTest.App.class,
        config = {"outbox.shards=8", "outbox.consumer.accounts.on-failure=retry"})
@Tag("smoke")
@Tag("guard")
public class ReleasedPausesTest {

    private static final Intent WHY = Intent.because("upgrade");

    public static class App {
        @Outboxed(aggregate = "order", type = "placed", channel = "orders")
        public record Placed(@AggregateId String id, int number) {}

        @Outboxed(aggregate = "order", type = "shipped", channel = "shipments")
        public record Shipped(@AggregateId String id, int number) {}

        @Outboxed(aggregate = "order", type = "overdue", channel = "shipments", ordered = false)
        public record Overdue(
                @AggregateId String id,
                int number,
                @AvailableAt Instant at) {}

        @Outboxed(aggregate = "order", type = "invoiced", channel = "accounts")
        public record Invoiced(@AggregateId String id, int number) {}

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
            @Idempotent("tracking")
            public void track(Overdue event) {
                Effects.add("tracking " + event.id() + " " + event.number());
            }

            @Incoming("shipments")
            @Idempotent("mail")
            public void mail(Shipped event) {
                Effects.add("mail " + event.id() + " " + event.number());
            }

            @Incoming("accounts")
            @Idempotent("archive")
            public void archive(Invoiced event) {
                Effects.add("archive " + event.id() + " " + event.number());
            }

            @Incoming("accounts")
            @Idempotent("ledger")
            public void book(Invoiced event) {
                Effects.add("ledger " + event.id() + " " + event.number());
            }
        }

        /** Fills the database before the outbox first opens it. */
        @ApplicationScoped
        public static class Restore {
            void restore(@Observes @Priority(0) @Initialized(ApplicationScoped.class) Object start)
                    throws IOException, NamingException, SQLException {
                ReleasedTables.restore(7, "fa31292d/h2-pauses.sql");
            }
        }
    }

    @Inject
    @Any
    Instance<Object> beans;

    @Inject
    Event<App.Shipped> shipments;

    @Test
    void pausedAndFailedConsumersGetWhatTheyHaveMissedOnceAndInOrder(TestOutbox outbox) {
        Effects.create();
        // The retries are due an hour after the recording, which may not have passed.
        Effects.update("UPDATE outbox_waiting SET available_at = occurred_at WHERE reason = 'retry'");
        outbox.inTransaction(() -> shipments.fire(new App.Shipped("parked", 4)));
        EventCriteria quarantined = EventCriteria.in(EventState.QUARANTINED);
        try (Nodes nodes = new Nodes(beans)) {
            nodes.start();
            outbox.operations().republish(quarantined.consumer("billing"), WHY, step -> {});
            eventually().until(() -> isDrained("shipments") && effects("").size() >= 10);

            assertThat(effects("mail")).containsExactly("parked 4");
            assertThat(Effects.all()).noneMatch(effect -> effect.matches("(tracking|archive|ledger) .*"));
            assertThat(Effects.all()).noneMatch(effect -> effect.contains("shipping-quarantined"));

            outbox.operations().republish(quarantined.consumer("shipping"), WHY, step -> {});
            outbox.operations().resumeConsumer("shipments", "tracking", WHY);
            outbox.operations().resumeConsumer("accounts", "archive", WHY);
            eventually().until(() -> isDrained("%"));
        }

        assertThat(effects("mail")).containsExactly("parked 4");
        assertThat(effects("tracking parked")).containsExactly("1", "2", "3", "4");
        assertThat(effects("tracking due")).containsExactlyInAnyOrder("1", "2", "3");
        assertThat(effects("archive held")).containsExactly("1", "2", "3");
        assertThat(effects("ledger held")).containsExactly("1", "2", "3");
        for (String state : List.of("-retry", "-quarantined")) {
            assertThat(effects("billing billing" + state)).containsExactly("1", "2");
            assertThat(effects("shipping shipping" + state)).containsExactly("1", "2");
            // The consumer that did not fail had processed the first event before the upgrade.
            assertThat(effects("billing shipping" + state)).containsExactly("2");
            assertThat(effects("shipping billing" + state)).containsExactly("2");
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

    private static boolean isDrained(String channels) {
        String where = " WHERE channel LIKE '" + channels + "'";
        return Effects.strings("SELECT id FROM outbox_event" + where + " UNION SELECT id FROM outbox_waiting" + where)
                .isEmpty();
    }
}
