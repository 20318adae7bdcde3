package org.eeoutbox.relay.channel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.smallrye.mutiny.Multi;
import io.smallrye.reactive.messaging.MessageConverter;
import io.smallrye.reactive.messaging.connector.InboundConnector;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.inject.Inject;
import jakarta.json.bind.JsonbBuilder;
import java.io.IOException;
import java.lang.reflect.Type;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.function.Predicate;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.Deserializer;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.spi.ConfigProviderResolver;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.spi.Connector;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.consumer.ConsumerSupport;
import org.eeoutbox.internal.consumer.DatabaseError;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.SharedTransaction;
import org.eeoutbox.relay.consumer.ConsumerChannel;
import org.eeoutbox.relay.consumer.ConsumerRegistry;
import org.eeoutbox.relay.delivery.TestLog;
import org.eeoutbox.relay.delivery.call.CallFailureClassifier;
import org.eeoutbox.relay.delivery.call.ChannelDeliveries;
import org.eeoutbox.relay.delivery.isolation.CallAdmission;
import org.eeoutbox.relay.delivery.park.ParkedCopy;
import org.eeoutbox.relay.delivery.route.Routes;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Failure;
import org.eeoutbox.relay.delivery.schedule.CallSupervision;
import org.eeoutbox.spi.AesGcmProtector;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which methods the outbox takes over from SmallRye, and what they receive; in Weld. */
class TypedConsumersTest {

    private static final List<Object> RECEIVED = new CopyOnWriteArrayList<>();
    private static final Map<String, Config> SUBSCRIBED = new ConcurrentHashMap<>();
    private static final String IN = "mp.messaging.incoming.in.";

    @ConsumedEvent(type = "paid", version = 2)
    public record Paid(int amount) {}

    @ConsumedEvent(type = "card")
    public sealed interface Card {}

    public record Barred(int amount) implements Card {}

    public record Issued(int amount) implements Card {}

    public record Plain(int amount) {}

    abstract static class Generic<T> {
        @Incoming("outbox")
        void on(T event) {
            RECEIVED.add(event);
        }
    }

    static class Typed extends Generic<Paid> {
        @Incoming("outbox")
        void card(Card event) {
            RECEIVED.add(event);
        }
    }

    static class Raw {
        @Incoming("outbox")
        CompletionStage<Void> first(Message<String> text) {
            return text.nack(new IOException(text.getPayload()));
        }

        @Incoming("outbox")
        void second(byte[] bytes) {
            RECEIVED.add(bytes.length);
        }
    }

    static class InMemory {
        @Inject
        @Channel("memory")
        Emitter<Plain> emitter;

        @Incoming("memory")
        void on(Plain event) {
            RECEIVED.add(event);
        }
    }

    static class Pojo {
        @Incoming("in")
        void on(Plain event) {
            RECEIVED.add(event);
        }
    }

    static class PojoAndBytes extends Pojo {
        @Incoming("in")
        void bytes(byte[] bytes) {
            RECEIVED.add(new String(bytes, UTF_8));
        }
    }

    public static class Length implements Deserializer<Plain> {
        @Override
        public Plain deserialize(String topic, byte[] value) {
            return new Plain(value.length);
        }
    }

    static class Converting implements MessageConverter {
        @Override
        public boolean canConvert(Message<?> message, Type target) {
            return false;
        }

        @Override
        public Message<?> convert(Message<?> message, Type target) {
            return message;
        }
    }

    static class OwnTopic {
        @Incoming("orders")
        @Idempotent("billing")
        void on(String event) {}
    }

    static class Other {
        static class Raw {
            @Incoming("outbox")
            void on(String event) {}
        }
    }

    static class Misspelt {
        @Incoming("ordres")
        void on(Paid event) {}
    }

    static class OfKafka {
        @Incoming("outbox")
        void on(ConsumerRecord<String, String> event) {}
    }

    @Idempotent("same")
    static class Overlapping {
        @Incoming("outbox")
        void one(Card event) {}

        @Incoming("outbox")
        void two(Barred event) {}
    }

    @Connector("keeping-kafka")
    static class Source implements InboundConnector {
        @Override
        public Flow.Publisher<? extends Message<?>> getPublisher(Config config) {
            SUBSCRIBED.put(config.getValue("channel-name", String.class), config);
            return Multi.createFrom().item(Message.of(new Plain(7)));
        }
    }

    @Connector("outbox-keeping-kafka")
    static class OwnSource extends Source {}

