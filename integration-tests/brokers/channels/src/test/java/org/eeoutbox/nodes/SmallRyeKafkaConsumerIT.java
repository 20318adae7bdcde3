package org.eeoutbox.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.nodes.TwoNodes.INCOMING;
import static org.eeoutbox.nodes.TwoNodes.eventually;

import io.smallrye.common.annotation.Identifier;
import io.smallrye.reactive.messaging.kafka.KafkaClientService;
import io.smallrye.reactive.messaging.kafka.KafkaConsumerRebalanceListener;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.nodes.Node.Step;
import org.eeoutbox.testing.internal.RelayContainer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Typed consumers without the inbox, behind smallrye-kafka. The aggregate of a step is its partition's number. */
@Tag("guard")
class SmallRyeKafkaConsumerIT {

    private static final String CONCURRENCY = "outbox.consumer.steps.concurrency";
    private static final String LISTENED_GROUP = "listened";

    private static KafkaBroker broker;
    private static Admin admin;

    private final String topic = "steps-" + UUID.randomUUID();
    private final Map<String, String> settings = new HashMap<>(Map.of(
            "outbox.relay", "off",
            "outbox.consumer.steps.timeout", "off",
            "outbox.attempts.min-delay", "50ms",
            "outbox.attempts.max-delay", "200ms"));
    private final List<Node> nodes = new ArrayList<>();
    private final List<Step> effects = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> released = new CompletableFuture<>();

    /** SmallRye finds it by the group's name, unless the channel names a listener. */
    @Singleton
    @Identifier(LISTENED_GROUP)
    public static class GroupListener implements KafkaConsumerRebalanceListener {
        @Override
        public void onPartitionsAssigned(
                org.apache.kafka.clients.consumer.Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
            partitions.forEach(partition -> consumer.seek(partition, 2));
        }
    }

