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
import java.util.List;
import java.util.Optional;
import javax.naming.NamingException;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.spi.Tenants;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Today's relay and delivery engine take over the tenants' events and the requested waits that 281f6ca3 stored; see
 * compatibility/data. An event's note says how its call ended there. Here every call succeeds.
 */
@OutboxTest(
        beans = ReleasedTenantsTest.App.class,
        config = {"outbox.shards=8", "outbox.inbox.mailer.order=reject"})
@Tag("smoke")
public class ReleasedTenantsTest {

    private static final String ODD = "a/b% é漢";
    private static final String WAITS = "SELECT channel FROM outbox_waiting WHERE error_kind = 'retry-after'";
    private static final String DELIVERED = " WHERE channel <> 'deadlines'";
    private static final ThreadLocal<Optional<String>> CURRENT = ThreadLocal.withInitial(Optional::empty);

    public static class App {
        @Outboxed(aggregate = "order", type = "placed", channel = "orders")
        public record Placed(@AggregateId String id, String note) {}

        @Outboxed(aggregate = "order", type = "shipped", channel = "shipments")
        public record Shipped(@AggregateId String id, String note) {}

        @ConsumedEvent(type = "paid")
        public record Paid(String id, String note) {}

        @ApplicationScoped
        public static class AllTenants implements Tenants {
            @Override
            public Optional<String> current() {
                return CURRENT.get();
            }

            @Override
            public boolean exists(String tenant) {
                return true;
            }

            @Override
            public void runAs(String tenant, Runnable call) {
                Optional<String> before = CURRENT.get();
                CURRENT.set(Optional.of(tenant));
                try {
                    call.run();
                } finally {
                    CURRENT.set(before);
                }
            }
        }

        @ApplicationScoped
        public static class Consumers {
            @Incoming("orders")
            @Idempotent("mailer")
            public void placed(Placed event, EventMetadata metadata) {
                add(metadata, event.note());
            }

            @Incoming("shipments")
            @Idempotent("tracking")
            public void shipped(Shipped event, EventMetadata metadata) {
                add(metadata, event.note());
            }

            @Incoming("payments")
            @Idempotent("billing")
            public void paid(Paid event, EventMetadata metadata) {
                add(metadata, event.note());
            }

            private static void add(EventMetadata metadata, String note) {
                Effects.add(CURRENT.get().orElseThrow() + " " + metadata.type() + " "
                        + metadata.aggregateId().orElseThrow() + " " + note);
            }
        }

        /** Fills the database before the outbox first opens it. */
        @ApplicationScoped
        public static class Restore {
            void restore(@Observes @Priority(0) @Initialized(ApplicationScoped.class) Object start)
                    throws IOException, NamingException, SQLException {
                ReleasedTables.restore(5, "281f6ca3/h2-tenants.sql");
            }
        }
    }

    @Inject
    TestOutbox outbox;

    @Inject
    @Any
    Instance<Object> beans;

    @Test
    void waitsGoOnAndThenEveryEventTakesEffectOnceAsItsTenant() {
        Effects.create();
        // The waits may have ended since the recording.
        Effects.update("UPDATE outbox_waiting SET available_at = DATEADD(HOUR, 12, CURRENT_TIMESTAMP)"
                + " WHERE error_kind = 'retry-after'");
        try (Nodes nodes = new Nodes(beans)) {
            nodes.start();
            awaitNone("SELECT id FROM outbox_event UNION SELECT id FROM outbox_waiting WHERE reason = 'running'");
            assertThat(Effects.all())
                    .containsExactlyInAnyOrder("acme shipped 42 pending", "initech paid 42 unknown tenant");
            assertThat(Effects.strings(WAITS))
                    .containsExactlyInAnyOrder("orders@mailer", "shipments", "payments@billing");
            assertThat(Effects.strings("SELECT channel FROM outbox_quarantine"))
                    .containsExactlyInAnyOrder("orders@mailer", "payments@billing");

            Effects.update("UPDATE outbox_waiting SET available_at = occurred_at WHERE error_kind = 'retry-after'");
            Intent why = Intent.because("upgrade");
            outbox.operations().republish(EventCriteria.in(EventState.QUARANTINED), why, step -> {});
            awaitDrained();

            // The stored inbox keys make the replay harmless.
            EventCriteria history = EventCriteria.in(EventState.PUBLISHED).between(Instant.EPOCH, Instant.now());
            assertThat(outbox.operations()
                            .replay(history.channel("orders"), why, step -> {})
                            .done())
                    .isEqualTo(6);
            awaitDrained();
        }

        assertThat(notes("acme placed")).containsExactly("wait", "behind");
        assertThat(notes("acme shipped")).containsExactly("pending");
        assertThat(notes("acme paid")).containsExactly("wait");
        assertThat(notes(ODD + " placed")).containsExactly("reject", "behind");
        assertThat(notes(ODD + " shipped")).containsExactly("wait", "behind");
        assertThat(notes(ODD + " paid")).containsExactly("reject");
        assertThat(Effects.all()).hasSize(10);
    }

    private static void awaitDrained() {
        awaitNone("SELECT id FROM outbox_event" + DELIVERED + " UNION SELECT id FROM outbox_waiting" + DELIVERED);
    }

    private static void awaitNone(String query) {
        eventually().until(() -> Effects.strings(query).isEmpty());
    }

    private static List<String> notes(String tenantAndType) {
        String prefix = tenantAndType + " 42 ";
        return Effects.all().stream()
                .filter(effect -> effect.startsWith(prefix))
                .map(effect -> effect.substring(prefix.length()))
                .toList();
    }
}
