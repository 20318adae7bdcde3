package org.eeoutbox.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.nodes.KafkaNodes.awaitState;
import static org.eeoutbox.nodes.KafkaNodes.lag;
import static org.eeoutbox.nodes.KafkaNodes.status;
import static org.eeoutbox.nodes.TwoNodes.eventually;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.eeoutbox.internal.connector.IncomingStatus.State;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.Ports;
import org.eeoutbox.lab.TcpProxy;
import org.eeoutbox.nodes.Node.Step;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three brokers with one partition each. The first is the group's coordinator, so commits succeed while the third fails. */
class OutboxKafkaClusterIT {

    private static final List<TcpProxy> NETWORK = new ArrayList<>();
    private static final List<KafkaBroker> BROKERS = new ArrayList<>();

    @AutoClose
    private final KafkaNodes kafka = new KafkaNodes(BROKERS.get(0), OutboxKafkaClusterIT::createTopic);

    private final BlockingQueue<Step> effects = new LinkedBlockingQueue<>();

    @BeforeAll
    static void startCluster() throws Exception {
        KafkaBroker first = behindProxy().start();
        BROKERS.add(first);
        try (Admin admin = admin()) {
            // It creates the topic of the offsets, while there is only this broker.
            admin.listConsumerGroupOffsets("any").all().get();
        }
        BROKERS.add(first.startNode(2, behindProxy()));
        BROKERS.add(first.startNode(3, behindProxy()));
    }

    private static KafkaBroker.Builder behindProxy() {
        int port = Ports.choose(0);
        TcpProxy proxy = new TcpProxy(port);
        NETWORK.add(proxy);
        return KafkaBroker.builder()
                .listener("CONSUMERS", port, proxy.port())
                .config("broker.session.timeout.ms", "9000");
    }

    private static Admin admin() {
        return Admin.create(Map.of("bootstrap.servers", BROKERS.get(0).bootstrapServers()));
    }

    private static void createTopic(String name) {
        createTopic(name, Map.of(0, List.of(1), 1, List.of(2), 2, List.of(3)));
    }

    private static void createTopic(String name, Map<Integer, List<Integer>> replicas) {
        try (Admin admin = admin()) {
            eventually().until(() -> admin.describeCluster().nodes().get().size() == 3);
            admin.createTopics(List.of(new NewTopic(name, replicas)))
                    .all()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        }
    }

    @AfterAll
    static void stopCluster() throws Exception {
        for (int index = BROKERS.size() - 1; index >= 0; index--) {
            BROKERS.get(index).close();
        }
        NETWORK.forEach(TcpProxy::close);
    }

