package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.util.AnnotationLiteral;
import jakarta.enterprise.util.Nonbinding;
import jakarta.inject.Inject;
import jakarta.inject.Qualifier;
import jakarta.transaction.Transactional;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Demarcation;
import org.eeoutbox.testing.internal.Deployment;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Qualifiers are not stored, so set 5 refuses an event that a consumer's qualifier excludes. Older sets warn. */
@Tag("smoke")
@Tag("guard")
class QualifiedConsumersTest {

    @Outboxed(aggregate = "booking", type = "booking", channel = "bookings")
    public record Booking(@AggregateId String id) {}

    @Qualifier
    @Retention(RetentionPolicy.RUNTIME)
    @interface Made {
        String via() default "web";

        @Nonbinding
        String comment() default "";
    }

    @Qualifier
    @Retention(RetentionPolicy.RUNTIME)
    @interface Cancelled {}

    @ApplicationScoped
    static class Charges {
        @Incoming("bookings")
        public void charge(@Made(comment = "Charges the card") Booking booking) {}
    }

    @ApplicationScoped
    static class Refunds {
        @Incoming("bookings")
        public void refund(@Cancelled Booking booking) {}
    }

    @ApplicationScoped
    static class Archive {
        @Incoming("bookings")
        public void store(@Any Booking booking) {}
    }

    @ApplicationScoped
    static class Desk {
        @Inject
        @Made
        Event<Booking> made;

        @Inject
        Event<Booking> any;

        @Transactional
        void book() {
            made.fire(new Booking("1"));
        }

        @Transactional
        void cancel() {
            any.select(new AnnotationLiteral<Cancelled>() {}).fire(new Booking("1"));
        }

        Event<Booking> unqualified() {
            return any;
        }
    }

    @ApplicationScoped
    static class Cancellations {
        @Inject
        @Cancelled
        Event<Booking> cancelled;
    }

    @ApplicationScoped
    static class Phone {
        @Inject
        @Made(via = "phone")
        Event<Booking> made;
    }

    @AutoClose
    private final Container container = new Container();

    @AutoClose
    private final KitLog log = new KitLog();

    @Test
    void anEventWithAnotherQualifierFailsTheDeployment() {
        assertThatThrownBy(() -> start(5, Charges.class, Cancellations.class))
                .hasStackTraceContaining("Charges.charge has the qualifier")
                .hasStackTraceContaining("one event class for each fact");
    }

    @Test
    void soDoesAnotherValueOfTheQualifier() {
        assertThatThrownBy(() -> start(5, Charges.class, Phone.class))
                .hasStackTraceContaining("Charges.charge has the qualifier");
    }

    @Test
    void aQualifierThatIsSelectedOrMissingFailsEachFire() throws Exception {
        Desk desk = start(5, Charges.class);
        Demarcation transaction = container.beans().select(Demarcation.class).get();

        assertThatThrownBy(desk::cancel).hasMessageContaining("Charges.charge has the qualifier");
        assertThatThrownBy(() -> transaction.run(() -> desk.unqualified().fire(new Booking("1"))))
                .hasStackTraceContaining("Charges.charge has the qualifier");
    }

    @Test
    void aQualifierThatExcludesNothingKeepsWorking() throws Exception {
        start(5, Charges.class, Archive.class).book();

        assertThat(log.lines("OUTBOX-115")).isEmpty();
    }

    @Test
    void soDoQualifiersThatNoConsumerHas() throws Exception {
        Desk desk = start(5, Archive.class, Cancellations.class);

        desk.book();
        desk.cancel();

        assertThat(log.lines("OUTBOX-115")).isEmpty();
    }

    /** That consumer could only have been meant to get every event. */
    @Test
    void aQualifierThatNoEventHasIsOnlyLogged() throws Exception {
        Desk desk = start(5, Refunds.class);
        Demarcation transaction = container.beans().select(Demarcation.class).get();

        transaction.run(() -> desk.unqualified().fire(new Booking("1")));
        transaction.run(() -> desk.unqualified().fire(new Booking("2")));

        assertThat(log.lines("OUTBOX-115")).singleElement().asString().contains("Refunds.refund has the qualifier");
        assertThatThrownBy(desk::book).hasMessageContaining("Refunds.refund has the qualifier");
    }

    @Test
    void set4WarnsOnce() throws Exception {
        Desk desk = start(4, Charges.class);

        desk.cancel();
        desk.cancel();

        assertThat(log.lines("OUTBOX-115")).singleElement().asString().contains("Charges.charge has the qualifier");
    }

    private Desk start(int defaults, Class<?>... more) throws Exception {
        List<Class<?>> classes = new ArrayList<>(List.of(Booking.class, Desk.class));
        classes.addAll(List.of(more));
        container.start(
                Deployment.of(QualifiedConsumersTest.class).change(classes, List.of()),
                Map.of("outbox.defaults", Integer.toString(defaults)));
        return container.beans().select(Desk.class).get();
    }
}