    static class IdempotentPojo {
        @Incoming("in")
        @Idempotent("billing")
        void on(Plain event) {}
    }

    static class Renamed extends IdempotentPojo {
        @Override
        @Incoming("in")
        @Idempotent("shipping")
        void on(Plain event) {}
    }

    @Idempotent("audit")
    static class NamedOnTheBean extends Pojo {}

    /** The inbox's part, which the server suites cover. */
    static class JsonOnly implements ConsumerSupport {
        @Override
        public Envelope read(Object message) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Object fromJson(byte[] payload, Type type) {
            return JsonbBuilder.create().fromJson(new String(payload, UTF_8), type);
        }

        @Override
        public void skip(EventMetadata event, String channel, String consumer) {}

        @Override
        public boolean checksOrder(EventMetadata event, String consumer) {
            return false;
        }

        @Override
        public boolean rejectsGaps(String consumer) {
            return false;
        }

        @Override
        public boolean hasProcessed(EventMetadata event, String channel, String consumer) {
            return false;
        }

        @Override
        public void expect(EventMetadata event, String channel, String consumer) {}

        @Override
        public void drop(EventMetadata event, String channel, String consumer) {}

        @Override
        public void failed(String consumer) {}

        @Override
        public Envelope unwrap(Envelope event) {
            return event;
        }

        @Override
        public boolean hasFired(String channel, OutboxMessage message) {
            return false;
        }

        @Override
        public boolean isDatabaseAvailable() {
            return true;
        }

        @Override
        public boolean resetTransaction() {
            return false;
        }

        @Override
        public DatabaseError classify(SQLException error) {
            return DatabaseError.OTHER;
        }

        @Override
        public boolean share(Predicate<SharedTransaction> batch) {
            throw new UnsupportedOperationException();
        }
    }

    private SeContainer container;

    /** The event classes of {@link ChannelExtensionTest} bring the channels "orders" and "outbox". */
    private ConsumerRegistry start(List<Class<?>> beans, String... keysAndValues) {
        ConfigProviderResolver resolver = ConfigProviderResolver.instance();
        resolver.releaseConfig(resolver.getConfig());
        String[] all = Stream.concat(
                        Stream.of("mp.messaging.outgoing.orders.connector", "keeping-kafka"), Stream.of(keysAndValues))
                .toArray(String[]::new);
        resolver.registerConfig(Configured.channel(all), Thread.currentThread().getContextClassLoader());
        container = ChosenBeans.initializer()
                .addBeanClasses(JsonOnly.class, Source.class)
                .addBeanClasses(beans.toArray(Class<?>[]::new))
                .initialize();
        return container.select(ChannelExtension.class).get().registry(container);
    }

    @AfterEach
    void stop() {
        if (container != null) {
            container.close();
        }
        ConfigProviderResolver.instance().releaseConfig(ConfigProvider.getConfig());
        RECEIVED.clear();
        SUBSCRIBED.clear();
    }

    private static void deliver(ConsumerRegistry registry, Envelope event) throws Exception {
        Optional<Throwable> failure = attempt(registry, "outbox", event);
        if (failure.isPresent()) {
            throw (Exception) failure.get();
        }
    }

    /** One delivery on this thread, and its failure. */
    private static Optional<Throwable> attempt(ConsumerRegistry registry, String name, Envelope event) {
        ConsumerChannel channel = registry.channels().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
        Routes routes = new Routes(registry, () -> null, true, System::nanoTime);
        CallFailureClassifier classifier =
                new CallFailureClassifier(registry, routes, () -> false, /* repeats= */ false);
        return new ChannelDeliveries(
                        channel,
                        routes,
                        classifier,
                        List.of(),
                        null,
                        CallAdmission.unlimited(System::nanoTime),
                        System::nanoTime)
                .received(() -> channel.identify(event))
                .run(CallSupervision.NONE)
                .failure()
                .map(Failure::cause);
    }

    private static Envelope event(String type, int version, String subtype, String amount) {
        return new Envelope(
                EventMetadata.of(
                        Map.of("id", "1", "type", type, "schemaversion", "" + version),
                        Map.of(Outboxed.SUBTYPE_HEADER, subtype)),
                ("{\"amount\":" + amount + "}").getBytes(UTF_8));
    }

