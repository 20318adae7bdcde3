package org.eeoutbox.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.kafka.ScriptedBatch.eventually;

import io.smallrye.config.SmallRyeConfigBuilder;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.ClusterResourceListener;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.eeoutbox.lab.KafkaBroker;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Kafka stores no successor of a failed record. Unless a test sets {@code batch.size}, each record is a request. */
@Tag("smoke")
@Tag("guard")
class PipelineOrderIT {

    private static final String ACK = "ack";
    private static final String ABORTED = "SendAborted";
    private static final String TOO_LARGE = "RecordTooLarge";
    private static final int TOPIC_LIMIT = 20_000;
    private static final Map<Integer, Runnable> BEFORE_SEND = new ConcurrentHashMap<>();
    private static final AtomicInteger LAST_SENT = new AtomicInteger();
    private static final AtomicInteger METADATA_UPDATES = new AtomicInteger();

    private static KafkaBroker broker;
    private static Admin admin;

    private final String topic = UUID.randomUUID().toString();
    private final List<KafkaPublisher> publishers = new CopyOnWriteArrayList<>();

    /** Observes the client, and suspends the sending thread. */
    public static class Probe implements ProducerInterceptor<String, byte[]>, ClusterResourceListener {
        @Override
        public ProducerRecord<String, byte[]> onSend(ProducerRecord<String, byte[]> record) {
            int number = record.value()[0];
            BEFORE_SEND.getOrDefault(number, () -> {}).run();
            LAST_SENT.set(number);
            return record;
        }

        @Override
        public void onUpdate(ClusterResource cluster) {
            METADATA_UPDATES.incrementAndGet();
        }

        @Override
        public void onAcknowledgement(RecordMetadata metadata, Exception exception) {}

        @Override
        public void configure(Map<String, ?> config) {}

        @Override
        public void close() {}
    }