    @BeforeAll
    static void startBroker() {
        broker = KafkaBroker.builder()
                .config("auto.create.topics.enable", "false")
                .config("group.consumer.min.heartbeat.interval.ms", "200")
                .config("group.consumer.heartbeat.interval.ms", "200")
                .start();
        admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()));
    }

    @AfterAll
    static void stopBroker() {
        admin.close();
        broker.close();
    }

    @BeforeEach
    void createTopic() {
        Pause.createTables();
        broker.createTopic(topic, 2);
        Map.of(
                        "connector",
                        "smallrye-kafka",
                        "bootstrap.servers",
                        broker.bootstrapServers(),
                        "topic",
                        topic,
                        "group.id",
                        topic,
                        "health-enabled",
                        "false",
                        "tracing-enabled",
                        "false")
                .forEach((name, value) -> settings.put(INCOMING + name, value));
    }

    @AfterEach
    void stopNodes() {
        released.complete(null);
        nodes.forEach(Node::close);
        RelayContainer.releaseConfig();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStructuredEventMayRepeatItsAttributesAsHeaders(boolean parsedByConnector) {
        settings.put(INCOMING + "cloud-events", Boolean.toString(parsedByConnector));
        var record = new ProducerRecord<>(topic, "0", """
                {"specversion": "1.0", "id": "7", "source": "/other", "type": "step",
                 "data": {"aggregate": "0", "number": 1}}""");
        Map.of("content-type", "application/cloudevents+json", "ce_id", "7", "ce_source", "/other", "ce_type", "step")
                .forEach((name, value) -> record.headers().add(name, value.getBytes(UTF_8)));
        send(List.of(record));
        start(effects::add);

        eventually().until(() -> !effects.isEmpty());
        assertThat(effects).containsExactly(new Step("0", 1));
    }

    @Test
    @Tag("smoke")
    void aRecordOfAnAbortedTransactionHasNoEffect() throws Exception {
        try (var producer = producer(Map.of("transactional.id", topic))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(record(0, 1, 0)).get();
            producer.abortTransaction();
        }
        send(List.of(record(0, 2, 0)));
        start(effects::add);

        eventually().until(() -> effects.contains(new Step("0", 2)));
        assertThat(effects).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "ignore"})
    @Tag("smoke")
    void autoCommitDoesNotPassARunningCall(String strategy) throws Exception {
        settings.put(INCOMING + "enable.auto.commit", "true");
        settings.put(INCOMING + "auto.commit.interval.ms", "100");
        settings.put(INCOMING + "commit-strategy", strategy);
        send(records(0, 4, 0));
        start(step -> {
            if (step.number() == 2) {
                released.join();
            }
        });

        eventually().until(() -> committed() > 0);
        assertThat(committed()).isEqualTo(1);
    }

    @Test
    void theConnectorStopsReadingBehindAHangingCall() {
        // A channel that parks would add its own 16 MiB of read-ahead to the connector's queue.
        settings.put("outbox.consumer.steps.on-failure", "retry");
        int bytes = 500_000;
        int count = 150;
        send(records(0, count, bytes));
        var consumer =
                start(step -> released.join()).bean(KafkaClientService.class).getConsumer("steps");
        TopicPartition partition = new TopicPartition(topic, 0);
        Duration limit = Duration.ofMinutes(1);

        eventually()
                .ignoreExceptions()
                .until(() -> !consumer.paused().await().atMost(limit).isEmpty()
                        || consumer.getPositions().await().atMost(limit).get(partition) == count);
        assertThat(consumer.getPositions().await().atMost(limit).get(partition) * bytes)
                .isLessThan(32L << 20);
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    @Tag("smoke")
    void aFormerOwnerFinishesOnlyItsRunningCall(String protocol) {
        int count = 240;
        settings.put(CONCURRENCY, "4");
        settings.put(INCOMING + "group.protocol", protocol);
        send(records(0, count, 0));
        send(records(1, count, 0));
        List<Step> begun = new CopyOnWriteArrayList<>();
        start(step -> {
            begun.add(step);
            released.join();
        });
        eventually().until(() -> begun.size() == 2);

        start(effects::add);
        eventually().until(() -> effects.size() == count);
        String moved = effects.get(0).aggregate();
        released.complete(null);

        eventually().until(() -> begun.contains(new Step(moved.equals("0") ? "1" : "0", count)));
        assertThat(begun).filteredOn(step -> step.aggregate().equals(moved)).containsExactly(new Step(moved, 1));
    }

    @Test
    @Tag("smoke")
    void anOrderlyStopRepeatsNoEvent() {
        int count = 300;
        settings.put(CONCURRENCY, "4");
        send(records(0, count, 0));
        send(records(1, count, 0));
        Node first = start(step -> {
            effects.add(step);
            if (step.number() == 100) {
                released.join();
            }
        });
        eventually().until(() -> effects.size() == 200);
        first.close(Duration.ofMinutes(1), () -> released.complete(null));

        start(effects::add);
        eventually().until(() -> effects.containsAll(List.of(new Step("0", count), new Step("1", count))));
        assertThat(effects).hasSize(2 * count);
    }

    @Test
    void theApplicationsListenerForTheGroupIsStillCalled() {
        settings.put(INCOMING + "group.id", LISTENED_GROUP);
        send(records(0, 3, 0));
        nodes.add(new Node(true, settings, (node, step) -> effects.add(step), GroupListener.class));

        eventually().until(() -> !effects.isEmpty());
        assertThat(effects).containsExactly(new Step("0", 3));
    }

    @Test
    void aPoisonRecordIsReportedAsAStallUntilItSucceeds() {
        settings.put("outbox.consumer.steps.on-failure", "retry");
        settings.put("outbox.consumer.steps.slow-after", "100ms");
        AtomicBoolean broken = new AtomicBoolean(true);
        send(records(0, 2, 0));
        Node node = start(step -> {
            if (broken.get()) {
                throw new IllegalArgumentException("s3cret");
            }
            effects.add(step);
        });

        eventually()
                .untilAsserted(() -> assertThat(node.stalls())
                        .singleElement()
                        .asString()
                        .contains("steps", "IllegalArgumentException")
                        .doesNotContain("s3cret"));
        broken.set(false);
        eventually().until(() -> effects.size() == 2);
        assertThat(node.stalls()).isEmpty();
    }

    private Node start(Consumer<Step> work) {
        Node started = new Node(nodes.isEmpty(), settings, (node, step) -> work.accept(step));
        nodes.add(started);
        return started;
    }

    private long committed() throws Exception {
        OffsetAndMetadata offset = admin.listConsumerGroupOffsets(topic)
                .partitionsToOffsetAndMetadata()
                .get()
                .get(new TopicPartition(topic, 0));
        return offset == null ? 0 : offset.offset();
    }

    private List<ProducerRecord<String, String>> records(int partition, int count, int padding) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> record(partition, number, padding))
                .toList();
    }

    private ProducerRecord<String, String> record(int partition, int number, int padding) {
        String json = "{\"aggregate\":\"%d\",\"number\":%d}".formatted(partition, number);
        return new ProducerRecord<>(topic, partition, Integer.toString(partition), json + " ".repeat(padding));
    }

    private static void send(List<ProducerRecord<String, String>> records) {
        try (var producer = producer(Map.of())) {
            assertThat(records.stream().map(producer::send).toList())
                    .allSatisfy(sent -> assertThat(sent).succeedsWithin(Duration.ofMinutes(2)));
        }
    }

    private static KafkaProducer<String, String> producer(Map<String, Object> more) {
        Map<String, Object> properties = new HashMap<>(more);
        properties.put("bootstrap.servers", broker.bootstrapServers());
        return new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer());
    }
}
