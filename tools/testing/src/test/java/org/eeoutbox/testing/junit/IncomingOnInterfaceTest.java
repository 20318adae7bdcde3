package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Deployment;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A channel's events must not be settled without a consumer whose {@code @Incoming} is only in its interface. */
class IncomingOnInterfaceTest {

    @Outboxed(aggregate = "booking", type = "booking", channel = "bookings")
    public record Booking(@AggregateId String id) {}

    public interface Mails {
        @Incoming("bookings")
        void mail(Booking booking);
    }

    @ApplicationScoped
    public static class Billing {
        @Incoming("bookings")
        public void bill(Booking booking) {}
    }

    @ApplicationScoped
    public static class Unannotated implements Mails {
        @Override
        public void mail(Booking booking) {}
    }

    @ApplicationScoped
    public static class Mailer implements Mails {
        @Override
        @Incoming("bookings")
        public void mail(Booking booking) {}
    }

    @AutoClose
    private final Container container = new Container();

    @AutoClose
    private final KitLog log = new KitLog();

    @Test
    void besideAnotherConsumerOfItsChannelItFailsTheDeployment() {
        assertThatThrownBy(() -> deploy(Billing.class, Unannotated.class))
                .hasStackTraceContaining("Unannotated.mail")
                .hasStackTraceContaining("settled without it")
                .hasStackTraceContaining("Put it on the bean's method");
    }

    @Test
    void aBeanMayDelegateToTheConsumerThatImplementsTheSameInterface() throws Exception {
        deploy(Billing.class, Mailer.class, Unannotated.class);

        assertThat(log.lines("OUTBOX-361")).singleElement().asString().contains("Unannotated.mail");
    }

    @Test
    void anImplementationWithItsOwnAnnotationIsAConsumer() throws Exception {
        deploy(Billing.class, Mailer.class);

        assertThat(log.lines("OUTBOX-361")).isEmpty();
    }

    private void deploy(Class<?>... beans) throws Exception {
        List<Class<?>> classes = new ArrayList<>(List.of(beans));
        classes.add(Booking.class);
        container.start(Deployment.of(getClass()).change(classes, List.of()), Map.of());
    }
}
