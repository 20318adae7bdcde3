package org.eeoutbox.jpa.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.reactive.messaging.amqp.IncomingAmqpMetadata;
import io.smallrye.reactive.messaging.ce.CloudEventMetadata;
import io.smallrye.reactive.messaging.ce.impl.DefaultIncomingCloudEventMetadata;
import io.smallrye.reactive.messaging.jms.IncomingJmsMessageMetadata;
import io.smallrye.reactive.messaging.kafka.api.IncomingKafkaRecordMetadata;
import io.vertx.amqp.AmqpMessage;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import jakarta.jms.JMSException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Metadata;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.ReceivedEvent.Position;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.jpa.inbox.transport.Carriers;
import org.eeoutbox.jpa.inbox.transport.EventAttributes;
import org.junit.jupiter.api.Test;

/** The same event in what each connector hands over. */
class HeadersTest {

    private static final String ID = "019aa3c5-1d2e-7f00-8000-0123456789ab";

    private static final Map<String, String> ATTRIBUTES = Map.of(
            "id", ID,
            "source", "/shop",
            "subject", "o é",
            "aggregatetype", "order",
            "sequence", "12",
            "previoussequence", "10");

    private static final ReceivedEvent EVENT =
            new ReceivedEvent(ID, Optional.of(new Position("/shop", "order", "o é", 12, OptionalLong.of(10))));

    @Test
    void ofAKafkaRecord() {
        assertThat(EventAttributes.areIn(ConsumerRecord.class)).isTrue();
        assertThat(EventAttributes.read(kafkaRecord())).contains(EVENT);
    }

    @Test
    void ofSmallRyesMetadataOfAKafkaRecord() {
        assertThat(EventAttributes.areIn(IncomingKafkaRecordMetadata.class)).isTrue();
        assertThat(EventAttributes.read(new IncomingKafkaRecordMetadata<>(kafkaRecord(), "orders")))
                .contains(EVENT);
    }

    @Test
    void ofAnAmqpMessage() {
        assertThat(EventAttributes.areIn(IncomingAmqpMetadata.class)).isTrue();
        for (String prefix : List.of("cloudEvents:", "cloudEvents_")) {
            JsonObject properties = new JsonObject();
            prefixed(prefix).forEach(properties::put);
            AmqpMessage message = proxy(AmqpMessage.class, Map.of("applicationProperties", properties));
            assertThat(EventAttributes.read(new IncomingAmqpMetadata(message))).contains(EVENT);
        }
    }

    @Test
    void aTypedConsumerOfAmqpGetsTheExactBodyAndNoHeadersFromIt() {
        byte[] body = "{\"total\":1.50}".getBytes(StandardCharsets.UTF_8);
        JsonObject properties = new JsonObject().put("cloudEvents:id", "7").put("tenant", "acme");
        AmqpMessage message = AmqpMessage.create()
                .applicationProperties(properties)
                .withBufferAsBody(Buffer.buffer(body))
                .contentType("application/json")
                .build();
        JsonObject parsed = new JsonObject().put("total", 1.5);

        Envelope event = new Carriers(Stream.of(new IncomingAmqpMetadata(message), parsed)).envelope(parsed);

        assertThat(event.payload()).isEqualTo(body);
        assertThat(event.metadata().id()).isEqualTo("7");
        assertThat(event.metadata().attribute("datacontenttype")).contains("application/json");
        assertThat(event.metadata().header("tenant")).contains("acme");
        assertThat(event.metadata().header("total")).isEmpty();
    }

    @Test
    void theAttributesOfAmqpWinOverOtherHeaders() {
        for (String prefix : List.of("cloudEvents:", "cloudEvents_")) {
            JsonObject properties =
                    new JsonObject().put("ce-id", "req-1").put("ce_id", "req-2").put("cloudEvents_id", "req-3");
            prefixed(prefix).forEach(properties::put);
            AmqpMessage message = proxy(AmqpMessage.class, Map.of("applicationProperties", properties));
            assertThat(EventAttributes.read(new IncomingAmqpMetadata(message))).contains(EVENT);
        }
    }

