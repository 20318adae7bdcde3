package org.eeoutbox.relay.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.smallrye.config.SmallRyeConfigProviderResolver;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Vetoed;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.spi.DefinitionException;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessBeanAttributes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.spi.ConfigProviderResolver;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.eclipse.microprofile.reactive.messaging.spi.ConnectorLiteral;
import org.eeoutbox.AggregateId;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.Outboxed;
import org.eeoutbox.relay.engine.BrokerDestination;
import org.eeoutbox.relay.engine.Destinations;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With Weld and SmallRye Reactive Messaging, on the class path as it is. */
class ChannelExtensionTest {

    @Outboxed(aggregate = "order", type = "order.placed", channel = "orders")
    record OrderPlaced(@AggregateId String orderId) {}

    @Outboxed(aggregate = "order", type = "order.cancelled")
    record OrderCancelled(@AggregateId String orderId) {}

    /** Hidden from discovery, as in an archive that the container does not look into. */
    @Vetoed
    @Outboxed(aggregate = "order", type = "order.hidden", channel = "hidden")
    record Hidden(@AggregateId String orderId) {}

    static class HiddenFirer {
        @Inject
        Event<Hidden> hidden;
    }

    static class OrderFirer {
        @Inject
        Event<OrderPlaced> placed;

        @Inject
        Event<OrderCancelled> cancelled;
    }

    static class OwnEmitter {
        @Inject
        @Channel("orders")
        Emitter<String> mine;
    }

    static class OwnParameter {
        @Inject
        void take(@Channel("orders") Emitter<String> mine) {}
    }

    static class OwnReader {
        @Incoming("orders")
        void read(String text) {}
    }

    static class OwnWriter {
        @Outgoing("orders")
        String write() {
            return "";
        }
    }

    /** As in some deployments on GlassFish. */
    static class NoConfigBean implements Extension {
        void veto(@Observes ProcessBeanAttributes<? extends Config> bean) {
            bean.veto();
        }
    }

    private SeContainer container;

    private void start(String... keysAndValues) {
        start(new Class<?>[0], keysAndValues);
    }

    private void start(Class<?>[] beans, String... keysAndValues) {
        start(beans, Configured.with(keysAndValues));
    }

    private void start(Class<?>[] beans, Config config) {
        configure(config);
        container = ChosenBeans.initializer().addBeanClasses(beans).initialize();
    }

    private static void configure(Config config) {
        ConfigProviderResolver resolver = SmallRyeConfigProviderResolver.instance();
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        resolver.releaseConfig(resolver.getConfig(loader));
        resolver.registerConfig(config, loader);
    }

    @AfterEach
    void stop() {
        if (container != null) {
            container.close();
        }
        ConfigProviderResolver resolver = SmallRyeConfigProviderResolver.instance();
        resolver.releaseConfig(resolver.getConfig());
    }

    private static String[] connectorWide(String... more) {
        String[] common = {
            "mp.messaging.outgoing.orders.connector", "keeping-kafka",
            "mp.messaging.outgoing.outbox.connector", "keeping-kafka",
            "mp.messaging.connector.keeping-kafka.acks", "all",
            "mp.messaging.connector.keeping-kafka.value.serializer",
                    "org.apache.kafka.common.serialization.ByteArraySerializer",
        };
        String[] all = Arrays.copyOf(common, common.length + more.length);
        System.arraycopy(more, 0, all, common.length, more.length);
        return all;
    }

    @Test
    void findsTheChannelsOfEventClassesAndOfTheConfiguration() {
        start(connectorWide("outbox.channels", "extra", "mp.messaging.outgoing.extra.connector", "keeping-kafka"));
        ChannelExtension extension = container.getBeanManager().getExtension(ChannelExtension.class);
        assertThat(extension.channels()).containsExactlyInAnyOrder("extra", "orders", "outbox");
        assertThat(extension.settings()).isPresent();
    }

    @Test
    void publishesWithoutAConfigBean() {
        configure(Configured.with(connectorWide()));
        container = ChosenBeans.initializer().addExtensions(new NoConfigBean()).initialize();
        assertThat(container.select(Config.class).isUnsatisfied()).isTrue();

        assertThat(publisher().publish(event("orders"))).isNotDone();
        assertThat(keepingConnector().messages()).hasSize(1);
    }

