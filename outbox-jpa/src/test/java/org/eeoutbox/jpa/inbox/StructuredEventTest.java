package org.eeoutbox.jpa.inbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.smallrye.reactive.messaging.kafka.api.IncomingKafkaRecordMetadata;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.ReceivedEvent.Position;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StructuredEventTest {

    private static final String ENVELOPE = """
            {"id": "7", "source": "/shop", "type": "paid", "subject": "o", "sequence": 12, %s}""";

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
        assertThat(Headers.read(copy)).contains(event);
        assertThat(copy.headers().headers("content-type"))
                .map(header -> Headers.text(header.value()))
                .containsExactly("application/json");
        assertThat(copy).extracting("topic", "partition", "offset", "key").containsExactly("orders", 3, 5L, "key");
        assertThat(original.headers()).map(header -> header.key()).containsExactly("content-type", "ce-id");
    }

    @Test
    void aRecordWithAnIdHeaderIsPassedOnAsItIs() {
        ConsumerRecord<?, ?> record = record(ENVELOPE.formatted("\"data\": 1"));
        record.headers().add("ce_id", "8".getBytes(UTF_8));
        assertThat(binary(record)).isSameAs(record);
    }

    @Test
    void aBodyCannotOverrideTheTransportsId() {
        ConsumerRecord<?, ?> record = record(ENVELOPE.formatted("\"data\": 1"));
        Object metadata = new IncomingKafkaRecordMetadata<>(record, "in");
        Object body = Map.of("ce_id", "other");
        assertThat(new Carriers(Stream.of(body, metadata)).event())
                .map(ReceivedEvent::id)
                .contains("/shop 7");
        record.headers().add("ce_id", "8".getBytes(UTF_8));
        assertThat(new Carriers(Stream.of(body, metadata)).event())
                .map(ReceivedEvent::id)
                .contains("8");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"id":               | is not a JSON object
            [{"id": "1"}]        | one event per message
            {"data_base64": "!"} | Check its data or data_base64
            {"data_base64": 1}   | Check its data or data_base64
            """)
    void aMalformedEnvelopeIsRefused(String body, String message) {
        assertThatThrownBy(() -> binary(record(body)))
                .isInstanceOf(OutboxMessageException.class)
                .hasMessageContaining(message);
    }

    private static ConsumerRecord<?, ?> record(Object value) {
        ConsumerRecord<?, ?> record = new ConsumerRecord<>("orders", 3, 5, "key", value);
        record.headers().add("content-type", "application/cloudevents+json".getBytes(UTF_8));
        return record;
    }

    private static ConsumerRecord<?, ?> binary(ConsumerRecord<?, ?> record) {
        return (ConsumerRecord<?, ?>) new Carriers(Stream.of(record)).toBinary(record, ConsumerRecord.class);
    }
}
