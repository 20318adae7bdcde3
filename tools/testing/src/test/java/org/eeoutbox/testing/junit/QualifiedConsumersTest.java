package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.literal.NamedLiteral;
import jakarta.enterprise.util.AnnotationLiteral;
import jakarta.enterprise.util.Nonbinding;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.inject.Qualifier;
import jakarta.transaction.Transactional;
import java.lang.annotation.Annotation;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Demarcation;
import org.eeoutbox.testing.internal.Deployment;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Qualifiers are not stored, so an event that a consumer's qualifier excludes is refused. */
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

    @Qualifier
    @Retention(RetentionPolicy.RUNTIME)
    @Repeatable(Labels.class)
    public @interface Label {
        String value();
    }

    @Retention(RetentionPolicy.RUNTIME)
    public @interface Labels {
        Label[] value();
    }

    @ApplicationScoped
    static class Mailer {
        @Incoming("bookings")
        public void mail(@Named("booking") Booking booking) {}
    }

    @ApplicationScoped
    static class Receipts {
        @Incoming("bookings")
        public void print(@Named("booking") @Made Booking booking) {}
    }

    @ApplicationScoped
    static class Statistics {
        @Incoming("bookings")
        public void count(@Default Booking booking) {}
    }

    @ApplicationScoped
    static class Upgrades {
        @Incoming("bookings")
        public void offer(@Label("vip") Booking booking) {}
    }

    @ApplicationScoped
    static class Lounge {
        @Incoming("bookings")
        public void invite(@Label("vip") @Label("abroad") Booking booking) {}
    }

    abstract static class Source {
        abstract Event<Booking> event();
    }

    @ApplicationScoped
    static class Unqualified extends Source {
        @Inject
        Event<Booking> event;

        @Override
        Event<Booking> event() {
            return event;
        }
    }

    @ApplicationScoped
    static class OfAny extends Source {
        @Inject
        @Any
        Event<Booking> event;

        @Override
        Event<Booking> event() {
            return event;
        }
    }

    @ApplicationScoped
    static class NamedBookings {
        @Inject
        @Named("booking")
        Event<Booking> event;
    }

    @ApplicationScoped
    static class NamedTexts {
        @Inject
        @Named("booking")
        Event<String> event;
    }

    @ApplicationScoped
    static class NamedObjects {
        @Inject
        @Named("booking")
        Event<Object> event;
    }

    @ApplicationScoped
    static class Urgent extends Source {
        @Inject
        @Label("urgent")
        Event<Booking> event;

        @Override
        Event<Booking> event() {
            return event;
        }
    }

    @ApplicationScoped
    static class UrgentAndMade extends Source {
        @Inject
        @Label("urgent")
        @Made
        Event<Booking> event;

        @Override
        Event<Booking> event() {
            return event;
        }
    }

    @ApplicationScoped
    static class Vips extends Source {
        @Inject
        @Label("vip")
        Event<Booking> event;

        @Override
        Event<Booking> event() {
            return event;
        }
    }

    @ApplicationScoped
    static class VipsAbroad extends Source {
        @Inject
        @Label("vip")
        @Label("abroad")
        Event<Booking> event;

        @Override
        Event<Booking> event() {
            return event;
        }
    }

    @ApplicationScoped
    static class MadeByVipsAbroad extends Source {
        @Inject
        @Made
        @Label("vip")
        @Label("abroad")
        Event<Booking> event;

        @Override
        Event<Booking> event() {
            return event;
        }
    }

    @ApplicationScoped
    static class GroupsAbroad {
        @Inject
        @Label("group")
        @Label("abroad")
        Event<Booking> event;
    }

    private static final Annotation CANCELLED = new AnnotationLiteral<Cancelled>() {};

    @AutoClose
    private final Container container = new Container();

    @Test
    void anEventWithAnotherQualifierFailsTheDeployment() {
        assertThatThrownBy(() -> start(Charges.class, Cancellations.class))
                .hasStackTraceContaining("Charges.charge has the qualifier")
                .hasStackTraceContaining("one event class for each fact");
    }

    @Test
    void soDoesAnotherValueOfTheQualifier() {
        assertThatThrownBy(() -> start(Charges.class, Phone.class))
                .hasStackTraceContaining("Charges.charge has the qualifier");
    }

    @Test
    void aQualifierThatIsSelectedOrMissingFailsEachFire() throws Exception {
        Desk desk = start(Charges.class);
        Demarcation transaction = container.beans().select(Demarcation.class).get();

        assertThatThrownBy(desk::cancel).hasMessageContaining("Charges.charge has the qualifier");
        assertThatThrownBy(() -> transaction.run(() -> desk.unqualified().fire(new Booking("1"))))
                .hasStackTraceContaining("Charges.charge has the qualifier");
    }

    @Test
    void aQualifierThatExcludesNothingKeepsWorking() throws Exception {
        start(Charges.class, Archive.class).book();

        assertThat(stored()).isEqualTo(1);
    }

    @Test
    void soDoQualifiersThatNoConsumerHas() throws Exception {
        Desk desk = start(Archive.class, Cancellations.class);

        desk.book();
        desk.cancel();

        assertThat(stored()).isEqualTo(2);
    }

    @Test
    void aQualifierThatNoEventHasFailsEachFire() throws Exception {
        deploy(Refunds.class, Unqualified.class);

        assertThatThrownBy(() -> fire(Unqualified.class)).hasStackTraceContaining("Refunds.refund has the qualifier");
        assertThatThrownBy(() -> fire(Unqualified.class)).hasStackTraceContaining("only remove its qualifier");
        assertThat(stored()).isZero();
        fire(Unqualified.class, CANCELLED);
        assertThat(stored()).isOne();
    }

    @Test
    void namedDoesNotCountIfNoEventHasIt() throws Exception {
        Desk desk = start(Mailer.class, Cancellations.class, Unqualified.class, NamedTexts.class);

        desk.book();
        desk.cancel();
        fire(Unqualified.class);

        assertThat(stored()).isEqualTo(3);
    }

    @Test
    void theQualifierBesideNamedStillCounts() throws Exception {
        Desk desk = start(Receipts.class);

        desk.book();

        assertThatThrownBy(desk::cancel).hasMessageContainingAll("Receipts.print has the qualifier", "Made(");
    }

    @Test
    void namedCountsIfAnInjectedEventHasIt() {
        assertThatThrownBy(() -> start(Mailer.class, NamedBookings.class))
                .hasStackTraceContaining("Mailer.mail has the qualifier");
    }

    @ParameterizedTest
    @ValueSource(classes = {NamedBookings.class, NamedObjects.class})
    void anEventWithoutTheInjectedNameIsRefused(Class<?> named) throws Exception {
        deploy(Mailer.class, named, Unqualified.class);

        assertThatThrownBy(() -> fire(Unqualified.class)).hasStackTraceContaining("Mailer.mail has the qualifier");
    }

    @Test
    void anotherSelectedNameIsRefused() throws Exception {
        deploy(Mailer.class, Unqualified.class);

        assertThatThrownBy(() -> fire(Unqualified.class, NamedLiteral.of("cancellation")))
                .hasStackTraceContaining("Mailer.mail has the qualifier");
    }

    @Test
    void namedCountsOnceAnEventWasFiredWithIt() throws Exception {
        deploy(Mailer.class, Unqualified.class);
        fire(Unqualified.class, NamedLiteral.of("booking"));

        assertThatThrownBy(() -> fire(Unqualified.class)).hasStackTraceContaining("Mailer.mail has the qualifier");
        assertThatThrownBy(() -> fire(Unqualified.class, CANCELLED))
                .hasStackTraceContaining("Mailer.mail has the qualifier");
    }

    @Test
    void defaultAndAnyExcludeNoEventWithoutAQualifier() throws Exception {
        deploy(Statistics.class, Archive.class, Unqualified.class, OfAny.class);

        fire(Unqualified.class);
        fire(OfAny.class);
        fire(OfAny.class, Default.Literal.INSTANCE);

        assertThat(stored()).isEqualTo(3);
    }

    @Test
    void defaultBesideAnInjectedQualifierFailsTheDeployment() {
        assertThatThrownBy(() -> start(Statistics.class))
                .hasStackTraceContaining("Statistics.count has the qualifier")
                .hasStackTraceContaining("is fired with another");
    }

    @Test
    void defaultBesideASelectedQualifierFailsTheFire() throws Exception {
        deploy(Statistics.class, Unqualified.class);

        assertThatThrownBy(() -> fire(Unqualified.class, CANCELLED))
                .hasStackTraceContaining("Statistics.count has the qualifier");
    }

    @Test
    void repeatedQualifiersThatExcludeNothingKeepWorking() throws Exception {
        deploy(Upgrades.class, Lounge.class, VipsAbroad.class);

        fire(VipsAbroad.class);

        assertThat(stored()).isEqualTo(1);
    }

    @Test
    void aRepeatedQualifierOfAnInjectedEventMeetsAConsumersQualifier() throws Exception {
        deploy(Upgrades.class, Vips.class, MadeByVipsAbroad.class);

        fire(Vips.class);
        fire(MadeByVipsAbroad.class);

        assertThat(stored()).isEqualTo(2);
    }

    @Test
    void aConsumersRepeatedQualifierCounts() {
        assertThatThrownBy(() -> deploy(Lounge.class, Vips.class, VipsAbroad.class))
                .hasStackTraceContaining("Lounge.invite has the qualifier")
                .hasStackTraceContaining("abroad");
    }

    @Test
    void anInjectedEventsRepeatedQualifiersCount() {
        assertThatThrownBy(() -> deploy(Upgrades.class, Vips.class, GroupsAbroad.class))
                .hasStackTraceContaining("Upgrades.offer has the qualifier");
    }

    @Test
    void anEventWithoutTheRepeatedQualifierIsRefused() throws Exception {
        deploy(Upgrades.class, VipsAbroad.class, Unqualified.class);

        assertThatThrownBy(() -> fire(Unqualified.class)).hasStackTraceContaining("Upgrades.offer has the qualifier");
    }

    /** The deployment cannot see whether the code adds the consumer's qualifier with {@code select}. */
    @Test
    void anInjectedEventThatLacksTheQualifierFailsTheDeployment() {
        assertThatThrownBy(() -> start(Charges.class, Urgent.class))
                .hasStackTraceContaining("Charges.charge has the qualifier");
    }

    @Test
    void itDeploysWithBothQualifiers() throws Exception {
        start(Charges.class, UrgentAndMade.class);

        fire(UrgentAndMade.class);

        assertThat(stored()).isEqualTo(1);
    }

    private int stored() throws SQLException {
        try (Connection connection = container.dataSource().getConnection();
                Statement statement = connection.createStatement();
                ResultSet count = statement.executeQuery("SELECT COUNT(*) FROM outbox_event")) {
            count.next();
            return count.getInt(1);
        }
    }

    private void fire(Class<? extends Source> source, Annotation... selected) {
        Event<Booking> event = container.beans().select(source).get().event().select(selected);
        container.beans().select(Demarcation.class).get().run(() -> event.fire(new Booking("1")));
    }

    private Desk start(Class<?>... more) throws Exception {
        deploy(Stream.concat(Stream.of(Desk.class), Stream.of(more)).toArray(Class<?>[]::new));
        return container.beans().select(Desk.class).get();
    }

    private void deploy(Class<?>... more) throws Exception {
        List<Class<?>> classes = new ArrayList<>(List.of(Booking.class));
        classes.addAll(List.of(more));
        container.start(Deployment.of(QualifiedConsumersTest.class).change(classes, List.of()), Map.of());
    }
}