    @Test
    void aMessageChoosesOnlyAmongTheDeclaredClasses() throws Exception {
        ConsumerRegistry registry = start(List.of(Typed.class));

        deliver(registry, event("paid", 2, Plain.class.getName(), "1"));
        deliver(registry, event("card", 9, "TypedConsumersTest.Issued", "2"));
        deliver(registry, event(Plain.class.getName(), 1, "", "3"));
        assertThatThrownBy(() -> deliver(registry, event("card", 1, "TypedConsumersTest.Plain", "4")))
                .hasMessageContaining("cannot be read as");

        assertThat(RECEIVED).containsExactly(new Paid(1), new Issued(2));
    }

    @Test
    void anEventThatCannotBeDecodedFailsWithTheFixAndWithoutItsPayload() {
        ConsumerRegistry registry = start(List.of(Typed.class), "outbox.consumer.outbox.unknown-types", "FAIL");
        EventMetadata encrypted =
                EventMetadata.of(Map.of("type", "paid", "datacontenttype", AesGcmProtector.CONTENT_TYPE), Map.of());

        Map.of(
                        event("paid", 1, "", "1"),
                        "Add an Upcaster bean from version 1",
                        event("paid", 3, "", "1"),
                        "Upgrade the consumer",
                        event("paid", 2, "", "\"secret\""),
                        "cannot be read as",
                        event("new\nline", 1, "", "1"),
                        "takes events of type 'new?line'",
                        new Envelope(encrypted, new byte[40]),
                        "Add the producer's key",
                        new Envelope(EventMetadata.of(Map.of(), Map.of()), new byte[0]),
                        "ce_type")
                .forEach((event, text) -> assertThatThrownBy(() -> deliver(registry, event))
                        .hasMessageContaining(text)
                        .hasMessageNotContaining("secret")
                        .hasNoCause());
        assertThat(RECEIVED).isEmpty();
    }

    @Test
    void aNackFailsTheDeliveryButNotTheOtherConsumers() {
        ConsumerRegistry registry = start(List.of(Raw.class));

        assertThatThrownBy(() -> deliver(registry, event("any", 1, "", "1")))
                .isInstanceOf(IOException.class)
                .hasMessage("{\"amount\":1}");
        assertThat(RECEIVED).containsExactly(12);
    }

    @Test
    void inMemoryChannelsAndOwnDeserializersStayWithReactiveMessaging() {
        ConsumerRegistry registry = start(
                List.of(Raw.class, InMemory.class, Pojo.class),
                IN + "connector",
                "keeping-kafka",
                IN + "value.deserializer",
                "com.acme.Own");

        container.select(InMemory.class).get().emitter.send(new Plain(1));

        assertThat(registry.channelNames()).containsExactly("outbox");
        await().untilAsserted(() -> assertThat(RECEIVED).containsExactlyInAnyOrder(new Plain(7), new Plain(1)));
        assertThat(SUBSCRIBED.get("in").getPropertyNames()).doesNotContain("group.id");
    }

    @Test
    void aChannelsDeserializerServesEveryMethodThatDoesNotAskForBytes() {
        ConsumerRegistry registry = start(
                List.of(Raw.class, OwnSource.class, PojoAndBytes.class),
                IN + "connector",
                "outbox-keeping-kafka",
                IN + "group.id",
                "mine",
                IN + "value.deserializer",
                Length.class.getName());
        EventMetadata metadata = ParkedCopy.metadata(Map.of("outbox.topic", "in", "ce.id", "1"));

        assertThat(attempt(registry, "in", new Envelope(metadata, "abc".getBytes(UTF_8))))
                .isEmpty();

        assertThat(RECEIVED).containsExactlyInAnyOrder(new Plain(3), "abc");
    }

    @Test
    void anOwnConverterKeepsAConsumerWithReactiveMessaging() {
        assertThat(start(List.of(Raw.class, Pojo.class, Converting.class), IN + "connector", "keeping-kafka")
                        .channelNames())
                .containsExactly("outbox");
    }

    @Test
    void incomingChannelsGetDefaultsAndExplicitSettingsWin() {
        start(
                List.of(Raw.class, Pojo.class, OwnTopic.class),
                "outbox.messaging.derived-names",
                "true",
                IN + "connector",
                "keeping-kafka",
                IN + "group.id",
                "mine",
                "mp.messaging.connector.keeping-kafka.bootstrap.servers",
                "other:9092",
                "mp.messaging.outgoing.orders.sasl.mechanism",
                "PLAIN");

        assertThat(attributes("in")).containsEntry("group.id", "mine").containsEntry("auto.offset.reset", "earliest");
        assertThat(attributes("orders-loopback"))
                .containsEntry("group.id", "billing.orders")
                .containsEntry("topic", "orders")
                .containsEntry("bootstrap.servers", "kafka:9092")
                .containsEntry("sasl.mechanism", "PLAIN")
                .doesNotContainKey("acks");
    }

