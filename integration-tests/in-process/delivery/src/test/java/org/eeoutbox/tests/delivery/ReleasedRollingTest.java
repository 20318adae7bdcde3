package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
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
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Today's node delivers the copies that a node of release 11 parked for consumers that it lacked; see compatibility/data. An
 * effect reads "consumer number".
 */
@OutboxTest(
        beans = ReleasedRollingTest.App.class,
        config = {
            "outbox.shards=8",
            "outbox.source=shop",
            "outbox.inbox.refunds.order=reject",
            "mp.messaging.incoming.returns.connector=smallrye-kafka",
            "mp.messaging.incoming.returns.group.id=shop"
        })
@Tag("smoke")
@Tag("guard")
public class ReleasedRollingTest {

    public static class App {
        @Outboxed(aggregate = "order", type = "changed", channel = "orders")
        public record Changed(@AggregateId String id, int number) {}

        @Outboxed(aggregate = "order", type = "paid é/漢", channel = "orders")
        public record Paid(@AggregateId String id, int number) {}

        @ApplicationScoped
        public static class Ledger {
            @Incoming("orders")
            @Idempotent("ledger")
            public void on(Changed event) {
                Effects.add("ledger " + event.number());
            }
        }

        @ApplicationScoped
        public static class LedgerOfPayments {
            @Incoming("orders")
            @Idempotent("ledger")
            public void on(Paid event) {
                Effects.add("ledger " + event.number());
            }
        }

        @ApplicationScoped
        public static class Mailer {
            @Incoming("orders")
            @Idempotent("mailer")
            public void on(Changed event) {
                Effects.add("mailer " + event.number());
            }
        }

        @ApplicationScoped
        public static class Printer {
            @Incoming("orders")
            public void on(Changed event) {
                Effects.add("printer " + event.number());
            }
        }

        @ConsumedEvent(type = "arrived")
        public record Arrived(int number) {}

        @ApplicationScoped
        public static class Refunds {
            @Incoming("returns")
            @Idempotent("refunds")
            public void on(Arrived event) {
                Effects.add("refunds " + event.number());
            }
        }

        /** Fills the database before the outbox first opens it. */
        @ApplicationScoped
        public static class Restore {
            void restore(@Observes @Priority(0) @Initialized(ApplicationScoped.class) Object start)
                    throws IOException, NamingException, SQLException {
                ReleasedTables.restore(10, "528b2640/h2-rolling.sql");
            }
        }
    }

    @Inject
    @Any
    Instance<Object> beans;

    @Test
    void everyCopyTakesEffectOnceAndInOrder(TestOutbox outbox) {
        Effects.create();
        try (Nodes nodes = new Nodes(beans)) {
            nodes.start();
            eventually()
                    .until(() -> Effects.strings("SELECT id FROM outbox_event UNION SELECT id FROM outbox_waiting")
                            .isEmpty());
        }

        assertThat(effectsOf("ledger")).containsExactly("ledger 2", "ledger 3");
        assertThat(effectsOf("mailer")).containsExactly("mailer 1", "mailer 3");
        assertThat(effectsOf("printer")).containsExactly("printer 1", "printer 3");
        assertThat(effectsOf("refunds")).containsExactly("refunds 2");
        assertThat(outbox.quarantined()).isEmpty();
    }

    private static List<String> effectsOf(String consumer) {
        return Effects.all().stream().filter(each -> each.startsWith(consumer)).toList();
    }
}
