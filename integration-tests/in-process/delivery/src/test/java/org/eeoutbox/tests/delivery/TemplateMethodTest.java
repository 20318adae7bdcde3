package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.EventId;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An {@code @Idempotent} base class or interface has further methods besides its consumer. */
@NullMarked
@OutboxTest(beans = TemplateMethodTest.App.class, config = "mp.messaging.incoming.notes.connector=outbox-kafka")
@Tag("smoke")
public class TemplateMethodTest {

    public static class App {
        @ConsumedEvent(type = "note")
        public record Note(String text) {}

        @Idempotent("template")
        public abstract static class Template<T> {
            private String name = "";

            @PostConstruct
            void prepare() {
                name = "template";
            }

            @Incoming("notes")
            public void on(T event) {
                apply(event);
            }

            protected abstract void apply(T event);

            protected void write() {
                Effects.add(name);
            }

            public String name() {
                return name;
            }
        }

        @ApplicationScoped
        public static class OfTemplate extends Template<Note> {
            @Override
            protected void apply(Note event) {
                write();
            }
        }

        @Idempotent("steps")
        public abstract static class Steps {
            @Incoming("notes")
            public void on(Note event, EventMetadata metadata) {
                check(event, metadata);
                apply(describe(metadata), metadata);
            }

            protected void check(Note event, EventMetadata metadata) {}

            protected void apply(String text, EventMetadata metadata) {
                Effects.add(text);
            }

            protected String describe(EventMetadata metadata) {
                return "steps";
            }
        }

        @ApplicationScoped
        public static class OfSteps extends Steps {}

        @Idempotent("defaults")
        public interface Defaults {
            @Incoming("notes")
            default void on(Note event) {
                apply(event);
            }

            default void apply(Note event) {
                Effects.add("defaults");
            }
        }

        @ApplicationScoped
        public static class OfDefaults implements Defaults {}

        @Idempotent("booking")
        public abstract static class Booking {
            public void book(@EventId String id) {
                apply(id);
            }

            protected void apply(String id) {
                Effects.add(id);
            }
        }

        @ApplicationScoped
        public static class OfBooking extends Booking {}

        @Idempotent("refunding")
        public abstract static class Refunding {
            public void refund(@EventId String id) {
                apply(id);
            }

            protected void apply(@EventId String id) {
                Effects.add(id);
            }
        }

        @ApplicationScoped
        public static class OfRefunding extends Refunding {}
    }

    @Inject
    TestOutbox outbox;

    @Inject
    App.OfBooking booking;

    @Inject
    App.OfRefunding refunding;

    @Inject
    App.OfTemplate template;

    @BeforeEach
    void createTable() {
        Effects.create();
    }

    @Test
    void theConsumerRunsInTheInbox() {
        outbox.receive("notes", new App.Note("twice"));
        outbox.redeliver();

        assertThat(Effects.all()).containsExactlyInAnyOrder("template", "steps", "defaults");
    }

    @Test
    void aProtectedStepThatTakesTheIdIsNoSecondConsumer() {
        refunding.refund("18");
        refunding.refund("18");

        assertThat(Effects.all()).containsExactly("18");
    }

    @Test
    void aMethodWithAnIdKeepsItsInboxAndAHelperNeedsNone() {
        booking.book("17");
        booking.book("17");

        assertThat(Effects.all()).containsExactly("17");
        assertThat(template.name()).isEqualTo("template");
    }
}
