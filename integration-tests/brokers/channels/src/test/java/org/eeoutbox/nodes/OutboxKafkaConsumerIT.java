package org.eeoutbox.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.nodes.KafkaNodes.lag;
import static org.eeoutbox.nodes.TwoNodes.eventually;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Deserializer;
import org.eeoutbox.internal.connector.IncomingStatus.State;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.nodes.Node.Step;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Typed consumers without the inbox, so that every repeated or stale call shows. */
@Tag("guard")
class OutboxKafkaConsumerIT {

    private static final String CONCURRENCY = "outbox.consumer.steps.concurrency";

    @AutoClose
    private static final KafkaBroker BROKER = KafkaBroker.builder()
            .config("auto.create.topics.enable", "false")
            .config("group.consumer.min.heartbeat.interval.ms", "200")
            .config("group.consumer.heartbeat.interval.ms", "200")
            .start();

    @AutoClose
    private final KafkaNodes kafka = new KafkaNodes(BROKER);

    private final List<Step> begun = new CopyOnWriteArrayList<>();
    private final List<Step> effects = new CopyOnWriteArrayList<>();
    private final Semaphore permits = new Semaphore(0);

    /** A call of the aggregate "slow" takes a permit. */
    private void work(Step step) {
        begun.add(step);
        try {
            permits.acquire(step.aggregate().startsWith("slow") ? 1 : 0);
        } catch (InterruptedException nodeStops) {
            throw new IllegalStateException(nodeStops);
        }
        effects.add(step);
    }

    private List<Integer> numbers(String aggregate) {
        return effects.stream()
                .filter(step -> step.aggregate().equals(aggregate))
                .map(Step::number)
                .toList();
    }