    @Test
    void theAttributesOfOtherTransportsWinOverOtherHeaders() {
        ConsumerRecord<String, String> kafkaRecord = kafkaRecord();
        for (String name : List.of("ce-id", "cloudEvents:id", "cloudEvents_id")) {
            kafkaRecord.headers().add(name, "req-1".getBytes(StandardCharsets.UTF_8));
        }
        assertThat(EventAttributes.read(kafkaRecord)).contains(EVENT);
        for (String prefix : List.of("ce_", "cloudEvents:")) {
            Map<String, String> headers = prefixed(prefix);
            headers.putAll(Map.of("ce-id", "req-1", "cloudEvents_id", "req-2"));
            assertThat(EventAttributes.read(headers)).contains(EVENT);
            Object lenientJms = Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {jakarta.jms.Message.class},
                    (proxy, method, arguments) -> headers.get(arguments[0]));
            assertThat(EventAttributes.read(lenientJms)).contains(EVENT);
        }
    }

    @Test
    void ofAnApplicationsOwnWrapper() {
        assertThat(EventAttributes.read(new Wrapper(prefixed("ce-")))).contains(EVENT);
        assertThat(EventAttributes.read(new Wrapper(null))).isEmpty();
    }

    public record Wrapper(Map<String, String> headers) {}

    @Test
    void ofAJmsMessage() {
        assertThat(EventAttributes.areIn(jakarta.jms.Message.class)).isTrue();
        assertThat(EventAttributes.areIn(IncomingJmsMessageMetadata.class)).isTrue();
        for (String prefix : List.of("ce_", "cloudEvents_")) {
            assertThat(EventAttributes.read(jmsMessage(prefixed(prefix)))).contains(EVENT);
            assertThat(EventAttributes.read(new IncomingJmsMessageMetadata(jmsMessage(prefixed(prefix)))))
                    .contains(EVENT);
        }
    }

    @Test
    void ofSmallRyesCloudEvent() {
        assertThat(EventAttributes.areIn(CloudEventMetadata.class)).isTrue();
        Map<String, Object> extensions = new TreeMap<>(ATTRIBUTES);
        assertThat(EventAttributes.read(new DefaultIncomingCloudEventMetadata<>(
                        "1.0", ID, URI.create("/shop"), "t", null, null, "o é", null, extensions, "payload")))
                .contains(EVENT);
    }

    @Test
    void ofAMap() {
        assertThat(EventAttributes.read(prefixed("ce-"))).contains(EVENT);
    }

    @Test
    void ofAMessageInMemory() {
        Message<String> message = Message.of("payload", Metadata.of("something else", EVENT));
        assertThat(IncomingMessage.of(message)
                        .carriers(getClass().getClassLoader())
                        .event())
                .contains(EVENT);
        message = Message.of("payload", Metadata.of(prefixed("ce_")));
        assertThat(IncomingMessage.of(message)
                        .carriers(getClass().getClassLoader())
                        .event())
                .contains(EVENT);
    }

    @Test
    void ofAMessageAroundAKafkaRecord() {
        assertThat(IncomingMessage.of(Message.of(kafkaRecord()))
                        .carriers(getClass().getClassLoader())
                        .event())
                .contains(EVENT);
        Message<?> wrapping = proxy(Message.class, Map.of("unwrap", kafkaRecord(), "getMetadata", Metadata.empty()));
        assertThat(IncomingMessage.of(wrapping)
                        .carriers(getClass().getClassLoader())
                        .event())
                .contains(EVENT);
    }

    @Test
    void whatSaysNothingIsNoEvent() {
        assertThat(EventAttributes.read(new ConsumerRecord<>("orders", 0, 0, "key", "value")))
                .isEmpty();
        assertThat(EventAttributes.read(jmsMessage(Map.of()))).isEmpty();
        assertThat(EventAttributes.read("payload")).isEmpty();
        assertThat(EventAttributes.areIn(String.class)).isFalse();
        assertThat(EventAttributes.areIn(HasProperties.class)).isFalse();
        assertThat(IncomingMessage.of(Message.of("payload"))
                        .carriers(getClass().getClassLoader())
                        .event())
                .isEmpty();
    }

    private interface HasProperties {
        List<String> getProperties();
    }

    private static ConsumerRecord<String, String> kafkaRecord() {
        ConsumerRecord<String, String> kafkaRecord = new ConsumerRecord<>("orders", 0, 0, "key", "value");
        prefixed("ce_")
                .forEach((name, value) -> kafkaRecord.headers().add(name, value.getBytes(StandardCharsets.UTF_8)));
        return kafkaRecord;
    }

    private static Map<String, String> prefixed(String prefix) {
        Map<String, String> prefixed = new TreeMap<>();
        ATTRIBUTES.forEach((name, value) -> prefixed.put(prefix + name, value));
        return prefixed;
    }

    /** As Artemis and others do, it refuses names that are no identifiers. */
    private static jakarta.jms.Message jmsMessage(Map<String, String> properties) {
        return (jakarta.jms.Message) Proxy.newProxyInstance(
                HeadersTest.class.getClassLoader(),
                new Class<?>[] {jakarta.jms.Message.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "getStringProperty" -> {
                        if (!arguments[0].toString().matches("\\w+")) {
                            throw new JMSException("no identifier: " + arguments[0]);
                        }
                        yield properties.get(arguments[0]);
                    }
                    case "getPropertyNames" -> new Properties().propertyNames();
                    default -> null;
                });
    }

    private static <T> T proxy(Class<T> type, Map<String, Object> answers) {
        return type.cast(Proxy.newProxyInstance(
                HeadersTest.class.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> answers.get(method.getName())));
    }
}
