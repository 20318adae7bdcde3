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
import javax.naming.NamingException;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.testing.junit.OutboxTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Today's node delivers release 14's copies with the header outbox_fields, and those of row format 4. */
@Tag("smoke")
@Tag("guard")
@OutboxTest(
        beans = ReleasedValuesTest.App.class,
        config = {"outbox.shards=8", "outbox.source=shop"})
public class ReleasedValuesTest {

    public static class App {
        @Outboxed(aggregate = "order", type = "placed", channel = "orders")
        public static class Placed {
            @AggregateId
            public String id;

            public String coupon = "WELCOME";
        }

        @ApplicationScoped
        public static class Ledger {
            @Incoming("orders")
            @Idempotent("ledger")
            public void on(Placed event, EventMetadata metadata) {
                String trace = metadata.headers().getOrDefault("trace", "");
                Effects.add(event.id + " " + event.coupon + " " + trace.length());
            }
        }

        /** Fills the database before the outbox first opens it. */
        @ApplicationScoped
        public static class Restore {
            void restore(@Observes @Priority(0) @Initialized(ApplicationScoped.class) Object start)
                    throws IOException, NamingException, SQLException {
                ReleasedTables.restore(11, "5d10e40fd/h2-values.sql");
            }
        }
    }

    @Inject
    @Any
    Instance<Object> beans;

    @Test
    void theNullAndTheLongHeaderArrive() {
        Effects.create();
        try (Nodes nodes = new Nodes(beans)) {
            nodes.start();

            eventually()
                    .untilAsserted(() ->
                            assertThat(Effects.all()).containsExactlyInAnyOrder("null null 0", "long SPRING 65500"));
        }
    }
}