    @ParameterizedTest
    @CsvSource({
        "outbox-keeping-kafka, false, retry, false",
        "outbox-keeping-kafka, true, retry, true",
        "outbox-keeping-kafka, false, park, true",
        "keeping-kafka, false, retry, true"
    })
    void aViewHasNoGroupUnlessItsNodesShareState(String connector, boolean inbox, String onFailure, boolean grouped) {
        start(
                List.of(Raw.class, OwnSource.class, inbox ? IdempotentPojo.class : Pojo.class),
                "outbox.messaging.derived-names",
                "true",
                IN + "connector",
                connector,
                IN + "commit-strategy",
                "ignore",
                "outbox.consumer.in.on-failure",
                onFailure);

        assertThat(attributes("in").containsKey("group.id")).isEqualTo(grouped);
    }

    /** No consumer has that name, but existing groups do. Another one would read the topic again. */
    @Test
    void theDefaultGroupComesFromTheAnnotationsBesideIncoming() {
        start(
                List.of(Raw.class, Renamed.class, NamedOnTheBean.class),
                "outbox.messaging.derived-names",
                "true",
                IN + "connector",
                "keeping-kafka");

        assertThat(attributes("in")).containsEntry("group.id", "billing.in");
    }

    private static Map<String, String> attributes(String channel) {
        Config config = SUBSCRIBED.get(channel);
        Map<String, String> attributes = new HashMap<>();
        config.getPropertyNames().forEach(name -> attributes.put(name, config.getValue(name, String.class)));
        return attributes;
    }

    @ParameterizedTest
    @CsvSource({"client.id, true", "group.id, false"})
    void aGroupThatIsNamedAfterAClassIsReportedWithTheLineToSet(String attribute, boolean warned) {
        List<String> log = new ArrayList<>();
        Logger logger = Logger.getLogger("org.eeoutbox.consumer");
        logger.setFilter(entry -> log.add(entry.getMessage()));
        try {
            start(
                    List.of(Raw.class, Pojo.class, OwnTopic.class),
                    "outbox.messaging.derived-names",
                    "true",
                    IN + "connector",
                    "keeping-kafka",
                    IN + attribute,
                    "mine");
        } finally {
            logger.setFilter(null);
        }

        assertThat(log)
                .filteredOn(line -> line.startsWith("OUTBOX-336"))
                .hasSize(warned ? 1 : 0)
                .allMatch(line -> line.endsWith(IN + "group.id=" + Pojo.class.getName() + ".in"));
    }

    @ParameterizedTest
    @CsvSource({"client.id, true", "group.id, false"})
    void aGroupThatIsNamedAfterAConsumerIsLoggedWithTheLineThatPinsIt(String attribute, boolean logged) {
        try (TestLog log = new TestLog()) {
            start(
                    List.of(Raw.class, IdempotentPojo.class, OwnTopic.class),
                    "outbox.messaging.derived-names",
                    "true",
                    "outbox.messaging.strict",
                    "true",
                    IN + "connector",
                    "keeping-kafka",
                    IN + attribute,
                    "mine");

            assertThat(log.lines("OUTBOX-336")).isEmpty();
            assertThat(log.lines("OUTBOX-364 The consumer group of channel 'in'"))
                    .hasSize(logged ? 1 : 0)
                    .allMatch(line -> line.endsWith(" " + IN + "group.id=billing.in"));
        }
    }

    @Test
    void aConsumerThatCouldNotWorkFailsTheDeployment() {
        assertThatThrownBy(() -> start(List.of(Misspelt.class))).hasMessageContaining("'ordres' would receive nothing");
        assertThatThrownBy(() -> start(List.of(OfKafka.class))).hasMessageContaining("has unsupported parameters");
        assertThatThrownBy(() -> start(List.of(Overlapping.class))).hasMessageContaining("takes the same events");
        assertThatThrownBy(() ->
                        start(List.of(Raw.class, Other.Raw.class), "outbox.consumer.outbox.on-failure", "quarantine"))
                .hasMessageContaining("would share the parked events of 'Raw'");
        assertThatThrownBy(
                        () -> start(List.of(OwnTopic.class), "mp.messaging.outgoing.orders.connector", "smallrye-amqp"))
                .hasMessageContaining("Configure the channel 'mp.messaging.incoming.orders-loopback.*'");
    }
}
