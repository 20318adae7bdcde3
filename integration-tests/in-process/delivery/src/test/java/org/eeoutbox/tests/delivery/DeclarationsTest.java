package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Stereotype;
import jakarta.enterprise.inject.Typed;
import jakarta.inject.Inject;
import jakarta.interceptor.ExcludeClassInterceptors;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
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

/** Consumers that inherit, override or implement their method. The servers' {@code ShapesIT} has the whole table. */
@NullMarked
@OutboxTest(
        beans = DeclarationsTest.App.class,
        config = {
            "mp.messaging.incoming.notes.connector=outbox-kafka",
            "mp.messaging.incoming.overloaded.connector=outbox-kafka"
        })
@Tag("smoke")
public class DeclarationsTest {

    public static class App {
        @ConsumedEvent(type = "note")
        public record Note(String text) {}

        @ConsumedEvent(type = "other")
        public record Other(String text) {}

        static class Hidden {
            @Incoming("notes")
            @Idempotent("hidden")
            public void on(Note event) {
                Effects.add("hidden");
            }
        }

        @ApplicationScoped
        public static class OfHidden extends Hidden {}

        public abstract static class Overridden {
            @Incoming("notes")
            @Idempotent("overridden")
            public void on(Note event) {
                Effects.add("overridden");
            }
        }

        @ApplicationScoped
        public static class Overriding extends Overridden {
            @Override
            public void on(Note event) {
                super.on(new Note(event.text()));
            }
        }

        public interface Defaulting<T> {
            @Incoming("notes")
            @Idempotent("default")
            default void on(T event) {
                Effects.add("default " + event.getClass().getSimpleName());
            }
        }

        @ApplicationScoped
        public static class OfDefault implements Defaulting<Note> {}

        @Idempotent("base-class")
        public abstract static class MarkedBase {
            @Incoming("notes")
            public void on(Note event) {
                Effects.add("base-class");
            }
        }

        @ApplicationScoped
        public static class OfMarkedBase extends MarkedBase {}

        @Stereotype
        @Idempotent("stereotype")
        @Retention(RetentionPolicy.RUNTIME)
        public @interface Billing {}

        @Billing
        @ApplicationScoped
        public static class OfStereotype {
            @Incoming("notes")
            public void on(Note event) {
                Effects.add("stereotype");
            }
        }

        @Idempotent("excluding")
        @ApplicationScoped
        public static class Excluding {
            @Incoming("notes")
            @ExcludeClassInterceptors
            public void on(Note event) {
                Effects.add("excluding");
            }
        }

        @Typed(Consumer.class)
        @ApplicationScoped
        public static class OfInterfaceType implements Consumer<Note> {
            @Override
            @Incoming("notes")
            @Idempotent("typed")
            public void accept(Note event) {
                Effects.add("typed");
            }
        }

        @ApplicationScoped
        public static class OfGenericResult implements Function<Note, CompletionStage<Void>> {
            @Override
            @Incoming("notes")
            @Idempotent("generic-result")
            public CompletionStage<Void> apply(Note event) {
                Effects.add("generic-result");
                return CompletableFuture.completedFuture(null);
            }
        }

        public abstract static class Shared {
            @Incoming("notes")
            public void on(Note event, EventMetadata metadata) {
                handle(event, metadata);
            }

            abstract void handle(Note event, EventMetadata metadata);
        }

        @Idempotent("delegating")
        @ApplicationScoped
        public static class Delegating extends Shared {
            @Inject
            Delegate delegate;

            @Override
            void handle(Note event, EventMetadata metadata) {
                delegate.on(event, metadata);
            }
        }

        /** Gets each event from the outbox and from the other bean, in the same inherited method. */
        @Idempotent("delegate")
        @ApplicationScoped
        public static class Delegate extends Shared {
            @Override
            void handle(Note event, EventMetadata metadata) {
                Effects.add("shared");
            }
        }

        public abstract static class Booking {
            @Idempotent("booking")
            public void book(@EventId String id) {
                Effects.add(id);
            }
        }

        @ApplicationScoped
        public static class OwnBooking extends Booking {
            @Override
            public void book(String id) {
                super.book(id.strip());
            }
        }

        static class HiddenGeneric<T> {
            @Incoming("overloaded")
            @Idempotent("overloaded")
            public void on(T event) {
                Effects.add("overloaded");
            }
        }

        /** Weld takes the bridge of the inherited method for one of the overload, and intercepts neither. */
        @ApplicationScoped
        public static class Overloading extends HiddenGeneric<Note> {
            public void on(Other event) {}
        }
    }

    @Inject
    TestOutbox outbox;

    @Inject
    App.OwnBooking booking;

    @BeforeEach
    void createTable() {
        Effects.create();
    }

    @Test
    void anEventThatComesTwiceHasOneEffectInEachConsumer() {
        outbox.receive("notes", new App.Note("twice"));
        outbox.redeliver();

        assertThat(Effects.all())
                .containsExactlyInAnyOrder(
                        "hidden",
                        "overridden",
                        "default Note",
                        "base-class",
                        "stereotype",
                        "excluding",
                        "typed",
                        "generic-result",
                        "shared");
    }

    @Test
    void anOverrideThatTheApplicationCallsKeepsItsInbox() {
        booking.book("17");
        booking.book("17");

        assertThat(Effects.all()).containsExactly("17");
    }

    @Test
    void aMethodThatTheContainerDoesNotInterceptIsNotCalled() {
        assertThatThrownBy(() -> outbox.receive("overloaded", new App.Note("never")))
                .hasStackTraceContaining("is not intercepted");
        assertThat(Effects.all()).isEmpty();
    }
}