    @Test
    void givesEachChannelAnEmitterOfItsOwnAndPassesOnTheAnswers() {
        start(connectorWide("mp.messaging.outgoing.outbox.topic", "shop.outbox"));
        BrokerDestination publisher = publisher();
        CompletionStage<Void> confirmed = publisher.publish(event("orders"));
        CompletionStage<Void> refused = publisher.publish(event("outbox"));

        List<Message<?>> messages = keepingConnector().messages();
        assertThat(messages)
                .extracting(message -> ((ProducerRecord<?, ?>) message.getPayload()).topic())
                .containsExactly("orders", "shop.outbox");
        assertThat(confirmed.toCompletableFuture()).isNotDone();

        messages.get(0).ack();
        messages.get(1).nack(new IllegalStateException("too large"));
        assertThat(confirmed.toCompletableFuture()).isCompleted();
        assertThat(refused.toCompletableFuture())
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withMessageContaining("too large");
    }

    /** What the connector had when it cancelled has no answer: the relay's time-out is for that. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "mp.messaging.outgoing.orders.topic",
                "MP_MESSAGING_OUTGOING_ORDERS_TOPIC",
                "MP_MESSAGING_OUTGOING_OUTBOX_TOPIC",
                "MP_MESSAGING_CONNECTOR_CANCELLING_KAFKA_TOPIC"
            })
    void aChannelThatTheConnectorHasCancelledIsConnectedToItAgain(String variable) {
        start(
                new Class<?>[0],
                Configured.with(
                        List.of(new Configured.Variable(variable, "by-variable")),
                        "mp.messaging.connector.cancelling-kafka.acks",
                        "all",
                        "mp.messaging.connector.cancelling-kafka.sasl.jaas.config",
                        "password=\\${not-a-key}",
                        "mp.messaging.connector.cancelling-kafka.value.serializer",
                        "org.apache.kafka.common.serialization.ByteArraySerializer",
                        "mp.messaging.outgoing.orders.connector",
                        "cancelling-kafka",
                        "mp.messaging.outgoing.outbox.connector",
                        "cancelling-kafka"));
        BrokerDestination publisher = publisher();
        CancellingConnector connector = container
                .select(CancellingConnector.class, ConnectorLiteral.of("cancelling-kafka"))
                .get();
        int before = connector.connections().size();
        String cancelled = connector.connections().get(0).startsWith("orders") ? "orders" : "outbox";

        CompletionStage<Void> swallowed = publisher.publish(event(cancelled));
        for (int i = 0; i < 3; i++) {
            assertThat(publisher.publish(event(cancelled)).toCompletableFuture())
                    .isCompleted();
        }
        assertThat(swallowed.toCompletableFuture()).isNotDone();
        assertThat(connector.connections())
                .hasSize(before + 1)
                .endsWith(connector.connections().get(0));
    }

    /** As with a login that is refused at first: Kafka's client may be of no use after that, but not the next one. */
    @Test
    void aLateRefusalIsNotOfTheClientThatHasTakenOver() {
        start(connectorWide());
        BrokerDestination publisher = publisher();
        KeepingConnector connector = keepingConnector();
        int wired = connector.connections();
        publisher.publish(event("orders"));
        publisher.publish(event("orders"));

        connector.messages().get(0).nack(new SaslAuthenticationException("who?"));
        publisher.publish(event("orders"));
        assertThat(connector.connections()).isEqualTo(wired + 1);

        connector.messages().get(1).nack(new SaslAuthenticationException("who?"));
        publisher.publish(event("orders"));
        assertThat(connector.connections()).isEqualTo(wired + 1);

        connector.messages().get(2).nack(new SaslAuthenticationException("who?"));
        publisher.publish(event("orders"));
        assertThat(connector.connections()).isEqualTo(wired + 2);

        publisher.publish(event("orders"));
        connector.messages().get(4).nack(new SaslAuthenticationException("who?"));
        connector.messages().get(5).ack();
        publisher.publish(event("orders"));
        assertThat(connector.connections()).as("it has worked").isEqualTo(wired + 2);
    }

    @Test
    void aClientThatCannotBeReplacedIsUsedOn() {
        start(connectorWide());
        BrokerDestination publisher = publisher();
        KeepingConnector connector = keepingConnector();
        publisher.publish(event("orders"));
        connector.takeNoMoreConnections();
        connector.messages().get(0).nack(new TimeoutException("no broker"));
        publisher.publish(event("orders"));
        assertThat(connector.messages()).hasSize(2);
    }

    /** As while its broker is away: the same events, given to it again and again, would fill the memory. */
    @Test
    void anEventThatTheConnectorStillHasIsNotGivenToItAgain() {
        start(connectorWide());
        BrokerDestination publisher = publisher();
        KeepingConnector connector = keepingConnector();
        OutboxEvent event = event("orders");
        CompletionStage<Void> timedOut = publisher.publish(event);
        CompletionStage<Void> again = publisher.publish(event);
        assertThat(connector.messages()).hasSize(1);

        connector.messages().get(0).nack(new IllegalStateException("broker away"));
        assertThat(again.toCompletableFuture()).isCompletedExceptionally();
        assertThat(timedOut.toCompletableFuture()).isNotDone();

        CompletionStage<Void> anew = publisher.publish(event);
        connector.messages().get(1).ack();
        assertThat(anew.toCompletableFuture()).isCompleted();
    }

