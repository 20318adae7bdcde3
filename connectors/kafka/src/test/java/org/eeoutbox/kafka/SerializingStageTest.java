package org.eeoutbox.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.SerializationException;
import org.eeoutbox.internal.connector.SendBatch;
import org.eeoutbox.internal.payload.PayloadFormats;
import org.eeoutbox.spi.PayloadFormat;
import org.junit.jupiter.api.Test;

class SerializingStageTest {

    private final List<String> published = new CopyOnWriteArrayList<>();
    private final AtomicLong clock = new AtomicLong();

    @Test
    void onlyTheRecordsBeforeARejectedOneArePublished() {
        assertThat(outcomes("text/plain", "one", null, "incompatible", "four"))
                .containsExactly("ack", "ack", "OutboxPayloadException", "SendAbortedException");
        assertThat(published).containsExactly("framed one", "tombstone");
    }

    @Test
    void anOutageBlamesNoRecordAndKeepsTheFinishedOnes() {
        assertThat(outcomes("text/plain", "one", "unavailable", "three"))
                .containsExactly("ack", "IOException", "IOException");
        assertThat(published).containsExactly("framed one");
    }

    @Test
    void aSlowRegistryIsNoOutageAndTheRestIsHandedBack() {
        assertThat(outcomes("text/plain", "slow", "slow", "three", "four"))
                .containsExactly("ack", "ack", "SendAbortedException", "SendAbortedException");
        assertThat(published).containsExactly("framed slow", "framed slow");
    }

    @Test
    void aPayloadWithoutAFormatNeverReachesTheTopic() {
        assertThat(outcomes("application/json", "{}")).containsExactly("OutboxPayloadException");
        assertThat(published).isEmpty();
    }

    private List<String> outcomes(String contentType, String... values) {
        List<ProducerRecord<String, byte[]>> records = new ArrayList<>();
        for (String value : values) {
            records.add(new ProducerRecord<>("orders", "key", value == null ? null : value.getBytes(UTF_8)));
            records.get(records.size() - 1).headers().add("content-type", contentType.getBytes(UTF_8));
        }
        Batch batch = new Batch(records, new ConcurrentSkipListMap<>());
        PayloadFormats formats = new PayloadFormats(List.of(new Text()));
        try (SerializingStage stage = new SerializingStage(
                "orders",
                () -> new ValueSerializer((topic, value) -> frame(value), formats, Map.of()),
                this::publish,
                clock::get)) {
            stage.publish(batch);
            ScriptedBatch.eventually().until(() -> batch.outcomes().size() == values.length);
        }
        return List.copyOf(batch.outcomes().values());
    }

    private byte[] frame(Object value) {
        clock.addAndGet(value.equals("slow") ? TimeUnit.SECONDS.toNanos(6) : 0);
        return switch ((String) value) {
            case "incompatible" -> throw new SerializationException();
            case "unavailable" -> throw new UncheckedIOException(new ConnectException());
            default -> ("framed " + value).getBytes(UTF_8);
        };
    }

    private void publish(SendBatch batch) {
        for (int i = 0; i < batch.messages().size(); i++) {
            byte[] value = (byte[]) ((ProducerRecord<?, ?>) batch.messages().get(i)).value();
            published.add(value == null ? "tombstone" : new String(value, UTF_8));
            batch.ack(i);
        }
    }

    private record Batch(List<?> messages, Map<Integer, String> outcomes) implements SendBatch {
        @Override
        public void ack(int index) {
            outcomes.put(index, "ack");
        }

        @Override
        public void nack(int index, Throwable cause) {
            outcomes.put(index, cause.getClass().getSimpleName());
        }
    }

    private static final class Text implements PayloadFormat {
        @Override
        public String name() {
            return "text";
        }

        @Override
        public String contentType() {
            return "text/plain";
        }

        @Override
        public byte[] serialize(Object event) {
            return event.toString().getBytes(UTF_8);
        }

        @Override
        public Object deserialize(byte[] payload, Class<?> type) {
            return new String(payload, UTF_8);
        }

        @Override
        public Object toKafkaValue(byte[] payload, Class<?> type) {
            return deserialize(payload, type);
        }
    }
}
