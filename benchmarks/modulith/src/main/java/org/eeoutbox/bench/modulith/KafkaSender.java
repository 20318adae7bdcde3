package org.eeoutbox.bench.modulith;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.kafka.core.KafkaOperations;
import org.springframework.modulith.events.ApplicationModuleListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;

/** Sends events to Kafka as Modulith's own externalizer does: from a listener without a transaction, which completes at the ack. */
@Component
@NullMarked
public class KafkaSender {

    private final KafkaOperations<Object, Object> kafka;
    private final String topic;

    KafkaSender(KafkaOperations<Object, Object> kafka, @Value("${bench.topic}") String topic) {
        this.kafka = kafka;
        this.topic = topic;
    }

    /**
     * Runs asynchronously.
     *
     * @param event from the publication registry
     * @return the broker's ack
     */
    @ApplicationModuleListener(propagation = Propagation.NOT_SUPPORTED)
    public CompletableFuture<?> on(Placed event) {
        return kafka.send(topic, event.aggregate(), event.payload());
    }
}