    @BeforeAll
    static void start() {
        broker = KafkaBroker.builder()
                .config("auto.create.topics.enable", "false")
                .config("broker.session.timeout.ms", "6000")
                .start();
        admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()));
    }

    @AfterAll
    static void stop() {
        admin.close();
        broker.close();
    }

    @AfterEach
    void closePublishers() {
        BEFORE_SEND.clear();
        LAST_SENT.set(0);
        publishers.forEach(KafkaPublisher::close);
        eventually()
                .untilAsserted(() -> assertThat(Thread.getAllStackTraces().keySet())
                        .noneMatch(thread -> thread.getName().contains(topic)));
    }

    @Test
    void aRecordTooLargeForTheClientStopsOnlyItsKey() {
        createTopic();

        assertThat(batch(5).withSize(2, 2 << 20).withOtherKey(4).sendWith(publisher()))
                .containsExactly(ACK, TOO_LARGE, ABORTED, ACK, ABORTED);
        assertThat(stored()).containsExactly(1, 4);
    }

    /** At the first record the broker has no state for the producer. A large batch is split first. */
    @ParameterizedTest
    @CsvSource({"1, 1", "3, 1", "3, 16384", "3, 131072"})
    void aRecordTooLargeForTheBrokerStopsItsSuccessors(int oversized, int batchSize) {
        createTopic();
        KafkaPublisher publisher = publisher("batch.size=" + batchSize, "linger.ms=100");
        ScriptedBatch batch = batch(6).withSize(oversized, TOPIC_LIMIT);
        List<String> outcomes = batch.sendWith(publisher);
        if (Set.copyOf(outcomes).equals(Set.of(ABORTED))) {
            // kafka-clients 3.9 cannot split it, so the connector has lowered batch.size.
            outcomes = batch(6).withSize(oversized, TOPIC_LIMIT).sendWith(publisher);
        }

        assertThat(stored()).isEqualTo(upTo(oversized - 1));
        assertThat(outcomes.get(oversized - 1)).isEqualTo(TOO_LARGE);
        assertThat(outcomes.subList(oversized, 6)).containsOnly(ABORTED);
        assertRecovers(publisher, 6);
    }

    @Test
    void aFailedRecordWithoutASuccessorAbortsNothing() {
        createTopic();

        assertThat(batch(4).withSize(2, TOPIC_LIMIT)
                        .withOtherKey(3)
                        .withOtherKey(4)
                        .sendWith(publisher()))
                .containsExactly(ACK, TOO_LARGE, ACK, ACK);
        assertThat(stored()).containsExactly(1, 3, 4);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2_500})
    void anInvalidRecordStopsItsSuccessors(int batchSize) {
        createTopic();
        KafkaPublisher publisher = publisher("batch.size=" + batchSize, "linger.ms=100");
        List<String> outcomes =
                batch(8).withInvalidTimestamp(4).after(1, () -> awaitSent(8)).sendWith(publisher);

        assertThat(stored()).isEqualTo(upTo(outcomes.lastIndexOf(ACK) + 1)).hasSizeBetween(2, 3);
        assertThat(outcomes.get(3)).isEqualTo("InvalidTimestamp");
        assertThat(outcomes).containsOnly(ACK, "InvalidTimestamp", ABORTED);
        assertRecovers(publisher, 8);
    }

    /** In one round the client drains record 2, expires 2 and 3, and still sends 2. Record 4 has time left. */
    @Test
    void anExpiredRecordStopsItsYoungerSuccessors() {
        createTopic();
        assertRecovers(publisher(), 1);
        Duration timeout = Duration.ofSeconds(4);
        KafkaPublisher publisher = publisher("delivery.timeout.ms=" + timeout.toMillis(), "request.timeout.ms=3000");
        BEFORE_SEND.put(4, () -> {
            long expiry = System.currentTimeMillis() + timeout.toMillis();
            eventually().until(() -> System.currentTimeMillis() > expiry);
        });
        List<String> outcomes = batch(5).after(1, () -> awaitSent(5)).sendWith(publisher);
        BEFORE_SEND.clear();

        assertThat(stored()).isSubsetOf(1, 2);
        assertThat(outcomes).containsExactly(ACK, "Timeout", "Timeout", ABORTED, ABORTED);
        assertRecovers(publisher, 5);
    }

    @Test
    void aMetadataTimeoutStopsTheSuccessorsAlthoughTheTopicAppears() {
        KafkaPublisher publisher = publisher("max.block.ms=2000");

        assertThat(batch(4).after(1, () -> createTopic()).sendWith(publisher)).containsOnly("Timeout");
        assertThat(stored()).isEmpty();
        assertRecovers(publisher, 4);
    }

    @Test
    void aLeaderThatMovesAndThenDiesReordersNothing() {
        try (KafkaBroker second = broker.startSecondNode()) {
            eventually().until(() -> admin.describeCluster().nodes().get().size() == 2);
            createTopic();
            List<String> outcomes = batch(60)
                    .after(20, () -> {
                        moveTo(List.of(2));
                        moveTo(List.of(2, 1));
                    })
                    .after(40, second::kill)
                    .sendWith(publisher());

            assertThat(outcomes).containsOnly(ACK);
            assertThat(stored()).isEqualTo(upTo(60));
        }
    }

    /** The client keeps the sequence numbers of a batch whose retries have run out, although the broker has never stored it. */
    @Test
    void theFirstSendAfterALackOfReplicasIsAcked() {
        KafkaPublisher publisher = publisher("retries=2");
        try (KafkaBroker second = broker.startSecondNode()) {
            eventually().until(() -> admin.describeCluster().nodes().get().size() == 2);
            createTopic();
            moveTo(List.of(1, 2));
            assertRecovers(publisher, 1);
            second.stop();
        }
        awaitReplicas(List.of(1));
        KafkaPublisher probe = publisher("retries=1", "client.id=probe");
        requireReplicas(2);
        eventually().until(() -> batch(1).sendWith(probe).contains("NotEnoughReplicas"));
        assertThat(batch(1).sendWith(publisher)).containsExactly("NotEnoughReplicas");

        requireReplicas(1);
        eventually().until(() -> batch(1).sendWith(probe).contains(ACK));

        assertThat(batch(2).sendWith(publisher)).containsOnly(ACK);
        assertThat(stored()).endsWith(1, 2);
    }

    private void requireReplicas(int count) {
        var entry = new ConfigEntry("min.insync.replicas", Integer.toString(count));
        admin.incrementalAlterConfigs(Map.of(
                new ConfigResource(ConfigResource.Type.TOPIC, topic),
                List.of(new AlterConfigOp(entry, AlterConfigOp.OpType.SET))));
    }

    @Test
    void aFrozenSenderThatWakesAfterATakeoverOnlyDuplicates() {
        createTopic();
        Runnable takeOver = () -> {
            awaitSent(8);
            assertThat(batch(4).sendWith(publisher("client.id=second"))).containsOnly(ACK);
        };
        List<String> outcomes =
                batch(8).withSize(6, TOPIC_LIMIT).after(2, takeOver).sendWith(publisher());

        assertThat(stored()).containsExactly(1, 2, 1, 2, 3, 4, 3, 4, 5);
        assertThat(outcomes).containsExactly(ACK, ACK, ACK, ACK, ACK, TOO_LARGE, ABORTED, ABORTED);
    }

    @Test
    void aKeyKeepsItsPartitionWhileTheTopicGrows() {
        createTopic();
        KafkaPublisher publisher = publisher("metadata.max.age.ms=100");
        BEFORE_SEND.put(3, () -> {
            admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(7)));
            eventually().until(() -> partitions().size() == 7);
            int updates = METADATA_UPDATES.get();
            eventually().until(() -> METADATA_UPDATES.get() > updates + 2);
        });
        assertThat(batch(4).sendWith(publisher)).containsOnly(ACK);
        assertThat(storedPartitions()).containsExactly(0, 0, 0, 0);

        // The client partitions a single record, and the connector a pipeline: they must agree.
        assertThat(batch(1).sendWith(publisher)).containsOnly(ACK);
        assertThat(batch(2).sendWith(publisher)).containsOnly(ACK);
        List<Integer> moved =
                storedPartitions().stream().filter(partition -> partition > 0).toList();
        assertThat(moved).hasSize(3).containsOnly(moved.get(0));
    }

    private void assertRecovers(KafkaPublisher publisher, int count) {
        eventually()
                .untilAsserted(
                        () -> assertThat(batch(count).sendWith(publisher)).containsOnly(ACK));
        assertThat(stored().stream().distinct()).isEqualTo(upTo(count));
    }

    private static void awaitSent(int number) {
        eventually().until(() -> LAST_SENT.get() == number);
    }

    private ScriptedBatch batch(int count) {
        return new ScriptedBatch(topic, count);
    }

    private KafkaPublisher publisher(String... properties) {
        Map<String, String> values = new HashMap<>(Map.of("channel-name", topic, "batch.size", "1", "linger.ms", "0"));
        values.put("bootstrap.servers", broker.bootstrapServers());
        values.put("interceptor.classes", Probe.class.getName());
        Stream.of(properties).map(each -> each.split("=", 2)).forEach(pair -> values.put(pair[0], pair[1]));
        KafkaPublisher publisher = new KafkaPublisher(ProducerSettings.of(
                new SmallRyeConfigBuilder().withDefaultValues(values).build()));
        publishers.add(publisher);
        return publisher;
    }

    private void createTopic() {
        admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(1)))
                .configs(Map.of("max.message.bytes", Integer.toString(TOPIC_LIMIT)))));
        awaitReplicas(List.of(1));
    }

    private void moveTo(List<Integer> replicas) {
        admin.alterPartitionReassignments(
                Map.of(new TopicPartition(topic, 0), Optional.of(new NewPartitionReassignment(replicas))));
        awaitReplicas(replicas);
    }

    private void awaitReplicas(List<Integer> replicas) {
        eventually().ignoreExceptions().until(() -> {
            TopicPartitionInfo partition = partitions().get(0);
            return partition.leader().id() == replicas.get(0) && partition.isr().size() == replicas.size();
        });
    }

    private List<TopicPartitionInfo> partitions() throws Exception {
        return admin.describeTopics(List.of(topic))
                .allTopicNames()
                .get()
                .get(topic)
                .partitions();
    }

    private List<Integer> stored() {
        return broker.records(topic).stream().map(each -> (int) each.value()[0]).toList();
    }

    private List<Integer> storedPartitions() {
        return broker.records(topic).stream().map(ConsumerRecord::partition).toList();
    }

    private static List<Integer> upTo(int last) {
        return IntStream.rangeClosed(1, last).boxed().toList();
    }
}
