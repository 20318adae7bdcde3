package org.eeoutbox.simulation;

import static org.eeoutbox.simulation.oracle.Consumer.BILLING;
import static org.eeoutbox.simulation.oracle.Consumer.INVOICING;
import static org.eeoutbox.simulation.oracle.Event.PLACED;
import static org.eeoutbox.simulation.oracle.Event.REFUNDED;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.inject.spi.configurator.AnnotatedMethodConfigurator;
import jakarta.inject.Inject;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.simulation.SmallRelease.Change;
import org.eeoutbox.simulation.SmallRelease.Inbox;
import org.eeoutbox.simulation.SmallRelease.Part;
import org.eeoutbox.simulation.oracle.Consumer;

/**
 * The consumers of one release. The mailer never changes. Billing is the consumer that changes, or its method for refunds is.
 * A renamed consumer or method stores its effects as those of invoicing.
 */
record ReleasedCode(List<Class<?>> beans) {

    static final ReleasedCode WEB = new ReleasedCode(List.of(ReleasedMethod.Refunds.class));

    /** A type that a consumer takes, under any of its names. */
    record Job(Consumer consumer, String type) {
        Job {
            consumer = consumer == INVOICING ? BILLING : consumer;
        }
    }

    private enum Form {
        ABSENT,
        PRESENT,
        RENAMED
    }

    static ReleasedCode before(SmallRelease release) {
        return of(release, release.change() == Change.ADDED ? Form.ABSENT : Form.PRESENT);
    }

    static ReleasedCode after(SmallRelease release) {
        return of(
                release,
                switch (release.change()) {
                    case ADDED -> Form.PRESENT;
                    case REMOVED -> Form.ABSENT;
                    case RENAMED -> Form.RENAMED;
                });
    }

    static Job changed(SmallRelease release) {
        return new Job(BILLING, release.part() == Part.CONSUMER ? PLACED : REFUNDED);
    }

    private static ReleasedCode of(SmallRelease release, Form form) {
        boolean inbox = release.inbox() == Inbox.WITH_INBOX;
        Class<?> mailer = ReleasedMethod.Mailer.class;
        Class<?> billing = inbox ? ReleasedMethod.Billing.class : Plain.Billing.class;
        if (release.part() == Part.CONSUMER) {
            return new ReleasedCode(
                    switch (form) {
                        case ABSENT -> List.of(mailer);
                        case PRESENT -> List.of(mailer, billing);
                        case RENAMED -> List.of(mailer, inbox ? Invoicing.class : Plain.Invoicing.class);
                    });
        }
        return new ReleasedCode(
                switch (form) {
                    case ABSENT ->
                        inbox
                                ? List.of(mailer, billing)
                                : List.of(mailer, Changing.Billing.class, WithoutRefunds.class, WithoutReturns.class);
                    case PRESENT ->
                        inbox
                                ? List.of(mailer, billing, ReleasedMethod.BillingOfRefunds.class)
                                : List.of(mailer, Changing.Billing.class, WithoutReturns.class);
                    case RENAMED ->
                        inbox
                                ? List.of(mailer, billing, BillingOfReturns.class)
                                : List.of(mailer, Changing.Billing.class, WithoutRefunds.class);
                });
    }

    Set<Job> jobs() {
        return methods()
                .map(method -> new Job(
                        Tables.consumer("@" + nameOf(method)),
                        method.getParameters()[0]
                                .getAnnotation(ConsumedEvent.class)
                                .type()))
                .collect(Collectors.toSet());
    }

    Stream<String> consumerNames() {
        return methods().map(ReleasedCode::nameOf);
    }

    private Stream<Method> methods() {
        return beans.stream()
                .flatMap(bean -> Stream.of(bean.getDeclaredMethods()))
                .filter(method -> method.isAnnotationPresent(Incoming.class))
                .filter(method -> !method.isAnnotationPresent(AbsentIn.class)
                        || !beans.contains(method.getAnnotation(AbsentIn.class).value()));
    }

    private static String nameOf(Method method) {
        Idempotent inbox = method.getAnnotation(Idempotent.class);
        return inbox == null ? method.getDeclaringClass().getSimpleName() : inbox.value();
    }

    @Outboxed(aggregate = Producer.AGGREGATE_TYPE, type = PLACED, channel = Settings.CHANNEL)
    public record Placed(@AggregateId String order) {}

    /** An application that fires a type does not leave it to another one. */
    @ApplicationScoped
    static class FiresPlacements {
        @Inject
        void prepare(jakarta.enterprise.event.Event<Placed> unused) {}
    }

    @ApplicationScoped
    static class Invoicing {
        @Incoming(Settings.CHANNEL)
        @Idempotent("invoicing")
        void on(@ConsumedEvent(type = PLACED) String payload) {
            ReleaseNode.current().call(INVOICING, payload);
        }
    }

    @ApplicationScoped
    static class BillingOfReturns {
        @Incoming(Settings.CHANNEL)
        @Idempotent("billing")
        void onReturn(@ConsumedEvent(type = REFUNDED) String payload) {
            ReleaseNode.current().call(INVOICING, payload);
        }
    }

    /** A consumer without the inbox is named after its class. */
    interface Plain {
        @ApplicationScoped
        class Billing {
            @Incoming(Settings.CHANNEL)
            void on(@ConsumedEvent(type = PLACED) String payload) {
                ReleaseNode.current().call(BILLING, payload);
            }
        }

        @ApplicationScoped
        class Invoicing {
            @Incoming(Settings.CHANNEL)
            void on(@ConsumedEvent(type = PLACED) String payload) {
                ReleaseNode.current().call(INVOICING, payload);
            }
        }
    }

    /** Its versions are one class, as in real releases. With another class, blue and green would have different code under one name. */
    interface Changing {
        @ApplicationScoped
        class Billing {
            @Incoming(Settings.CHANNEL)
            void on(@ConsumedEvent(type = PLACED) String payload) {
                ReleaseNode.current().call(BILLING, payload);
            }

            @Incoming(Settings.CHANNEL)
            @AbsentIn(WithoutRefunds.class)
            void onRefund(@ConsumedEvent(type = REFUNDED) String payload) {
                ReleaseNode.current().call(BILLING, payload);
            }

            @Incoming(Settings.CHANNEL)
            @AbsentIn(WithoutReturns.class)
            void onReturn(@ConsumedEvent(type = REFUNDED) String payload) {
                ReleaseNode.current().call(INVOICING, payload);
            }
        }
    }

    @Retention(RetentionPolicy.RUNTIME)
    @interface AbsentIn {
        Class<? extends Without> value();
    }

    /** Hides the methods that are absent from a release, before the outbox sees them. */
    abstract static class Without implements Extension {
        void hide(@Observes @Priority(1) ProcessAnnotatedType<Changing.Billing> type) {
            type.configureAnnotatedType()
                    .filterMethods(method -> method.getAnnotations(AbsentIn.class).stream()
                            .anyMatch(absent -> absent.value().isInstance(this)))
                    .forEach(AnnotatedMethodConfigurator::removeAll);
        }
    }

    public static class WithoutRefunds extends Without {}

    public static class WithoutReturns extends Without {}
}
