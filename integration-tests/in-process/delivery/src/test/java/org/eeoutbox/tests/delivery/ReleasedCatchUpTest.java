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
import java.time.Instant;
import javax.naming.NamingException;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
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
 * Today's node carries out the requests to catch up that release 9 stored; see compatibility/data. An aggregate's id names the
 * state of its requests. An effect reads "consumer aggregate number".
 */
@NullMarked
@OutboxTest(beans = ReleasedCatchUpTest.App.class, config = "outbox.shards=8")
@Tag("smoke")
@Tag("guard")
public class ReleasedCatchUpTest {

    public static class App {
        @Outboxed(aggregate = "order", type = "changed", channel = "orders")
        public record Changed(@AggregateId String id, int number) {}

        @ApplicationScoped
        public static class Billing {
            @Incoming("orders")
            @Idempotent("billing")
            public void on(Changed event) {
                Effects.add("billing " + event.id() + " " + event.number());
            }
        }

        @ApplicationScoped
        public static class Audit {
            @Incoming("orders")
            @Idempotent("audit")
            public void on(Changed event) {
                Effects.add("audit " + event.id() + " " + event.number());
            }
        }

        /** Fills the database before the outbox first opens it. */
        @ApplicationScoped
        public static class Restore {
            void restore(@Observes @Priority(0) @Initialized(ApplicationScoped.class) Object start)
                    throws IOException, NamingException, SQLException {
                ReleasedTables.restore(8, "6c926498/h2-catch-up.sql");
            }
        }
    }

    @Inject
    @Any
    Instance<Object> beans;

    @Test
    void everyOpenRequestTakesEffectOnce(TestOutbox outbox) {
        Effects.create();
        // The retry is due an hour after the recording, which may not have passed.
        Effects.update("UPDATE outbox_waiting SET available_at = occurred_at");
        Intent why = Intent.because("upgrade");
        outbox.operations().republish(EventCriteria.in(EventState.QUARANTINED), why, step -> {});
        try (Nodes nodes = new Nodes(beans)) {
            nodes.start();
            awaitDrained();
            assertThat(Effects.all()).hasSize(5);

            // A request stores its event's own inbox key, which makes these replays harmless.
            EventCriteria history = EventCriteria.in(EventState.PUBLISHED).between(Instant.EPOCH, Instant.now());
            assertThat(outbox.operations()
                            .replay(history.channel("orders"), why, step -> {})
                            .done())
                    .isEqualTo(6);
            outbox.operations().replay(history.channel("orders@audit"), why, step -> {});
            awaitDrained();
        }

        assertThat(Effects.all())
                .containsExactlyInAnyOrder(
                        "audit retry 1",
                        "audit quarantined 1",
                        "audit pending 1",
                        "audit pending 2",
                        "audit pending 3");
        assertThat(outbox.quarantined()).isEmpty();
    }

    private static void awaitDrained() {
        eventually()
                .until(() -> Effects.strings("SELECT id FROM outbox_event UNION SELECT id FROM outbox_waiting")
                        .isEmpty());
    }
}
