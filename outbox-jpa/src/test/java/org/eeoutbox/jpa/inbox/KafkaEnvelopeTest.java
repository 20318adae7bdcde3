package org.eeoutbox.jpa.inbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.smallrye.reactive.messaging.kafka.api.IncomingKafkaRecordMetadata;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Metadata;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.consumer.BrokerRecord;
import org.eeoutbox.internal.consumer.Envelope;
import org.junit.jupiter.api.Test;

/** What typed consumers and parking get of a Kafka record. */
class KafkaEnvelopeTest {

    private static final byte[] BINARY = {-1, 0};

    /** As Open Liberty's connector passes a record. */
    private record Wrapping(ConsumerRecord<?, ?> record, Object getPayload, Metadata getMetadata)
            implements Message<Object> {
        @Override
        public <C> C unwrap(Class<C> type) {
            return type.isInstance(record) ? type.cast(record) : Message.super.unwrap(type);
        }
    }

    private static ConsumerRecord<Object, Object> record(Object key, String... headers) {
        ConsumerRecord<Object, Object> record = new ConsumerRecord<>("orders", 3, 5, key, "{}");
        for (int i = 0; i < headers.length; i += 2) {
            record.headers().add(headers[i], headers[i + 1].getBytes(UTF_8));
        }
        return record;
    }

    private static Envelope read(Message<?> message) {
        return IncomingMessage.of(message).envelope(KafkaEnvelopeTest.class.getClassLoader());
    }

    private static Envelope read(ConsumerRecord<Object, Object> record) {
        return read(Message.of(record.value(), Metadata.of(new IncomingKafkaRecordMetadata<>(record, "in"))));
    }

    private static BrokerRecord details(ConsumerRecord<Object, Object> record) {
        return (BrokerRecord) read(record).metadata();
    }

    @Test
    void attributesAreTheHeadersWithThePrefix() {
        Envelope event = read(record("7", "ce_id", "1", "ce_tenant", "a", "content-type", "text/plain", "trace", "t"));

        assertThat(event.metadata().attributes())
                .containsOnly(entry("id", "1"), entry("tenant", "a"), entry("datacontenttype", "text/plain"));
        assertThat(event.metadata().headers()).containsOnlyKeys("ce_id", "ce_tenant", "content-type", "trace");
        assertThat(event.metadata().header("trace")).contains("t");
        assertThat(event.payload()).isEqualTo("{}".getBytes(UTF_8));
    }

    @Test
    void anotherProducersRecordHasItsKeyAndItsPlace() {
        BrokerRecord record = details(record("7".getBytes(UTF_8), "trace", "t"));

        assertThat(record.key()).contains("7");
        assertThat(record.details())
                .containsOnly(
                        entry("key", "7"),
                        entry("topic", "orders"),
                        entry("partition", "3"),
                        entry("offset", "5"),
                        entry("timestamp", "-1"));
        assertThat(details(record(null)).key()).isEmpty();
    }

    @Test
    void whatIsNotPlainTextIsKeptInBase64() {
        ConsumerRecord<Object, Object> record = record(BINARY, "plain", "p", "twice", "a", "twice", "b");
        record.headers().add("binary", BINARY).add("empty", null);

        assertThat(details(record).key()).contains("/wA=");
        assertThat(details(record).details())
                .contains(
                        entry("key.base64", "/wA="),
                        entry("raw.1", "twice:YQ=="),
                        entry("raw.2", "twice:Yg=="),
                        entry("raw.3", "binary:/wA="),
                        entry("raw.4", "empty"))
                .doesNotContainKeys("key", "raw.0");
        assertThat(read(record).metadata().headers())
                .containsEntry("twice", "b")
                .doesNotContainKey("empty");
    }

    @Test
    void aWrappedRecordIsReadUnlessTheMetadataNamesTheEvent() {
        ConsumerRecord<Object, Object> wrapped = record("7", "ce_id", "wrapped", "trace", "t");
        Metadata lookalike = Metadata.of(Map.of("tenant", "a"));
        Metadata smallRyes = Metadata.of(new IncomingKafkaRecordMetadata<>(record("7", "ce_id", "1"), "in"));

        assertThat(read(new Wrapping(wrapped, "{}", lookalike)).metadata().id()).isEqualTo("wrapped");
        EventMetadata named = read(new Wrapping(wrapped, "{}", smallRyes)).metadata();
        assertThat(named.id()).isEqualTo("1");
        assertThat(named.header("trace")).isEmpty();
    }

    @Test
    void aBodyThatResemblesAnEnvelopeNeedsTheContentType() {
        String body = "{\"specversion\": \"1.0\", \"id\": \"other\", \"data\": 1}";
        ConsumerRecord<Object, Object> record = new ConsumerRecord<>("orders", 3, 5, "7", body);
        record.headers().add("content-type", "application/json".getBytes(UTF_8));

        assertThat(read(record).payload()).isEqualTo(body.getBytes(UTF_8));
        assertThat(read(record).metadata().attribute("id")).isEmpty();
    }
}
