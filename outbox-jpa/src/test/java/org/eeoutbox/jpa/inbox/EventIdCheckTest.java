package org.eeoutbox.jpa.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.reactive.messaging.amqp.IncomingAmqpMetadata;
import io.smallrye.reactive.messaging.ce.CloudEventMetadata;
import io.smallrye.reactive.messaging.jms.IncomingJmsMessageMetadata;
import io.smallrye.reactive.messaging.kafka.api.IncomingKafkaRecordMetadata;
import jakarta.json.JsonObject;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.EventId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.internal.consumer.ConsumerSignature;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EventIdCheckTest {

    @Idempotent("c")
    interface Consumers {
        void body(JsonObject body);

        void vertxBody(io.vertx.core.json.JsonObject body);

        void map(Map<String, Object> body);

        void wrapper(HeadersTest.Wrapper body);

        void record(ConsumerRecord<String, String> record);

        void recordLast(String body, ConsumerRecord<String, String> record);

        void kafka(JsonObject body, IncomingKafkaRecordMetadata<?, ?> metadata);

        void metadataOnly(IncomingKafkaRecordMetadata<?, ?> metadata);

        void optional(JsonObject body, Optional<IncomingKafkaRecordMetadata<?, ?>> metadata);

        void amqp(String body, IncomingAmqpMetadata metadata);

        void jms(String body, IncomingJmsMessageMetadata metadata);

        void cloudEvent(String body, CloudEventMetadata<String> metadata);

        void received(String body, ReceivedEvent event);

        void id(@EventId String body);

        void idLast(String body, @EventId String id);

        CompletionStage<Void> message(Message<String> message);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            record,     smallrye-kafka,
            record,     smallrye-kafka, failure-strategy=dead-letter-queue cloud-events=false
            kafka,      smallrye-kafka,
            cloudEvent, smallrye-kafka,
            id,         smallrye-kafka,
            body,       smallrye-kafka, enabled=false
            amqp,       smallrye-amqp,
            jms,        smallrye-jms,
            message,    liberty-kafka,
            map,        another-connector,
            received,   '',
            """)
    void accepts(String method, String connector, String attributes) {
        assertThat(check(method, connector, attributes, false)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            body,         smallrye-kafka, ,                   gets no event id
            vertxBody,    smallrye-kafka, ,                   gets no event id
            map,          smallrye-amqp,  ,                   gets no event id
            recordLast,   smallrye-kafka, ,                   gets no event id
            metadataOnly, smallrye-kafka, ,                   gets no event id
            optional,     smallrye-kafka, ,                   gets no event id
            amqp,         smallrye-kafka, ,                   gets no event id
            received,     smallrye-kafka, ,                   gets no event id
            idLast,       smallrye-kafka, ,                   gets no event id
            record,       liberty-kafka,  ,                   Take a Message
            cloudEvent,   smallrye-kafka, cloud-events=false, needs cloud-events=true
            message,      smallrye-kafka, batch=true,         batch=false
            """)
    void refusesUnlessTheApplicationChangesMessages(String method, String connector, String attributes, String text) {
        assertThatThrownBy(() -> check(method, connector, attributes, false))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContainingAll("Consumers." + method, text);
        assertThat(check(method, connector, attributes, true))
                .singleElement()
                .asString()
                .contains(text);
    }

    @ParameterizedTest
    @CsvSource({"wrapper, , your deserializer", "record, failure-strategy=dead-letter-queue, cloud-events=false"})
    void warns(String method, String attributes, String text) {
        assertThat(check(method, "smallrye-kafka", attributes, false))
                .singleElement()
                .asString()
                .contains(text);
    }

    private static List<String> check(String name, String connector, String attributes, boolean customized) {
        var config = new SmallRyeConfigBuilder().withDefaultValue("mp.messaging.incoming.in.connector", connector);
        String[] words = attributes == null ? new String[0] : attributes.split("[ =]", -1);
        for (int i = 0; i < words.length; i += 2) {
            config.withDefaultValue("mp.messaging.incoming.in." + words[i], words[i + 1]);
        }
        Method method = Arrays.stream(Consumers.class.getMethods())
                .filter(each -> each.getName().equals(name))
                .findFirst()
                .orElseThrow();
        return new EventIdCheck("in", config.build())
                .check(IdempotentMethod.of(ConsumerSignature.of(method.getDeclaringClass(), method)), customized);
    }
}
