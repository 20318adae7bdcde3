package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.transaction.UserTransaction;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.EventFormat;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.Outboxed;
import org.eeoutbox.Sensitive;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Deployment;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A service that shares its event classes with others needs settings only for those that it uses. */
@NullMarked
@Tag("full")
public class SharedJarTest {
    private static final String KAFKA = "outbox-kafka";
    private static final String ORDERS_IN = "mp.messaging.incoming.orders.connector";
    private static final String CARDS_OUT = "mp.messaging.outgoing.cards.connector";
    private static final String NO_FORMAT = "add outbox-avro";

    public interface DomainEvent {}

    @Outboxed(aggregate = "order", type = "ordered", channel = "orders")
    public record Ordered(@AggregateId String id) implements DomainEvent {}

    @Outboxed(aggregate = "order", type = "cancelled", channel = "orders")
    public record Cancelled(@AggregateId String id) implements DomainEvent {}

    @Outboxed(aggregate = "parcel", type = "shipped", channel = "parcels")
    public record Shipped(@AggregateId String id) implements DomainEvent {}

    @Outboxed(aggregate = "card", type = "charged", channel = "cards")
    public record Charged(@AggregateId String id, @Sensitive String number) implements DomainEvent {}

    @EventFormat("avro")
    @Outboxed(aggregate = "card", type = "scored", channel = "cards")
    public record Scored(@AggregateId String id) implements DomainEvent {}

    @Outboxed(aggregate = "card", type = "barred", channel = "cards")
    public record Barred(@AggregateId String id, Reason reason) {}

    /** JSON-B would omit the field. */
    public static class Reason {
        private final String text;

        Reason(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }

    @Singleton
    public static class Mailer {
        final List<Ordered> received = new ArrayList<>();

        @Incoming("orders")
        public void on(Ordered event) {
            received.add(event);
        }

        public List<Ordered> received() {
            return received;
        }
    }

    public static class FiresShipped {
        @Inject
        FiresShipped(Event<Shipped> unused) {}
    }

    public static class FiresDomainEvents {
        @Inject
        FiresDomainEvents(Event<DomainEvent> unused) {}
    }

    public static class FiresAnything {
        final Event<Object> events;

        @Inject
        FiresAnything(Event<Object> events) {
            this.events = events;
        }
    }

    public abstract static class CardConsumer<T> {
        @Incoming("cards")
        public void on(T event) {}
    }

    public static class ConsumesScored extends CardConsumer<Scored> {}

    public static class ConsumesDomainEvents extends CardConsumer<DomainEvent> {}

    private final Container container = new Container();

    @AfterEach
    void stop() {
        container.close();
    }

    @Test
    void aConsumerNeedsNoSettingsForOtherClassesAndCannotFireThem() throws Exception {
        TestOutbox outbox = start(
                Map.of(ORDERS_IN, KAFKA),
                Mailer.class,
                Ordered.class,
                Shipped.class,
                Charged.class,
                Scored.class,
                Barred.class);

        outbox.receive("orders", new Ordered("1"));

        assertThat(bean(Mailer.class).received()).containsExactly(new Ordered("1"));
        assertThatThrownBy(() -> fire(outbox, new Shipped("1"))).hasMessageContaining("no channel 'parcels'");
        assertThatThrownBy(() -> fire(outbox, new Ordered("1"))).hasMessageContaining("no channel 'orders'");
        assertThatThrownBy(() -> append(outbox, "parcels")).hasMessageContaining("mp.messaging.outgoing.parcels.");
        assertThat(outbox.committed()).isEmpty();
    }

