package org.eeoutbox.tests.inbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.eeoutbox.lab.KafkaTopic;
import org.jspecify.annotations.NullMarked;

/** Builds CloudEvents as a producer without an outbox does. All have one key, so they arrive in order. */
@NullMarked
record ForeignProducer(String topic, String source) {

    ProducerRecord<String, String> binary(String id, String data) {
        return record(data, Map.of("ce_specversion", "1.0", "ce_id", id, "ce_source", source, "ce_type", "paid"));
    }

    ProducerRecord<String, String> structured(String id, String data) {
        String envelope = """
                {"specversion": "1.0", "id": "%s", "source": "%s", "type": "paid", "data": %s}
                """.formatted(id, source, data);
        return record(envelope, Map.of("content-type", "application/cloudevents+json; charset=UTF-8"));
    }

    ProducerRecord<String, String> structuredWithHeaders(String id, String data) {
        ProducerRecord<String, String> record = structured(id, data);
        binary(id, data).headers().forEach(record.headers()::add);
        return record;
    }

    private ProducerRecord<String, String> record(String value, Map<String, String> headers) {
        ProducerRecord<String, String> record = new ProducerRecord<>(topic, "key", value);
        headers.forEach((name, text) -> record.headers().add(name, text.getBytes(UTF_8)));
        return record;
    }

    /** Waits for dead letters of the channel that is named after the topic, and returns their bodies. */
    List<String> deadLetters(int count) {
        try (KafkaTopic letters = new KafkaTopic("dead-letter-topic-" + topic)) {
            return letters.await(count, letter -> true).stream()
                    .map(KafkaTopic::text)
                    .toList();
        }
    }
}