    private static List<Integer> upTo(int last) {
        return IntStream.rangeClosed(1, last).boxed().toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    @Tag("smoke")
    void afterARevocationOnlyTheRunningCallFinishes(String protocol) throws Exception {
        kafka.useProtocol(protocol);
        kafka.settings.put(CONCURRENCY, "4");
        kafka.publish(0, "slow0", 1, 240);
        kafka.publish(1, "slow1", 1, 240);
        Node former = kafka.start(this::work);
        eventually().until(() -> begun.size() == 2 && lag(former, 0) + lag(former, 1) == 480);

        Node faster = kafka.start(effects::add);
        eventually().until(() -> Double.isNaN(lag(former, 0) + lag(former, 1)));
        int moved = Double.isNaN(lag(former, 0)) ? 0 : 1;
        permits.release(1_000);
        kafka.publish(moved, "slow" + moved, 241, 241);
        eventually().until(() -> kafka.committed(moved) == 241 && kafka.committed(1 - moved) == 240);
        former.close();
        faster.close();

        assertThat(begun)
                .filteredOn(step -> step.aggregate().equals("slow" + moved))
                .hasSize(1);
        assertThat(numbers("slow" + moved)).isEqualTo(upTo(241));
        assertThat(numbers("slow" + (1 - moved))).isEqualTo(upTo(240));
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    @Tag("smoke")
    void anOrderlyStopRepeatsNoEvent(String protocol) throws Exception {
        kafka.useProtocol(protocol);
        kafka.settings.put(CONCURRENCY, "4");
        kafka.set("auto.commit.interval.ms", "60000");
        kafka.publish(0, "slow", 1, 20);
        kafka.publish(0, "fast", 1, 100);
        kafka.publish(0, "slow", 21, 30);
        Node stopping = kafka.start(this::work);
        eventually().until(() -> numbers("fast").size() == 100);

        stopping.close(Duration.ofMinutes(1), () -> permits.release(1_000));

        assertThat(kafka.committed(0)).isEqualTo(120);
        kafka.start(effects::add);
        eventually().until(() -> numbers("slow").contains(30));
        assertThat(numbers("slow")).isEqualTo(upTo(30));
        assertThat(numbers("fast")).isEqualTo(upTo(100));
    }

    /** Some calls take a little longer, so that any call beside them would overtake. */
    @Test
    @Tag("smoke")
    void recordsWithoutAKeyArriveInTheOrderOfTheirPartitionByDefault() throws Exception {
        kafka.settings.put("outbox.consumer.steps.slow-after", "1h");
        try (var producer = kafka.producer(Map.of())) {
            for (int number = 1; number <= 200; number++) {
                byte[] value = kafka.record(0, new Step("keyless", number), 0).value();
                producer.send(new ProducerRecord<>(kafka.topic, 0, null, value)).get();
            }
        }

        kafka.start(step -> {
            if (step.number() % 5 == 1) {
                LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
            }
            effects.add(step);
        });

        eventually().until(() -> kafka.committed(0) == 200);
        assertThat(numbers("keyless")).isEqualTo(upTo(200));
    }

    /** Its keys have no {@code toString}. */
    public static class OpaqueKeys implements Deserializer<Object> {
        @Override
        public Object deserialize(String topic, byte[] key) {
            return new Object();
        }
    }

    @Test
    void recordsAreOrderedByTheBytesOfTheirKey() throws Exception {
        kafka.settings.put(CONCURRENCY, "4");
        kafka.set("key.deserializer", OpaqueKeys.class.getName());
        try (var producer = kafka.producer(Map.of())) {
            for (Step step : List.of(new Step("slow", 1), new Step("slow", 2), new Step("fast", 1))) {
                var record = kafka.record(0, step, 0);
                producer.send(new ProducerRecord<>(record.topic(), 0, step.aggregate(), record.value()))
                        .get();
            }
        }
        kafka.start(this::work);

        eventually().until(() -> !numbers("fast").isEmpty() && begun.contains(new Step("slow", 1)));
        assertThat(begun).doesNotContain(new Step("slow", 2));
        permits.release(2);
        eventually().untilAsserted(() -> assertThat(numbers("slow")).containsExactly(1, 2));
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "gzip"})
    void aHangingCallHoldsFewBytesAndOtherPartitionsGoOn(String compression) throws Exception {
        kafka.settings.put(CONCURRENCY, "4");
        try (var producer = kafka.producer(Map.of("compression.type", compression))) {
            for (int number = 1; number <= 400; number++) {
                producer.send(kafka.record(0, new Step("slow", number), 500_000))
                        .get();
            }
        }
        kafka.publish(1, "fast", 1, 1);
        long before = usedHeap();

        Node node = kafka.start(this::work);
        eventually().until(() -> lag(node, 0) == 400 && kafka.committed(1) == 1);
        kafka.publish(0, "slow", 401, 401);
        eventually().until(() -> lag(node, 0) == 401);
        kafka.publish(1, "fast", 2, 100);
        eventually().until(() -> kafka.committed(1) == 100);

        assertThat(usedHeap() - before)
                .as("16 MiB, the container and the client")
                .isLessThan(40L << 20);
        permits.release(401);
        eventually().until(() -> kafka.committed(0) == 401);
        assertThat(numbers("slow")).isEqualTo(upTo(401));
        assertThat(lag(node, 0)).isZero();
    }

    private static long usedHeap() {
        ManagementFactory.getMemoryMXBean().gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    @Test
    @Tag("smoke")
    void anAbortedTransactionsRecordHasNoEffect() throws Exception {
        try (var producer = kafka.producer(Map.of("transactional.id", kafka.topic))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(kafka.record(0, new Step("a", 1), 0)).get();
            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(kafka.record(0, new Step("a", 2), 0)).get();
            producer.commitTransaction();
        }

        Node node = kafka.start(this::work);

        eventually().until(() -> kafka.committed(0) == 4); // Past the last marker.
        assertThat(numbers("a")).containsExactly(2);
        eventually().until(() -> lag(node, 0) == 0); // NaN until the partition's end has been read.
    }

    @Test
    @Tag("smoke")
    void autoCommitPassesNoRunningRecord() throws Exception {
        kafka.settings.put(CONCURRENCY, "4");
        kafka.set("enable.auto.commit", "true");
        kafka.publish(0, "slow", 1, 1);
        kafka.publish(0, "fast", 1, 2);
        kafka.start(this::work);
        eventually().until(() -> numbers("fast").size() == 2);

        kafka.publish(1, "later", 1, 1);
        eventually().until(() -> kafka.committed(1) == 1);

        assertThat(kafka.committed(0)).isZero();
    }

    @Test
    void aViewThatCommitsNothingReadsTheTopicAtEachStart() throws Exception {
        kafka.set("commit-strategy", "ignore");
        kafka.publish(0, "a", 1, 2);
        Node first = kafka.start(this::work);
        eventually().until(() -> effects.size() == 2);
        first.close();

        kafka.start(this::work);

        eventually().untilAsserted(() -> assertThat(numbers("a")).containsExactly(1, 2, 1, 2));
    }

    @Test
    void aCallMayOutlastThePollInterval() throws Exception {
        kafka.useProtocol("classic");
        kafka.set("max.poll.interval.ms", "4000");
        kafka.publish(0, "slow", 1, 1);
        Node node = kafka.start(this::work);
        eventually().until(() -> lag(node, 0) == 1);

        // The ends are read every five seconds.
        for (int number = 2; number <= 3; number++) {
            int last = number;
            kafka.publish(0, "slow", last, last);
            eventually().until(() -> lag(node, 0) == last);
        }
        permits.release(10);

        eventually().until(() -> kafka.committed(0) == 3);
        assertThat(numbers("slow")).isEqualTo(upTo(3));
    }

    @Test
    void itSharesAGroupWithSmallRyeAndContinuesFromItsOffsets() throws Exception {
        kafka.useProtocol("classic");
        kafka.set("connector", "smallrye-kafka");
        kafka.set("health-enabled", "false");
        kafka.set("tracing-enabled", "false");
        kafka.publish(0, "a", 1, 5);
        kafka.publish(1, "b", 1, 5);
        Node old = kafka.start(this::work);
        eventually().until(() -> kafka.committed(0) == 5 && kafka.committed(1) == 5);

        kafka.set("connector", "outbox-kafka");
        Node upgraded = kafka.start(this::work);
        eventually().until(() -> lag(upgraded, 0) == 0 || lag(upgraded, 1) == 0);
        old.close();
        kafka.publish(0, "a", 6, 8);
        kafka.publish(1, "b", 6, 8);

        eventually().until(() -> kafka.committed(0) == 8 && kafka.committed(1) == 8);
        assertThat(List.of(numbers("a"), numbers("b"))).containsOnly(upTo(8));
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void aPatternFindsANewTopic(String protocol) throws Exception {
        kafka.useProtocol(protocol);
        kafka.set("topic", kafka.topic + "\\..+");
        kafka.set("pattern", "true");
        kafka.publish(0, "unmatched", 1, 1);
        kafka.start(this::work);

        for (String name : List.of("first", "second")) {
            BROKER.createTopic(kafka.topic + "." + name, 1);
            try (var producer = kafka.producer(Map.of())) {
                byte[] value = kafka.record(0, new Step(name, 1), 0).value();
                producer.send(new ProducerRecord<>(kafka.topic + "." + name, value))
                        .get();
            }
            eventually().until(() -> !numbers(name).isEmpty());
        }

        assertThat(effects).containsExactly(new Step("first", 1), new Step("second", 1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    @Tag("smoke")
    void aDeletedTopicsOffsetsAreNotCommittedIntoItsSuccessor(String protocol) throws Exception {
        kafka.useProtocol(protocol);
        kafka.publish(0, "old", 1, 5);
        kafka.publish(0, "slow", 1, 1);
        Node node = kafka.start(this::work);
        eventually().until(() -> kafka.committed(0) == 5 && begun.size() == 6);

        kafka.admin.deleteTopics(List.of(kafka.topic)).all().get();
        eventually().until(() -> Double.isNaN(lag(node, 0)));
        permits.release(); // Its offset is left for the last commit.
        BROKER.createTopic(kafka.topic, 2);
        try (var producer = kafka.producer(Map.of())) {
            for (int number = 1; number <= 10; number++) {
                producer.send(kafka.record(0, new Step("new", number), 0)).get();
            }
        }

        eventually().until(() -> numbers("new").contains(10));
        assertThat(numbers("new")).isEqualTo(upTo(10));
    }

    /** Full partitions are not fetched, so that nothing but the commits could tell the client about the deletion. */
    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void aTopicThatIsRecreatedUnderABusyConsumerIsReadFromItsStart(String protocol) throws Exception {
        kafka.useProtocol(protocol);
        kafka.publish(0, "old", 1, 5);
        kafka.publish(0, "slow", 1, 20, 500_000);
        Node node = kafka.start(this::work);
        eventually().until(() -> kafka.committed(0) == 5);
        kafka.publish(1, "slow too", 1, 20, 500_000);
        eventually().until(() -> lag(node, 0) == 20 && lag(node, 1) == 20);

        kafka.admin.deleteTopics(List.of(kafka.topic)).all().get();
        BROKER.createTopic(kafka.topic, 2);
        try (var producer = kafka.producer(Map.of())) {
            for (int number = 1; number <= 40; number++) {
                producer.send(kafka.record(0, new Step("new", number), 0)).get();
            }
        }
        permits.release(40);

        eventually().until(() -> kafka.committed(0) == 40);
        assertThat(numbers("new")).endsWith(upTo(40).toArray(Integer[]::new));
    }

    @Test
    void severalBlockedPartitionsOfSmallRecordsLeaveRoomForAnother() throws Exception {
        kafka.admin
                .createPartitions(Map.of(kafka.topic, NewPartitions.increaseTo(5)))
                .all()
                .get();
        kafka.settings.put(CONCURRENCY, "8");
        kafka.set("metadata.max.age.ms", "500");
        Node node = kafka.start(this::work);
        try (var producer = kafka.producer(Map.of())) {
            for (int partition = 0; partition < 4; partition++) {
                int blocked = partition;
                for (int number = 1; number <= 7_000; number++) {
                    var _ = producer.send(kafka.record(blocked, new Step("slow" + blocked, number), 0));
                }
                producer.flush();
                eventually().until(() -> begun.size() == blocked + 1);
            }
            eventually().until(() -> lag(node, 3) == 7_000);

            producer.send(kafka.record(4, new Step("fast", 1), 0)).get();
        }

        eventually().until(() -> kafka.committed(4) == 1);
        assertThat(effects).containsExactly(new Step("fast", 1));
        permits.release(28_000);
    }

    private Node startNackingTheSecond(String strategy, AtomicBoolean broken) throws Exception {
        kafka.settings.putAll(Map.of(CONCURRENCY, "4", "outbox.attempts.max", "2"));
        kafka.set("failure-strategy", strategy);
        kafka.publish(0, "a", 1, 4);
        return kafka.start(step -> {
            if (step.number() == 2 && broken.get()) {
                begun.add(step);
                throw new IllegalStateException("No such customer.");
            }
            effects.add(step);
        });
    }

    @Test
    @Tag("smoke")
    void aNackedRecordComesAgainBeforeItsSuccessors() throws Exception {
        AtomicBoolean broken = new AtomicBoolean(true);
        startNackingTheSecond("fail", broken);
        eventually().until(() -> begun.size() > 4);
        assertThat(kafka.committed(0)).isOne();

        broken.set(false);

        eventually().until(() -> kafka.committed(0) == 4);
        assertThat(numbers("a")).isEqualTo(upTo(4));
    }

    @Test
    void anIgnoredNackMovesOn() throws Exception {
        startNackingTheSecond("ignore", new AtomicBoolean(true));

        eventually().until(() -> kafka.committed(0) == 4);
        assertThat(numbers("a")).containsExactly(1, 3, 4);
    }

    @Test
    @Tag("smoke")
    void aNackedRecordStaysUntilItsDeadLetterIsStored() throws Exception {
        String letters = kafka.topic + "-dead";
        kafka.set("dead-letter-queue.topic", letters);
        kafka.set("dead-letter-queue.max.block.ms", "500");
        Node node = startNackingTheSecond("dead-letter-queue", new AtomicBoolean(true));
        eventually().until(() -> begun.size() > 2);
        assertThat(numbers("a")).containsExactly(1);
        KafkaNodes.awaitState(node, State.NOT_RECEIVING);

        BROKER.createTopic(letters, 1);

        eventually().until(() -> kafka.committed(0) == 4);
        KafkaNodes.awaitState(node, State.RECEIVING);
        assertThat(numbers("a")).containsExactly(1, 3, 4);
        assertThat(BROKER.records(letters)).singleElement().satisfies(letter -> {
            assertThat(letter.key()).isEqualTo("a");
            assertThat(letter.value())
                    .isEqualTo(kafka.record(0, new Step("a", 2), 0).value());
            assertThat(letter.headers())
                    .extracting(header -> header.key() + "=" + new String(header.value(), UTF_8))
                    .contains(
                            "dead-letter-reason=No such customer.",
                            "dead-letter-topic=" + kafka.topic,
                            "dead-letter-offset=1");
        });
    }
}
