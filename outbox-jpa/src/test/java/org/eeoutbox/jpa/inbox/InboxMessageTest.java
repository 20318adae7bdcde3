package org.eeoutbox.jpa.inbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.reactive.messaging.ce.CloudEventMetadata;
import io.smallrye.reactive.messaging.kafka.api.IncomingKafkaRecordMetadata;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Metadata;
import org.eeoutbox.EventId;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.internal.consumer.ConsumerSignature;
import org.eeoutbox.internal.consumer.RelayedEvent;
import org.eeoutbox.jpa.inbox.transport.Carriers;
import org.eeoutbox.jpa.inbox.transport.EventAttributes;
import org.junit.jupiter.api.Test;

/** The arguments that the inbox passes to a method that a connector calls. */
class InboxMessageTest {

    private static final String ENVELOPE = """
            {"specversion": "1.0", "id": "7", "source": "/shop", "type": "paid", "data": 1}""";

    @Idempotent("billing")
    interface Consumers {
        @Incoming("in")
        CompletionStage<Void> message(Message<byte[]> message);

        @Incoming("in")
        void text(String payload, IncomingKafkaRecordMetadata<?, ?> metadata, String other);

        @Incoming("in")
        void number(Integer payload, IncomingKafkaRecordMetadata<?, ?> metadata);

        @Incoming("in")
        void parsed(ConsumerRecord<String, String> record, CloudEventMetadata<?> metadata);

        void direct(String payload, IncomingKafkaRecordMetadata<?, ?> metadata);

        void headers(String payload, Map<String, String> headers);

        CompletionStage<Void> second(String other, Message<byte[]> message);

        void id(String payload, @EventId String id);
    }

    private final List<String> steps = new ArrayList<>();
    private final ConsumerRecord<String, String> record = new ConsumerRecord<>("orders", 0, 0, "key", ENVELOPE);
    private final Object metadata = new IncomingKafkaRecordMetadata<>(record, "in");

    InboxMessageTest() {
        record.headers().add("content-type", "application/cloudevents+json".getBytes(UTF_8));
    }

    private IdempotentMethod.Delivery deliver(String name, Object... arguments) {
        IdempotentMethod method = IdempotentMethod.of(ConsumerSignature.of(
                Consumers.class,
                Arrays.stream(Consumers.class.getMethods())
                        .filter(each -> each.getName().equals(name))
                        .findFirst()
                        .orElseThrow()));
        return method.delivery(arguments, getClass().getClassLoader(), cause -> steps.add(cause.getMessage()));
    }

    private CompletionStage<Void> step(String name) {
        steps.add(name);
        return CompletableFuture.completedStage(null);
    }

    @Test
    void theConsumerCannotAckOrNackPastTheInbox() {
        Message<String> original =
                Message.of(ENVELOPE, Metadata.of(metadata), () -> step("ack"), cause -> step("connector's nack"));
        Message<?> passed =
                (Message<?>) deliver("message", original).arguments().get(0);

        assertThat(List.of(
                        passed.ack(),
                        passed.getAck().get(),
                        passed.getAckWithMetadata().apply(Metadata.empty()),
                        passed.withPayload("copy").ack(),
                        passed.nack(new Exception("1")),
                        passed.getNack().apply(new Exception("2")),
                        passed.getNackWithMetadata().apply(new Exception("3"), Metadata.empty()),
                        passed.withPayload("copy").nack(new Exception("4"))))
                .allMatch(stage -> stage.toCompletableFuture().isDone());
        assertThat(steps).containsExactly("1", "2", "3", "4");
        assertThat(passed.getPayload()).isEqualTo("1".getBytes(UTF_8));
        assertThat(passed.getMetadata()).containsExactly(metadata);
    }

    @Test
    void aStructuredEventsPayloadIsItsData() {
        IdempotentMethod.Delivery delivery = deliver("text", ENVELOPE, metadata, null);

        assertThat(delivery.event().id()).isEqualTo("/shop 7");
        assertThat(delivery.arguments()).containsExactly("1", metadata, null);
    }

    @Test
    void onlyAConnectorsMissingPayloadIsFilledIn() {
        assertThat(deliver("text", null, metadata, null).arguments().get(0)).isEqualTo("1");
        assertThat(deliver("direct", null, metadata).arguments().get(0)).isNull();
    }

    @Test
    void whatTheConnectorHasConvertedIsKeptIfItFits() {
        assertThat(deliver("text", "converted", metadata, null).arguments().get(0))
                .isEqualTo("converted");
        assertThat(deliver("number", 2, metadata).arguments()).containsExactly(2, metadata);
    }

    @Test
    void aRecordStaysWholeBesideSmallRyesParsedAttributes() {
        Object parsed = Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {CloudEventMetadata.class}, (proxy, method, all) -> null);

        assertThat(deliver("parsed", record, parsed).arguments().get(0)).isSameAs(record);
    }

    @Test
    void theIdNeedNotBeInTheFirstParameter() {
        assertThat(deliver("id", "payload", "7").event().id()).isEqualTo("7");
        assertThat(deliver("headers", "payload", Map.of("ce_id", "7")).event().id())
                .isEqualTo("7");
    }

    @Test
    void aMessageNeedNotBeTheFirstParameter() {
        assertThat(deliver("second", "other", Message.of(ENVELOPE, Metadata.of(metadata)))
                        .event()
                        .id())
                .isEqualTo("/shop 7");
    }

    @Test
    void aRecordInBinaryModeKeepsItsOtherHeaders() {
        record.headers().add("tenant", "a".getBytes(UTF_8));

        Object copy = new Carriers(Stream.of(record)).toBinary(record, ConsumerRecord.class);

        assertThat(((ConsumerRecord<?, ?>) copy).headers().headers("tenant")).hasSize(1);
    }

    @Test
    void theInboxSeesNoPredecessorOfALocalEvent() {
        EventMetadata event = EventMetadata.of(
                Map.of("id", "7", "source", "/shop", "subject", "o", "sequence", "3", "previoussequence", "2"),
                Map.of());

        assertThat(EventAttributes.read(event)
                        .orElseThrow()
                        .position()
                        .orElseThrow()
                        .previousSequence())
                .hasValue(2);
        assertThat(EventAttributes.read(new RelayedEvent(event))
                        .orElseThrow()
                        .position()
                        .orElseThrow()
                        .previousSequence())
                .isEmpty();
    }
}
