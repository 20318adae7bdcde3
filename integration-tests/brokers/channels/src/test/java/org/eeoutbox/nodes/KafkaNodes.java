package org.eeoutbox.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.eeoutbox.nodes.TwoNodes.INCOMING;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.eeoutbox.internal.connector.IncomingChannels;
import org.eeoutbox.internal.connector.IncomingStatus;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.nodes.Node.Step;
import org.eeoutbox.testing.internal.RelayContainer;

/** One test's topic of two partitions, and the nodes that consume it through outbox-kafka in a group of the same name. No call times out, so a test can hold one for as long as it needs. */
final class KafkaNodes implements AutoCloseable {

    final String topic = "steps-" + UUID.randomUUID();
    final Map<String, String> settings = new HashMap<>(Map.of(
            "outbox.relay", "off",
            "outbox.consumer.steps.timeout", "off",
            "outbox.attempts.min-delay", "50ms",
            "outbox.attempts.max-delay", "200ms"));

    final Admin admin;
    private final KafkaBroker broker;
    private final KafkaProducer<String, byte[]> producer;
    private final List<Node> nodes = new ArrayList<>();

    KafkaNodes(KafkaBroker broker) {
        this(broker, name -> broker.createTopic(name, 2));
    }

    KafkaNodes(KafkaBroker broker, Consumer<String> createTopic) {
        this.broker = broker;
        Pause.createTables();
        createTopic.accept(topic);
        admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()));
        producer = producer(Map.of());
        set("connector", "outbox-kafka");
        set("bootstrap.servers", broker.bootstrapServers());
        set("topic", topic);
        set("group.id", topic);
        set("auto.commit.interval.ms", "100");
    }

    void set(String attribute, String value) {
        settings.put(INCOMING + attribute, value);
    }

    void unset(String attribute) {
        settings.remove(INCOMING + attribute);
    }

    void useProtocol(String protocol) {
        set("group.protocol", protocol);
        if (protocol.equals("classic")) {
            set("heartbeat.interval.ms", "200");
        }
    }

    KafkaProducer<String, byte[]> producer(Map<String, Object> properties) {
        Map<String, Object> all = new HashMap<>(properties);
        all.put("bootstrap.servers", broker.bootstrapServers());
        all.put("linger.ms", 0);
        return new KafkaProducer<>(all, new StringSerializer(), new ByteArraySerializer());
    }

    ProducerRecord<String, byte[]> record(int partition, Step step, int padding) {
        String json = "{\"aggregate\":\"%s\",\"number\":%d}".formatted(step.aggregate(), step.number());
        return new ProducerRecord<>(topic, partition, step.aggregate(), (json + " ".repeat(padding)).getBytes(UTF_8));
    }

    /** Publishes an aggregate's events with these numbers, both inclusive. */
    void publish(int partition, String aggregate, int first, int last) throws ExecutionException, InterruptedException {
        publish(partition, aggregate, first, last, 0);
    }

    void publish(int partition, String aggregate, int first, int last, int padding)
            throws ExecutionException, InterruptedException {
        for (int number = first; number <= last; number++) {
            producer.send(record(partition, new Step(aggregate, number), padding))
                    .get();
        }
    }

    Node start(Consumer<Step> work, Class<?>... moreBeans) {
        Node node = new Node(true, settings, (self, step) -> work.accept(step), moreBeans);
        nodes.add(node);
        return node;
    }

    /** Zero if the group has none. */
    long committed(int partition) throws ExecutionException, InterruptedException {
        OffsetAndMetadata offset = admin.listConsumerGroupOffsets(topic)
                .partitionsToOffsetAndMetadata()
                .get()
                .get(new TopicPartition(topic, partition));
        return offset == null ? 0 : offset.offset();
    }

    /** The connector registers the channel when the node subscribes, which it does on another thread. */
    static IncomingStatus status(Node node) {
        if (registered(node).isEmpty()) {
            TwoNodes.eventually().until(() -> registered(node).isPresent());
        }
        return registered(node).orElseThrow();
    }

    private static Optional<IncomingStatus> registered(Node node) {
        return node.beans(IncomingChannels.class)
                .flatMap(connector -> connector.statuses().stream())
                .filter(status -> status.channel().equals("steps"))
                .findFirst();
    }

    static void awaitState(Node node, IncomingStatus.State state) {
        TwoNodes.eventually().until(() -> status(node), status -> status.state() == state);
    }

    /** By partition; NaN if it is unknown, or the node does not own the partition. */
    static double lag(Node node, int partition) {
        return status(node).lags().entrySet().stream()
                .filter(lag -> lag.getKey().number() == partition)
                .mapToDouble(Map.Entry::getValue)
                .findFirst()
                .orElse(Double.NaN);
    }

    @Override
    public void close() {
        nodes.forEach(Node::close);
        producer.close(Duration.ZERO);
        admin.close(Duration.ZERO);
        RelayContainer.releaseConfig();
    }
}