    @Test
    void anEventThatTheConnectorHasLostIsGivenToItAgain() {
        start(connectorWide());
        BrokerDestination publisher = publisher();
        KeepingConnector connector = keepingConnector();
        OutboxEvent lost = event("orders");
        CompletionStage<Void> timedOut = publisher.publish(lost);
        publisher.publish(event("orders"));
        connector.messages().get(1).ack();

        CompletionStage<Void> again = publisher.publish(lost);
        connector.messages().get(0).ack();
        assertThat(timedOut.toCompletableFuture()).as("only late").isCompleted();
        assertThat(again.toCompletableFuture()).isNotDone();
        connector.messages().get(2).ack();
        assertThat(again.toCompletableFuture()).isCompleted();
    }

    /** What it has lost it may never be asked for again: another node may have published it. */
    @Test
    void aConnectorIsReplacedForItsSilenceAndNotForWhatItHasLost() {
        start(connectorWide());
        AtomicLong now = new AtomicLong();
        Instance<Object> beans = container.getBeanManager().createInstance();
        ChannelSettings orders = new ChannelSettings("orders", "keeping-kafka", Configured.bound(connectorWide()));
        ChannelSender sender = new ChannelSender(
                orders,
                "/shop",
                new ChannelConnector(orders, beans, null),
                new ConnectorBuffer(Duration.ofSeconds(10), now::get));
        KeepingConnector connector = keepingConnector();
        int wired = connector.connections();
        sender.publish(event("orders"));
        sender.publish(event("orders"));
        connector.messages().get(1).ack();
        now.addAndGet(Duration.ofSeconds(11).toNanos());
        sender.publish(event("orders"));
        assertThat(connector.connections()).isEqualTo(wired);

        now.addAndGet(Duration.ofSeconds(21).toNanos());
        sender.publish(event("orders"));
        assertThat(connector.connections()).isEqualTo(wired + 1);
    }

    @Test
    void anEventThatWasRepairedIsGivenToTheConnectorAgain() {
        start(connectorWide());
        BrokerDestination publisher = publisher();
        KeepingConnector connector = keepingConnector();
        OutboxEvent broken = event("orders");
        publisher.publish(broken);
        CompletionStage<Void> repaired = publisher.publish(event(broken.id(), "orders", "[]"));
        assertThat(connector.messages()).hasSize(2);
        connector.messages().get(0).ack();
        assertThat(repaired.toCompletableFuture()).isNotDone();
        connector.messages().get(1).ack();
        assertThat(repaired.toCompletableFuture()).isCompleted();
    }

    /** SmallRye takes "kafka" for "smallrye-kafka". */
    @Test
    void aConnectorWithoutTheBeginningOfItsNameIsFoundAgain() {
        start(
                "mp.messaging.connector.short-kafka.acks", "all",
                "mp.messaging.connector.short-kafka.value.serializer",
                        "org.apache.kafka.common.serialization.ByteArraySerializer",
                "mp.messaging.outgoing.orders.connector", "short-kafka",
                "mp.messaging.outgoing.outbox.connector", "short-kafka");
        BrokerDestination publisher = publisher();
        KeepingConnector connector = container
                .select(ShortNamedConnector.class, ConnectorLiteral.of("smallrye-short-kafka"))
                .get();
        int wired = connector.connections();
        publisher.publish(event("orders"));
        connector.messages().get(0).nack(new TimeoutException("no broker"));
        publisher.publish(event("orders"));
        assertThat(connector.connections()).isEqualTo(wired + 1);
        assertThat(connector.messages()).hasSize(2);
    }

    @Test
    void aChannelThatWillNotDoFailsTheDeployment() {
        assertThatThrownBy(() -> start(connectorWide("mp.messaging.outgoing.orders.retries", "0")))
                .satisfies(thrown -> assertThat(problem(thrown))
                        .hasMessageContaining("'mp.messaging.outgoing.orders.retries' is '0'"));
    }

    @Test
    void aChannelWithoutAConnectorFailsTheDeployment() {
        assertThatThrownBy(() -> start(new Class<?>[] {OrderFirer.class}))
                .satisfies(thrown -> assertThat(problem(thrown)).hasMessageContaining("no connector"));
    }

