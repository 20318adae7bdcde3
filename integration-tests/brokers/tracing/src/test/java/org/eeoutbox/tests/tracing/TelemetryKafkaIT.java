package org.eeoutbox.tests.tracing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.eeoutbox.lab.KafkaBroker;
import org.junit.jupiter.api.Test;

/** The server's MicroProfile Telemetry, with outbox-kafka. */
class TelemetryKafkaIT extends TracingContract {
    private String servers;

    @Override
    ShopWar startBroker() {
        KafkaBroker broker = closedAtEnd(KafkaBroker.builder().fast().start());
        broker.createTopic("orders", 3);
        servers = broker.bootstrapServers();
        return ShopWar.forKafka(servers);
    }

    @Override
    ShopWar withTracing(ShopWar war) {
        return war.with("otel.sdk.disabled=false").with("otel.traces.exporter=otlp");
    }

    @Test
    void anotherProducersBaggageReachesTheConsumers() throws Exception {
        String trace = newTraceId();
        var record = new ProducerRecord<>("orders", "foreign", "{\"id\":\"foreign\"}");
        Map.of(
                        "ce_specversion", "1.0",
                        "ce_id", UUID.randomUUID().toString(),
                        "ce_source", "urn:other",
                        "ce_type", "order.placed",
                        "traceparent", "00-" + trace + "-b7ad6b7169203331-01",
                        "baggage", "region=eu")
                .forEach((name, value) -> record.headers().add(name, value.getBytes(UTF_8)));

        try (Producer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", servers), new StringSerializer(), new StringSerializer())) {
            producer.send(record).get();
        }

        awaitCalls("foreign", trace, "{region=eu}");
    }
}
