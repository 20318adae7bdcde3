package org.eeoutbox.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.nodes.TwoNodes.INCOMING;
import static org.eeoutbox.nodes.TwoNodes.eventually;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.testing.internal.RelayContainer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A nack stops a Kafka channel. An event's first successful call counts as its effect, as with the inbox. */
class KafkaNackOrderIT {

    @AutoClose
    private static final KafkaBroker BROKER = KafkaBroker.builder().start();

    private final String topic = "steps-" + UUID.randomUUID();
    private final CopyOnWriteArrayList<Integer> effects = new CopyOnWriteArrayList<>();

    @AfterEach
    void releaseConfig() {
        RelayContainer.releaseConfig();
    }

    @ParameterizedTest(name = "concurrent: {0}, commit-strategy: {1}")
    @CsvSource({"false, throttled", "true, throttled", "false, latest", "true, latest"})
    void theNackedEventPrecedesItsSuccessorsAfterARestart(boolean concurrent, String commits) throws Exception {
        Pause.createTables();
        BROKER.createTopic(topic, 1);
        publish(5);
        Map<String, String> settings = new HashMap<>(
                Map.of("outbox.relay", "off", "outbox.attempts.max", "2", "outbox.attempts.min-delay", "500ms"));
        Map.of(
                        "connector", "smallrye-kafka",
                        "bootstrap.servers", BROKER.bootstrapServers(),
                        "topic", topic,
                        "group.id", topic,
                        "failure-strategy", "fail",
                        "commit-strategy", commits,
                        "auto.commit.interval.ms", "200",
                        "health-enabled", "false",
                        "tracing-enabled", "false")
                .forEach((name, value) -> settings.put(INCOMING + name, value));
        if (concurrent) {
            settings.put("outbox.consumer.steps.concurrency", "8");
        }

        AtomicInteger failures = new AtomicInteger();
        Node failing = new Node(true, settings, (node, step) -> {
            if (step.number() == 2) {
                failures.incrementAndGet();
                throw new IllegalStateException("The consumer fails.");
            }
            effects.addIfAbsent(step.number());
        });
        try (failing;
                Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", BROKER.bootstrapServers()))) {
            eventually().until(() -> failures.get() == 2);
            // The connector leaves its group when it stops.
            eventually()
                    .until(() -> admin.describeConsumerGroups(List.of(topic))
                            .all()
                            .get()
                            .get(topic)
                            .members()
                            .isEmpty());
        }
        String before = "before the restart: " + effects;

        Node fixed = new Node(true, settings, (node, step) -> effects.addIfAbsent(step.number()));
        try (fixed) {
            send(6);
            eventually().until(() -> effects.contains(6));
        }

        assertThat(effects).as(before).containsExactly(1, 2, 3, 4, 5, 6);
    }

    private void publish(int steps) throws Exception {
        for (int number = 1; number <= steps; number++) {
            send(number);
        }
    }

    private void send(int number) throws Exception {
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", BROKER.bootstrapServers()),
                new StringSerializer(),
                new ByteArraySerializer())) {
            byte[] payload = ("{\"aggregate\":\"a\",\"number\":" + number + "}").getBytes(UTF_8);
            producer.send(new ProducerRecord<>(topic, "a", payload)).get();
        }
    }
}