    @Test
    void aClassThatLacksASettingIsRefusedEachTimeItIsFired() throws Exception {
        TestOutbox outbox = start(Map.of(CARDS_OUT, KAFKA), Scored.class, Barred.class);

        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> fire(outbox, new Scored("1"))).hasMessageContaining(NO_FORMAT);
            assertThatThrownBy(() -> fire(outbox, new Barred("1", new Reason("lost"))))
                    .hasMessageContaining("JSON-B omits");
        }
        assertThat(outbox.committed()).isEmpty();
    }

    @Test
    void aClassThatTheChannelsSerializerCannotPublishIsNotStored() throws Exception {
        TestOutbox outbox = start(
                Map.of(
                        "mp.messaging.outgoing.parcels.connector",
                        KAFKA,
                        "mp.messaging.outgoing.parcels.value.serializer",
                        "com.acme.RegistrySerializer"),
                Shipped.class);

        assertThatThrownBy(() -> fire(outbox, new Shipped("1"))).hasMessageContaining("has no format that a Kafka");
        assertThat(outbox.committed()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(classes = {DomainEvent.class, Object.class})
    void aClassThatASupertypeCouldFireIsRefused(Class<?> supertype, @TempDir Path folder) throws Exception {
        try (URLClassLoader war = serviceThatFires(supertype, folder)) {
            Class<?>[] classes = {war.loadClass("Service"), Shipped.class, Scored.class};

            assertThatThrownBy(() -> start(Map.of(CARDS_OUT, KAFKA), classes))
                    .hasMessageContainingAll("Scored", NO_FORMAT, "outbox.never-fired")
                    .hasMessageContainingAll(
                            "Shipped", "of Service", "'parcels' has no connector", "outgoing.parcels.connector");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "mp.messaging.outgoing.parcels.connector, outbox-kafka",
        "outbox.never-fired, org.eeoutbox.testing.junit.SharedJarTest$Shipped",
        "outbox.never-fired, 'com.acme, org.eeoutbox.testing.junit.SharedJarTest.Shipped'",
        "outbox.never-fired, org.eeoutbox.testing.*"
    })
    void eitherAdviceLetsSuchAServiceDeploy(String key, String value, @TempDir Path folder) throws Exception {
        try (URLClassLoader war = serviceThatFires(DomainEvent.class, folder)) {
            TestOutbox outbox =
                    start(Map.of(key, value), war.loadClass("Service"), Mailer.class, Ordered.class, Shipped.class);
            fire(outbox, new Ordered("1"));
            outbox.relay();

            assertThat(bean(Mailer.class).received()).containsExactly(new Ordered("1"));
        }
    }

    @Test
    void theOtherClassesOfAConsumedChannelAreAnotherServices(@TempDir Path folder) throws Exception {
        try (URLClassLoader war = serviceThatFires(DomainEvent.class, folder)) {
            TestOutbox outbox = start(
                    Map.of(ORDERS_IN, KAFKA), war.loadClass("Service"), Mailer.class, Ordered.class, Cancelled.class);
            outbox.receive("orders", new Ordered("1"));

            assertThat(bean(Mailer.class).received()).containsExactly(new Ordered("1"));
        }
    }

    @Test
    void aClassThatIsInjectedItselfCannotBeExempted() {
        assertThatThrownBy(() -> start(Map.of("outbox.never-fired", "org.eeoutbox"), FiresShipped.class, Shipped.class))
                .hasStackTraceContaining("'parcels', which has no connector");
    }

    /** A servlet or a resource without a scope may fire it, and CDI does not discover those. */
    @Test
    void aClassOfTheWarItselfAlwaysNeedsItsChannel(@TempDir Path war) throws Exception {
        try (URLClassLoader classes = compile(war.resolve("WEB-INF/classes"), "Own", """
                @org.eeoutbox.Outboxed(aggregate = "a", type = "own", channel = "own")
                public record Own(@org.eeoutbox.AggregateId String id) {}
                """)) {
            assertThatThrownBy(() -> start(Map.of(), classes.loadClass("Own")))
                    .hasStackTraceContaining("'own', which has no connector");
        }
    }

    @Test
    void aChannelWithADestinationIsCapturedAndRelayedWithoutAnInjectedEvent() throws Exception {
        TestOutbox outbox = start(
                Map.of("mp.messaging.outgoing.parcels.connector", KAFKA), Mailer.class, Ordered.class, Shipped.class);

        fire(outbox, new Ordered("local"));
        fire(outbox, new Shipped("manager"));
        outbox.inTransaction(() -> events().select(Shipped.class).fire(new Shipped("selected")));
        outbox.inTransaction(() -> events().select(DomainEvent.class).fire(new Shipped("supertype")));
        append(outbox, "parcels");
        outbox.relay();

        assertThat(bean(Mailer.class).received()).containsExactly(new Ordered("local"));
        assertThat(outbox.published())
                .extracting(OutboxMessage::aggregateId)
                .contains("manager", "selected", "supertype", "appended");
        assertThat(outbox.pending()).isEmpty();
    }

    @Test
    void aServerWithoutARelayStoresEveryClass() throws Exception {
        container.start(deployment(Shipped.class), Map.of("outbox.relay", "off"));
        UserTransaction transaction = bean(UserTransaction.class);

        transaction.begin();
        events().fire(new Shipped("1"));
        transaction.commit();

        try (var connection = container.dataSource().getConnection();
                var query = connection.prepareStatement("SELECT 1 FROM outbox_event WHERE channel = 'parcels'");
                var rows = query.executeQuery()) {
            assertThat(rows.next()).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {FiresShipped.class, FiresDomainEvents.class, FiresAnything.class})
    void aFiredClassNeedsItsChannelAtDeployment(Class<?> producer) {
        assertThatThrownBy(() -> start(Map.of(), producer, Shipped.class))
                .hasStackTraceContaining("'parcels', which has no connector");
    }

    @ParameterizedTest
    @ValueSource(classes = {FiresAnything.class, ConsumesScored.class, ConsumesDomainEvents.class})
    void aFiredOrConsumedClassNeedsItsFormatAtDeployment(Class<?> user) {
        String connector = user == FiresAnything.class ? CARDS_OUT : "mp.messaging.incoming.cards.connector";

        assertThatThrownBy(() -> start(Map.of(connector, KAFKA), user, Scored.class))
                .hasStackTraceContaining(NO_FORMAT);
    }

    private TestOutbox start(Map<String, String> settings, Class<?>... classes) throws Exception {
        container.start(deployment(classes), settings);
        return new TestOutbox(container);
    }

    private static Deployment deployment(Class<?>... classes) {
        return Deployment.of(SharedJarTest.class).change(List.of(classes), List.of());
    }

    private <T> T bean(Class<T> type) {
        return container.beans().select(type).get();
    }

    private static Event<Object> events() {
        return CDI.current().getBeanManager().getEvent();
    }

    private static void fire(TestOutbox outbox, Object event) {
        outbox.inTransaction(() -> events().fire(event));
    }

    private void append(TestOutbox outbox, String channel) {
        outbox.inTransaction(() -> bean(Outbox.class)
                .append(OutboxMessage.about("parcel", "appended")
                        .type("shipped")
                        .channel(channel)
                        .build()));
    }

    private static URLClassLoader compile(Path folder, String name, String source) throws Exception {
        Path file = Files.writeString(Files.createDirectories(folder).resolve(name + ".java"), source);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", file.toString()))
                .isZero();
        return new URLClassLoader(new URL[] {folder.toUri().toURL()}, SharedJarTest.class.getClassLoader());
    }

    private static URLClassLoader serviceThatFires(Class<?> type, Path folder) throws Exception {
        return compile(folder, "Service", """
                public class Service {
                    @jakarta.inject.Inject jakarta.enterprise.event.Event<%s> events;
                }
                """.formatted(type.getCanonicalName()));
    }
}
