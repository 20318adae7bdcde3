package org.eeoutbox.simulation;

import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.Idempotent;
import org.eeoutbox.simulation.oracle.Consumer;
import org.eeoutbox.simulation.oracle.Event;

/** The consumer methods that a release can have. Every release has {@link #BILLING}. */
enum ReleasedMethod {
    BILLING(Consumer.BILLING, Event.PLACED, Billing.class),
    BILLING_OF_REFUNDS(Consumer.BILLING, Event.REFUNDED, BillingOfRefunds.class),
    MAILER(Consumer.MAILER, Event.PLACED, Mailer.class),
    REFUNDS(Consumer.REFUNDS, Event.REFUNDED, Refunds.class);

    final Consumer consumer;
    final String type;
    final Class<?> bean;

    ReleasedMethod(Consumer consumer, String type, Class<?> bean) {
        this.consumer = consumer;
        this.type = type;
        this.bean = bean;
    }

    @ApplicationScoped
    static class Billing {
        @Incoming(Settings.CHANNEL)
        @Idempotent("billing")
        void on(@ConsumedEvent(type = Event.PLACED) String payload) {
            ReleaseNode.current().call(Consumer.BILLING, payload);
        }
    }

    @ApplicationScoped
    static class BillingOfRefunds {
        @Incoming(Settings.CHANNEL)
        @Idempotent("billing")
        void on(@ConsumedEvent(type = Event.REFUNDED) String payload) {
            ReleaseNode.current().call(Consumer.BILLING, payload);
        }
    }

    @ApplicationScoped
    static class Mailer {
        @Incoming(Settings.CHANNEL)
        void on(@ConsumedEvent(type = Event.PLACED) String payload) {
            ReleaseNode.current().call(Consumer.MAILER, payload);
        }
    }

    @ApplicationScoped
    static class Refunds {
        @Incoming(Settings.CHANNEL)
        @Idempotent("refunds")
        void on(@ConsumedEvent(type = Event.REFUNDED) String payload) {
            ReleaseNode.current().call(Consumer.REFUNDS, payload);
        }
    }
}
