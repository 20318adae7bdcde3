package org.eeoutbox.lab.brokers;

import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.KafkaException;
import org.eeoutbox.lab.KafkaTopic;

/** Passes on the records of Kafka topics. */
record KafkaReader(KafkaTopic topics) implements MessageReader {

    @Override
    public boolean poll(Consumer<Received> sink) {
        try {
            var records = topics.poll();
            for (var record : records) {
                Map<String, String> headers = KafkaTopic.headers(record);
                sink.accept(new Received(
                        record.topic(),
                        record.key(),
                        headers.get("ce_id"),
                        headers.get("ce_sequence"),
                        Received.text(record.value()),
                        record.partition() + "@" + record.offset()));
            }
            return records.isEmpty() && topics.isAtEnd();
        } catch (KafkaException unavailable) {
            return false;
        }
    }

    @Override
    public void close() {
        topics.close();
    }
}
