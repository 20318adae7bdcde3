package org.eeoutbox.tests.payara.watch;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Named;
import java.util.Map;

/** A configuration map for SmallRye's Kafka connector. */
@ApplicationScoped
public class KafkaSettings {
    @Produces
    @Named("default-kafka-broker")
    Map<String, Object> settings() {
        return Map.of("topic", "from-the-map", "delivery.timeout.ms", "3000", "request.timeout.ms", "2000");
    }
}
