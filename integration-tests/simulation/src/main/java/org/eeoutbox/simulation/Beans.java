package org.eeoutbox.simulation;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.Outboxed;
import org.eeoutbox.simulation.oracle.Consumer;
import org.eeoutbox.simulation.oracle.Event;

/** The application code of the simulated deployments. */
final class Beans {

    private Beans() {}

    static Class<?> of(Consumer consumer) {
        return switch (consumer) {
            case BILLING -> Billing.class;
            case INVOICING -> Invoicing.class;
            case MAILER -> Mailer.class;
            case REFUNDS -> Refunds.class;
        };
    }

    @ApplicationScoped
    static class Billing {
        @Incoming(Settings.CHANNEL)
        @Idempotent("billing")
        void on(@ConsumedEvent(type = Event.PLACED) String payload, EventMetadata metadata) throws Exception {
            Node.current().call(Consumer.BILLING, payload, metadata);
        }
    }

    @ApplicationScoped
    static class Invoicing {
        @Incoming(Settings.CHANNEL)
        @Idempotent("invoicing")
        void on(@ConsumedEvent(type = Event.PLACED) String payload, EventMetadata metadata) throws Exception {
            Node.current().call(Consumer.INVOICING, payload, metadata);
        }
    }

    @ApplicationScoped
    static class Mailer {
        @Incoming(Settings.CHANNEL)
        void on(@ConsumedEvent(type = Event.PLACED) String payload, EventMetadata metadata) throws Exception {
            Node.current().call(Consumer.MAILER, payload, metadata);
        }
    }

    @ApplicationScoped
    static class Refunds {
        @Incoming(Settings.CHANNEL)
        @Idempotent("refunds")
        void on(@ConsumedEvent(type = Event.REFUNDED) String payload, EventMetadata metadata) throws Exception {
            Node.current().call(Consumer.REFUNDS, payload, metadata);
        }
    }

    @Outboxed(aggregate = "order", type = Event.REFUNDED, channel = Settings.CHANNEL)
    record Refunded(@AggregateId String order) {}

    /** Makes an application count as one that fires refunds. */
    @ApplicationScoped
    static class FiresRefunds {
        @Inject
        void prepare(jakarta.enterprise.event.Event<Refunded> unused) {}
    }

    @ApplicationScoped
    static class Appender {
        @Transactional
        void append(Outbox outbox, OutboxMessage message) {
            outbox.append(message);
        }
    }
}
