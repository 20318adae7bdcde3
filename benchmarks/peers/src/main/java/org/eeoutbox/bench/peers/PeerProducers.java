package org.eeoutbox.bench.peers;

import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.NullMarked;

/** Separate from {@link Target}, which peers without Kafka's client load too. */
@NullMarked
final class PeerProducers {

    private PeerProducers() {}

    /** With the settings that the other contenders have. */
    static KafkaProducer<String, byte[]> of(Target target) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", target.brokers(), "acks", "all", "linger.ms", "0", "batch.size", "131072"),
                new StringSerializer(),
                new ByteArraySerializer());
    }
}