    @BeforeEach
    void connectThroughTheProxies() {
        kafka.set("bootstrap.servers", "127.0.0.1:" + NETWORK.get(0).port());
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void anUnreachableBrokersPartitionIsNamedWhileTheOthersGoOn(String protocol) throws Exception {
        kafka.useProtocol(protocol);
        Node node = kafka.start(effects::add);
        awaitState(node, State.RECEIVING);

        NETWORK.get(2).cut();
        try {
            kafka.publish(2, "waiting", 1, 500);
            awaitState(node, State.NOT_RECEIVING);
            kafka.publish(1, "passing", 1, 1);
            eventually().until(() -> kafka.committed(1) == 1);

            eventually()
                    .untilAsserted(() -> assertThat(status(node).detail())
                            .isEqualTo(
                                    "The leader of the partition %s-2, 127.0.0.1:%d, does not answer.",
                                    kafka.topic, NETWORK.get(2).port()));
            assertThat(effects).containsExactly(new Step("passing", 1));
            assertThat(lag(node, 2)).isNaN();
        } finally {
            NETWORK.get(2).pass();
        }

        eventually().until(() -> effects.size() == 501 && lag(node, 2) == 0);
        awaitState(node, State.RECEIVING);
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void aPartitionWithoutLeaderLeavesTheOthersLagRight(String protocol) throws Exception {
        kafka.useProtocol(protocol);
        try (var producer = kafka.producer(Map.of())) {
            for (int number = 1; number <= 20_000; number++) {
                var _ = producer.send(kafka.record(0, new Step("a", number), 0));
                var _ = producer.send(kafka.record(1, new Step("b", number), 0));
            }
        }
        kafka.publish(2, "c", 1, 1);
        Semaphore permits = new Semaphore(0);
        Node node;
        BROKERS.get(2).stop();
        try {
            node = kafka.start(step -> {
                permits.acquireUninterruptibly();
                effects.add(step);
            });
            awaitState(node, State.NOT_RECEIVING);

            eventually().untilAsserted(() -> {
                assertThat(status(node).detail()).isEqualTo("The partition %s-2 has no leader.", kafka.topic);
                assertThat(List.of(lag(node, 0), lag(node, 1), lag(node, 2)))
                        .containsExactly(20_000.0, 20_000.0, Double.NaN);
            });
        } finally {
            permits.release(Integer.MAX_VALUE);
            BROKERS.get(2).start();
        }

        eventually().until(() -> kafka.committed(2) == 1);
        awaitState(node, State.RECEIVING);
    }

    @Test
    void aRestartedNodeReadsWhatFollowsAnUncleanElection() throws Exception {
        try (KafkaNodes replicated =
                new KafkaNodes(BROKERS.get(0), name -> createTopic(name, Map.of(0, List.of(2, 3), 1, List.of(1, 2))))) {
            TopicPartition partition = new TopicPartition(replicated.topic, 0);
            replicated.publish(0, "kept", 1, 50);
            BROKERS.get(2).stop();
            try {
                replicated.publish(0, "truncated", 1, 50);
                Node first = replicated.start(effects::add);
                eventually().until(() -> replicated.committed(0) == 100);
                first.close();
                // This one commits the same offset again, without having read a record there.
                Node idle = replicated.start(effects::add);
                eventually().until(() -> lag(idle, 0) == 0);
                replicated.publish(1, "other", 1, 1);
                eventually().until(() -> replicated.committed(1) == 1);
                idle.close();
                BROKERS.get(1).stop();
            } finally {
                BROKERS.get(2).start();
            }
            try {
                eventually()
                        .ignoreExceptions()
                        .until(() -> replicated
                                .admin
                                .electLeaders(ElectionType.UNCLEAN, Set.of(partition))
                                .partitions()
                                .get()
                                .get(partition)
                                .isEmpty());
                replicated.publish(0, "new", 1, 100);
                effects.clear();

                replicated.start(effects::add);

                eventually().until(() -> replicated.committed(0) == 150);
                assertThat(effects)
                        .hasSize(100)
                        .allMatch(step -> step.aggregate().equals("new"));
            } finally {
                BROKERS.get(1).start();
            }
        }
    }

    /** The idle brokers keep their fetches open, so a request on the consumer's connections would block it again and again. */
    @Test
    void measuringTheLagDelaysNoRecord() throws Exception {
        kafka.set("fetch.max.wait.ms", "20000");
        Node node = kafka.start(effects::add);
        awaitState(node, State.RECEIVING);
        List<Duration> delays = new ArrayList<>();

        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        for (int number = 1; System.nanoTime() - end < 0; number++) {
            kafka.publish(0, "a", number, number);
            long storedAt = System.nanoTime();
            assertThat(effects.poll(1, TimeUnit.MINUTES)).isEqualTo(new Step("a", number));
            delays.add(Duration.ofNanos(System.nanoTime() - storedAt));
        }

        assertThat(delays)
                .as("a busy machine may cause one such delay, but not one for each measurement")
                .filteredOn(delay -> delay.toMillis() > 800)
                .hasSizeLessThan(2);
        eventually().until(() -> lag(node, 0) + lag(node, 1) + lag(node, 2) == 0);
    }
}
