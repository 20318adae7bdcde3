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
import javax.naming.NamingException;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.testing.junit.OutboxTest;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Today's node delivers the copies that release 13 parked without a call; see compatibility/README.md. An order's id says what
 * became of its first event. The second is an untried payment, and the third an untried change. An effect reads "order number".
 */
@Tag("smoke")
@Tag("guard")
public class ReleasedUntriedTest {

    private static final String UNFINISHED =
            "SELECT aggregateid FROM outbox_event UNION SELECT aggregateid FROM outbox_waiting";

    public static class App {
        @Outboxed(aggregate = "order", type = "changed", channel = "orders")
        public record Changed(@AggregateId String id, int number) {}

        @Outboxed(aggregate = "order", type = "paid", channel = "orders")
        public record Paid(@AggregateId String id, int number) {}

        @ApplicationScoped
        public static class Ledger {
            @Incoming("orders")
            @Idempotent("ledger")
            public void on(Changed event) {
                Effects.add(event.id() + " " + event.number());
            }
        }

        /** An application that fires a type does not leave it to another one. */
        @ApplicationScoped
        public static class Checkout {
            @Inject
            void prepare(Event<Paid> unused) {}
        }

        /** Fills the database before the outbox first opens it. */
        @ApplicationScoped
        public static class Restore {
            void restore(@Observes @Priority(0) @Initialized(ApplicationScoped.class) Object start)
                    throws IOException, NamingException, SQLException {
                ReleasedTables.restore(10, "cf358d619/h2-untried.sql");
            }
        }
    }

    public static class Payments {
        @ApplicationScoped
        public static class LedgerOfPayments {
            @Incoming("orders")
            @Idempotent("ledger")
            public void on(App.Paid event) {
                Effects.add(event.id() + " " + event.number());
            }
        }
    }

    @Nested
    @OutboxTest(
            beans = {App.class, Payments.class},
            config = {"outbox.shards=8", "outbox.source=shop"})
    class WithBothMethods {
        @Inject
        @Any
        Instance<Object> beans;

        @Test
        void theCopiesFollowTheirFailedPredecessors() {
            Effects.create();
            try (Nodes nodes = new Nodes(beans)) {
                nodes.start();
                eventually()
                        .untilAsserted(
                                () -> assertThat(Effects.strings(UNFINISHED)).containsExactly("quarantined"));
            }

            assertThat(numbersOf("failed-change")).containsExactly("1", "2", "3");
            assertThat(numbersOf("failed-payment")).containsExactly("1", "2", "3");
            assertThat(numbersOf("quarantined")).isEmpty();
        }
    }

    @Nested
    @OutboxTest(
            beans = App.class,
            config = {"outbox.shards=8", "outbox.source=shop"})
    class WithoutTheMethodForPayments {
        @Inject
        @Any
        Instance<Object> beans;

        @Test
        void anUntriedPaymentIsSkippedAndAFailedOneWaits() {
            Effects.create();
            try (Nodes nodes = new Nodes(beans)) {
                nodes.start();
                eventually().untilAsserted(() -> {
                    assertThat(numbersOf("failed-change")).containsExactly("1", "3");
                    assertThat(Effects.strings(
                                    "SELECT aggregateid FROM outbox_waiting WHERE error LIKE '%no method for%'"))
                            .containsExactly("failed-payment");
                });
            }

            assertThat(numbersOf("failed-payment")).isEmpty();
            assertThat(Effects.strings(UNFINISHED)).containsExactlyInAnyOrder("failed-payment", "quarantined");
        }
    }

    private static List<String> numbersOf(String order) {
        return Effects.all().stream()
                .filter(effect -> effect.startsWith(order + " "))
                .map(effect -> effect.substring(order.length() + 1))
                .toList();
    }
}