    @Test
    void aMappedEventClassBringsItsChannel() {
        start(connectorWide(
                "outbox.event.\"com.acme.Shipped\".channel",
                "shipments",
                "mp.messaging.outgoing.shipments.connector",
                "keeping-kafka"));
        ChannelExtension extension = container.getBeanManager().getExtension(ChannelExtension.class);
        assertThat(extension.channels()).containsExactlyInAnyOrder("orders", "outbox", "shipments");
    }

    @Test
    void aMappingThatCannotBeReadFailsTheDeployment() {
        assertThatThrownBy(() -> start(connectorWide("outbox.event.com.acme.Shipped.channel", "shipments")))
                .satisfies(thrown ->
                        assertThat(problem(thrown)).hasMessageContaining("'outbox.event.com.acme.Shipped.channel'"));
    }

    @ParameterizedTest
    @ValueSource(classes = {OwnEmitter.class, OwnParameter.class, OwnWriter.class})
    void anApplicationThatUsesAChannelOfTheOutboxFailsTheDeployment(Class<?> user) {
        assertThatThrownBy(() -> start(new Class<?>[] {user, OrderFirer.class}, connectorWide()))
                .satisfies(thrown -> assertThat(problem(thrown))
                        .hasMessageContaining("'orders' belongs to the outbox")
                        .hasMessageContaining("Fire an @Outboxed event")
                        .hasMessageContaining(user.getName()));
    }

    @Test
    void theChannelOfAClassThatIsNotFiredIsLeftToTheApplicationsEmitter() {
        start(new Class<?>[] {OwnEmitter.class}, connectorWide());
        ChannelExtension extension = container.getBeanManager().getExtension(ChannelExtension.class);

        assertThat(extension.channels()).containsExactly("outbox");
        assertThat(extension.unpublishedChannels(getClass().getClassLoader())).containsExactly("orders");
    }

    @Test
    void aConsumerMakesAChannelWithoutAConnectorLocal() {
        start(
                new Class<?>[] {OwnReader.class},
                Arrays.stream(connectorWide()).skip(2).toArray(String[]::new));

        ChannelExtension extension = container.getBeanManager().getExtension(ChannelExtension.class);
        assertThat(extension.channels()).filteredOn(extension::isLocal).containsExactly("orders");
    }

    @Test
    void findsTheChannelOfAClassThatIsOnlyInjectedAsAnEvent() {
        start(
                new Class<?>[] {HiddenFirer.class},
                connectorWide("mp.messaging.outgoing.hidden.connector", "keeping-kafka"));
        ChannelExtension extension = container.getBeanManager().getExtension(ChannelExtension.class);
        assertThat(extension.channels()).contains("hidden");
    }

    @Test
    void aSendTimeoutThatIsTooShortFailsTheDeployment() {
        assertThatThrownBy(() -> start(connectorWide("outbox.relay.send-timeout", "PT10S")))
                .satisfies(thrown ->
                        assertThat(problem(thrown)).hasMessageContaining("'outbox.relay.send-timeout' is 'PT10S'"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"off", "external"})
    void whereOthersPublishNothingIsCheckedAndThereIsNoEmitter(String mode) {
        start("outbox.relay", mode);
        ChannelExtension extension = container.select(ChannelExtension.class).get();
        assertThat(extension.channels()).isEmpty();
        assertThat(extension.settings()).isEmpty();
        assertThat(container.select(EmitterHolder.class, Any.Literal.INSTANCE).isUnsatisfied())
                .isTrue();
    }

    private BrokerDestination publisher() {
        ChannelExtension extension = container.select(ChannelExtension.class).get();
        Destinations all = extension.destinations(container.getBeanManager().createInstance());
        return event -> ((BrokerDestination) all.byChannel().apply(event.channel())).publish(event);
    }

    private KeepingConnector keepingConnector() {
        return container
                .select(KeepingConnector.class, ConnectorLiteral.of("keeping-kafka"))
                .get();
    }

    private static Throwable problem(Throwable thrown) {
        assertThat(thrown).isInstanceOfAny(DefinitionException.class, OutboxConfigurationException.class);
        Throwable problem = thrown;
        while (!(problem instanceof OutboxConfigurationException) && problem.getCause() != null) {
            problem = problem.getCause();
        }
        return problem;
    }

    private static OutboxEvent event(String channel) {
        return event(UUID.randomUUID(), channel, "{}");
    }

    private static OutboxEvent event(UUID id, String channel, String json) {
        OutboxMessage message = OutboxMessage.about("order", "42")
                .type("order.placed")
                .channel(channel)
                .json(json)
                .build();
        return new OutboxEvent(id, message, OptionalLong.of(1), OptionalLong.of(0), Instant.EPOCH, 0, 1);
    }
}
