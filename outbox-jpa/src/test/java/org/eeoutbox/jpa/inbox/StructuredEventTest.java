package org.eeoutbox.jpa.inbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.smallrye.reactive.messaging.amqp.IncomingAmqpMetadata;
import io.smallrye.reactive.messaging.kafka.api.IncomingKafkaRecordMetadata;
import io.vertx.amqp.AmqpMessage;
import io.vertx.amqp.AmqpMessageBuilder;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.ReceivedEvent.Position;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.jpa.inbox.transport.Carriers;
import org.eeoutbox.jpa.inbox.transport.EventAttributes;
import org.eeoutbox.jpa.inbox.transport.TransportMetadata;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StructuredEventTest {

    private static final String ENVELOPE = """
            {"specversion": "1.0", "id": "7", "source": "/shop", "type": "paid", "subject": "o", "sequence": 12, %s}""";
    private static final String PAID = ENVELOPE.formatted("\"data\": 1");
    private static final String STRUCTURED = "application/cloudevents+json";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "data": {"total": 12345678901234567890.10}                   | {"total":12345678901234567890.10}
            "data": [1, "é"]                                             | [1,"é"]
            "data": "text"                                               | "text"
            "data": "text", "datacontenttype": "application/x+JSON; v=1" | "text"
            "data": "<a/>", "datacontenttype": "text/xml"                | <a/>
            "data_base64": "w6k="                                        | é
            "data": null                                                 |
            "time": null                                                 |
            """)
    void theDataIsWhatBinaryModeWouldCarry(String members, String data) {
        String envelope = ENVELOPE.formatted(members);
        assertThat(binary(record(envelope)).value()).isEqualTo(data);
        assertThat(binary(record(envelope.getBytes(UTF_8))).value())
                .isEqualTo(data == null ? null : data.getBytes(UTF_8));
    }

    @Test
    void attributesBecomeHeadersOfACopy() {
        ConsumerRecord<?, ?> original = record(ENVELOPE.formatted("\"data\": 1"));
        original.headers().add("ce-id", "req-1".getBytes(UTF_8));
        ConsumerRecord<?, ?> copy = binary(original);

        ReceivedEvent event =
                new ReceivedEvent("/shop 7", Optional.of(new Position("/shop", "", "o", 12, OptionalLong.empty())));
        assertThat(new Carriers(Stream.of(original)).event()).contains(event);
        assertThat(EventAttributes.read(copy)).contains(event);
        assertThat(copy.headers().headers("content-type"))
                .map(header -> EventAttributes.text(header.value()))
                .containsExactly("application/json");
        assertThat(copy).extracting("topic", "partition", "offset", "key").containsExactly("orders", 3, 5L, "key");
        assertThat(original.headers()).map(header -> header.key()).containsExactly("content-type", "ce-id");
    }

    @Test
    void theEnvelopeReplacesAttributesInHeaders() {
        ConsumerRecord<?, ?> record = record(PAID, "ce_id", "8", "ce_tenant", "stale");
        ConsumerRecord<?, ?> copy = binary(record);

        assertThat(copy.value()).isEqualTo("1");
        assertThat(copy.headers().headers("ce_id"))
                .map(header -> EventAttributes.text(header.value()))
                .containsExactly("7");
        assertThat(copy.headers().headers("ce_tenant")).isEmpty();
        assertIsUnwrapped(TransportMetadata.unwrap(delivered(record)));
    }

    @Test
    void aCloudEventThatIsThePayloadOfAnOutboxEventStaysWhole() {
        ConsumerRecord<?, ?> record = record(PAID, "ce_id", "8", "ce_aggregatetype", "order");

        assertThat(binary(record)).isSameAs(record);
        assertThat(TransportMetadata.unwrap(delivered(record)).payload()).isEqualTo(PAID.getBytes(UTF_8));
    }

    @Test
    void anOutboxEventThatABridgeHasPutIntoAnEnvelopeIsUnwrapped() {
        assertIsUnwrapped(delivered(record(PAID, "ce_id", "7", "ce_aggregatetype", "order")));
    }

    @Test
    void dataThatResemblesItsEnvelopeIsNotUnwrappedAgain() {
        String data = "{\"id\":\"7\",\"data\":2}";
        Envelope event = delivered(record(ENVELOPE.formatted("\"data\": " + data)));

        assertThat(TransportMetadata.unwrap(event).payload()).isEqualTo(data.getBytes(UTF_8));
    }

    @Test
    void anUnreadableEnvelopeFailsAlthoughHeadersIdentifyIt() {
        Envelope event = delivered(record("{\"id\": \"7\", \"total\": 1}", "ce_id", "7", "ce_subject", "o"));

        assertThatThrownBy(() -> TransportMetadata.unwrap(event)).hasMessageContaining("lacks 'id' or 'specversion'");
        assertThat(event.metadata().attribute("subject")).contains("o");
        assertIsUnwrapped(TransportMetadata.unwrap(new Envelope(event.metadata(), PAID.getBytes(UTF_8))));
    }

    @Test
    void aCopyThatAnEarlierReleaseParkedWholeIsUnwrapped() {
        EventMetadata parked =
                EventMetadata.of(Map.of("id", "7", "datacontenttype", STRUCTURED), Map.of("content-type", STRUCTURED));

        assertIsUnwrapped(TransportMetadata.unwrap(new Envelope(parked, PAID.getBytes(UTF_8))));
    }

    @Test
    void anAmqpMessageIsUnwrappedDespiteItsProperties() {
        AmqpMessageBuilder message = AmqpMessage.create()
                .applicationProperties(new JsonObject().put("cloudEvents:id", "7"))
                .contentType(STRUCTURED);
        Object text = new IncomingAmqpMetadata(message.withBody(PAID).build());
        assertIsUnwrapped(new Carriers(Stream.of(text)).envelope(PAID));

        byte[] body = PAID.getBytes(UTF_8);
        Carriers bytes = new Carriers(Stream.of(new IncomingAmqpMetadata(
                message.withBufferAsBody(Buffer.buffer(body)).build())));
        assertIsUnwrapped(bytes.envelope(body));
        assertThat(bytes.toBinary(body, byte[].class)).isEqualTo("1".getBytes(UTF_8));
    }

    /** As outbox-rabbitmq presents it, whose id may be that of the AMQP message. */
    @Test
    void aMessageOfAnOutboxConnectorIsUnwrappedAndKeepsItsHeaders() {
        EventMetadata metadata =
                EventMetadata.of(Map.of("id", "m-1", "datacontenttype", STRUCTURED), Map.of("tenant", "acme"));
        Envelope event = new Carriers(Stream.of(metadata), PAID).envelope(PAID);

        assertIsUnwrapped(event);
        assertThat(event.metadata().headers()).containsEntry("tenant", "acme");
        assertThatThrownBy(() -> TransportMetadata.unwrap(new Carriers(Stream.of(metadata), "[]").envelope("[]")))
                .hasMessageContaining("is not a JSON object");
    }

    private static Envelope delivered(ConsumerRecord<?, ?> record) {
        return new Carriers(Stream.of(record)).envelope(record.value());
    }

    private static void assertIsUnwrapped(Envelope event) {
        assertThat(event.payload()).isEqualTo("1".getBytes(UTF_8));
        assertThat(event.metadata().attributes()).containsEntry("id", "7").containsEntry("type", "paid");
    }

    @Test
    void aBodyCannotOverrideTheTransportsId() {
        ConsumerRecord<?, ?> record = record(ENVELOPE.formatted("\"data\": 1"));
        Object metadata = new IncomingKafkaRecordMetadata<>(record, "in");
        Object body = Map.of("ce_id", "other");
        assertThat(new Carriers(Stream.of(body, metadata)).event())
                .map(ReceivedEvent::id)
                .contains("/shop 7");
        record.headers().remove("content-type").add("ce_id", "8".getBytes(UTF_8));
        assertThat(new Carriers(Stream.of(body, metadata)).event())
                .map(ReceivedEvent::id)
                .contains("8");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"id":                          | is not a JSON object
            [{"id": "1"}]                   | one event per message
            {"data": 1}                     | lacks 'id' or 'specversion'
            {"id": "1", "data_base64": "!"} | Check its data or data_base64
            {"id": "1", "data_base64": 1}   | Check its data or data_base64
            """)
    void aMalformedEnvelopeIsRefused(String body, String message) {
        assertThatThrownBy(() -> binary(record(body)))
                .isInstanceOf(OutboxMessageException.class)
                .hasMessageContaining(message);
    }

    private static ConsumerRecord<?, ?> record(Object value, String... headers) {
        ConsumerRecord<?, ?> record = new ConsumerRecord<>("orders", 3, 5, "key", value);
        record.headers().add("content-type", STRUCTURED.getBytes(UTF_8));
        for (int i = 0; i < headers.length; i += 2) {
            record.headers().add(headers[i], headers[i + 1].getBytes(UTF_8));
        }
        return record;
    }

    private static ConsumerRecord<?, ?> binary(ConsumerRecord<?, ?> record) {
        return (ConsumerRecord<?, ?>) new Carriers(Stream.of(record)).toBinary(record, ConsumerRecord.class);
    }
}
