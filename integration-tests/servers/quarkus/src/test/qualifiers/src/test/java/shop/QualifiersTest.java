package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.literal.NamedLiteral;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.inject.Qualifier;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.Outboxed;
import org.eeoutbox.quarkus.TestOutbox;
import org.junit.jupiter.api.Test;

/** QuarkusQualifiersIT runs this. */
@QuarkusTest
class QualifiersTest {
    private static final Set<String> CALLED = ConcurrentHashMap.newKeySet();

    @Outboxed(aggregate = "booking", type = "booking", channel = "bookings")
    public record Booking(@AggregateId String id) {}

    @Outboxed(aggregate = "visit", type = "visit", channel = "visits")
    public record Visit(@AggregateId String id) {}

    @Outboxed(aggregate = "review", type = "review", channel = "reviews")
    public record Review(@AggregateId String id) {}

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
        void on(@Named("booking") Booking event) {
            CALLED.add("mailer");
        }
    }

    @ApplicationScoped
    static class Lounge {
        @Incoming("bookings")
        void on(@Label("vip") @Label("abroad") Booking event) {
            CALLED.add("lounge");
        }
    }

    @ApplicationScoped
    static class Statistics {
        @Incoming("reviews")
        void on(@Default Review event) {
            CALLED.add("statistics");
        }
    }

    @ApplicationScoped
    static class Reception {
        @Incoming("visits")
        void on(@Named("arrival") Visit event) {}
    }

    @Inject
    @Label("vip")
    @Label("abroad")
    Event<Booking> bookings;

    @Inject
    Event<Visit> visits;

    @Inject
    Event<Review> reviews;

    @Inject
    TestOutbox outbox;

    @Test
    void everyConsumerGetsTheEventsThatMeetItsQualifiers() {
        QuarkusTransaction.requiringNew().run(() -> bookings.fire(new Booking("1")));
        QuarkusTransaction.requiringNew().run(() -> reviews.fire(new Review("1")));
        outbox.relay();

        assertEquals(Set.of("mailer", "lounge", "statistics"), CALLED);
    }

    @Test
    void defaultExcludesAnEventWithAQualifier() {
        Event<Review> complaints = reviews.select(NamedLiteral.of("complaint"));

        Exception refusal = assertThrows(
                OutboxConfigurationException.class,
                () -> QuarkusTransaction.requiringNew().run(() -> complaints.fire(new Review("1"))));

        assertTrue(refusal.getMessage().contains("Statistics.on has the qualifier"), refusal.getMessage());
    }

    @Test
    void anotherNameIsRefused() {
        Event<Visit> departures = visits.select(NamedLiteral.of("departure"));

        Exception refusal = assertThrows(
                OutboxConfigurationException.class,
                () -> QuarkusTransaction.requiringNew().run(() -> departures.fire(new Visit("1"))));

        assertTrue(refusal.getMessage().contains("Reception.on has the qualifier"), refusal.getMessage());
    }
}
