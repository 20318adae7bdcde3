package org.eeoutbox.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.nodes.KafkaNodes.awaitState;
import static org.eeoutbox.nodes.KafkaNodes.lag;
import static org.eeoutbox.nodes.KafkaNodes.status;
import static org.eeoutbox.nodes.TwoNodes.eventually;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.internal.connector.IncomingStatus.State;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.Ports;
import org.eeoutbox.nodes.Node.Step;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which records a channel of outbox-kafka gets, and what it says of the others. Its user has only the manual's two ACLs. */
@Tag("old-client")
@Tag("guard")
class OutboxKafkaPositionsIT {

    private static final String LOGIN = "org.apache.kafka.common.security.scram.ScramLoginModule required";
    private static final int LOGIN_PORT = Ports.choose(0);

    @AutoClose
    private static final KafkaBroker BROKER = KafkaBroker.builder()
            .config("auto.create.topics.enable", "false")
            .config("group.consumer.min.heartbeat.interval.ms", "200")
            .config("group.consumer.heartbeat.interval.ms", "200")
            .config("log.cleaner.backoff.ms", "200")
            .listener("LOGIN", LOGIN_PORT, LOGIN_PORT)
            .config("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,LOGIN:SASL_PLAINTEXT")
            .config("sasl.enabled.mechanisms", "SCRAM-SHA-256")
            .config("listener.name.login.scram-sha-256.sasl.jaas.config", LOGIN + ";")
            .config("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
            .config("super.users", "User:ANONYMOUS")
            .start();

    @AutoClose
    private final KafkaNodes kafka = new KafkaNodes(BROKER);

    @AutoClose
    private final LogLines log = new LogLines();

    private final TopicPartition first = new TopicPartition(kafka.topic, 0);
    private final List<Step> effects = new CopyOnWriteArrayList<>();

    /** Reactive Messaging calls it, so it gets none of the outbox's defaults. */
    @OneInstance
    public static class Bytes {
        final List<byte[]> received = new CopyOnWriteArrayList<>();

        @Incoming("bytes")
        public void on(byte[] value) {
            received.add(value);
        }
    }

    @BeforeAll
    static void createUser() throws Exception {
        try (KafkaNodes any = new KafkaNodes(BROKER)) {
            var form = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4_096);
            any.admin
                    .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("billing", form, "secret")))
                    .all()
                    .get();
        }
    }

    @BeforeEach
    void logIn() throws Exception {
        kafka.set("bootstrap.servers", "127.0.0.1:" + LOGIN_PORT);
        kafka.set("security.protocol", "SASL_PLAINTEXT");
        kafka.set("sasl.mechanism", "SCRAM-SHA-256");
        kafka.set("sasl.jaas.config", LOGIN + " username=\"billing\" password=\"secret\";");
        allowReading(ResourceType.TOPIC, kafka.topic);
        allowReading(ResourceType.GROUP, kafka.topic);
    }

    private static AclBinding reading(ResourceType type, String name) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:billing", "*", AclOperation.READ, AclPermissionType.ALLOW));
    }

    private void allowReading(ResourceType type, String name) throws Exception {
        AclBinding binding = reading(type, name);
        kafka.admin.createAcls(List.of(binding)).all().get();
        eventually()
                .until(() -> !kafka.admin
                        .describeAcls(binding.toFilter())
                        .values()
                        .get()
                        .isEmpty());
    }

    private void commit(long offset) throws Exception {
        kafka.admin
                .alterConsumerGroupOffsets(kafka.topic, Map.of(first, new OffsetAndMetadata(offset)))
                .all()
                .get();
    }

    private static List<Step> steps(String aggregate, int from, int to) {
        return IntStream.rangeClosed(from, to)
                .mapToObj(number -> new Step(aggregate, number))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"classic, earliest, 40", "consumer, earliest, 40", "classic, latest, 50", "consumer, latest, 50"})
    void recordsThatRetentionHasRemovedAreNamedAndCounted(String protocol, String reset, int next) throws Exception {
        kafka.useProtocol(protocol);
        kafka.set("auto.offset.reset", reset);
        kafka.publish(0, "a", 0, 49);
        commit(10);
        kafka.admin
                .deleteRecords(Map.of(first, RecordsToDelete.beforeOffset(40)))
                .all()
                .get();

        Node node = kafka.start(effects::add);
        eventually().until(() -> kafka.committed(0) == 50);
        kafka.publish(0, "a", 50, 50);

        eventually().until(() -> kafka.committed(0) == 51);
        assertThat(effects).isEqualTo(steps("a", next, 50));
        assertThat(status(node).lost()).isEqualTo(next - 10);
        assertThat(log.withId(540)).singleElement().asString().contains("10 to " + (next - 1), kafka.topic);
        awaitState(node, State.RECEIVING);
    }

    @Test
    void gapsFromCompactionAndTransactionsAreNoLoss() throws Exception {
        var changes = Map.of("cleanup.policy", "compact", "segment.ms", "100", "min.cleanable.dirty.ratio", "0.01")
                .entrySet()
                .stream()
                .map(each ->
                        new AlterConfigOp(new ConfigEntry(each.getKey(), each.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        kafka.admin
                .incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, kafka.topic), changes))
                .all()
                .get();
        kafka.publish(0, "a", 0, 39);
        commit(10);
        eventually().until(() -> {
            kafka.publish(0, "filler", 1, 1); // Only a closed segment is compacted.
            return BROKER.records(kafka.topic).get(0).offset() == 39;
        });
        try (var producer = kafka.producer(Map.of("transactional.id", kafka.topic))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(kafka.record(0, new Step("aborted", 1), 0)).get();
            producer.abortTransaction();
        }
        kafka.publish(0, "last", 1, 1);

        Node node = kafka.start(effects::add);

        eventually().until(() -> effects.contains(new Step("last", 1)));
        assertThat(effects)
                .filteredOn(step -> !step.aggregate().equals("filler"))
                .containsExactly(new Step("a", 39), new Step("last", 1));
        assertThat(status(node).lost()).isZero();
        assertThat(log.withId(540)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void aMisspeltTopicIsNamedUntilItExists(String protocol) throws Exception {
        kafka.useProtocol(protocol);
        String misspelt = kafka.topic + "s";
        allowReading(ResourceType.TOPIC, misspelt);
        kafka.set("topic", misspelt);

        Node node = kafka.start(effects::add);

        awaitState(node, State.NOT_RECEIVING);
        assertThat(status(node).detail()).startsWith("The topic '" + misspelt + "' does not exist.");
        BROKER.createTopic(misspelt, 1);
        eventually().until(() -> status(node).detail().equals(oneEmptyPartitionOf(misspelt)));
        assertThat(status(node).state()).isEqualTo(State.RECEIVING);
    }

    private static String oneEmptyPartitionOf(String topic) {
        return "consumes 1 partition; no record was ever written to this node's part of '" + topic + "'";
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void aSpareNodeIsHealthy(String protocol) {
        kafka.useProtocol(protocol);

        List<Node> nodes = IntStream.range(0, 3)
                .mapToObj(number -> kafka.start(effects::add))
                .toList();

        eventually()
                .untilAsserted(() -> assertThat(nodes)
                        .extracting(node ->
                                status(node).state() + " " + status(node).detail())
                        .containsExactlyInAnyOrder(
                                "RECEIVING " + oneEmptyPartitionOf(kafka.topic),
                                "RECEIVING " + oneEmptyPartitionOf(kafka.topic),
                                "RECEIVING consumes 0 partitions"));
    }

    @Test
    void aMethodForBytesStartsAtTheEndAndIsWarnedOfThat() throws Exception {
        String group = kafka.topic + "-bytes";
        Map.of(
                        "connector",
                        "outbox-kafka",
                        "bootstrap.servers",
                        BROKER.bootstrapServers(),
                        "topic",
                        kafka.topic,
                        "group.id",
                        group)
                .forEach((name, value) -> kafka.settings.put("mp.messaging.incoming.bytes." + name, value));
        kafka.publish(0, "a", 1, 60);

        Node node = kafka.start(effects::add, Bytes.class);
        eventually()
                .until(() -> kafka.admin
                        .listConsumerGroupOffsets(group)
                        .partitionsToOffsetAndMetadata()
                        .get()
                        .containsKey(first));
        kafka.publish(0, "a", 61, 61);

        eventually()
                .until(() ->
                        effects.size() == 61 && !node.bean(Bytes.class).received.isEmpty());
        assertThat(node.bean(Bytes.class).received)
                .containsExactly(kafka.record(0, new Step("a", 61), 0).value());
        assertThat(log.withId(204)).singleElement().asString().contains("'auto.offset.reset' of channel 'bytes'");
    }

    @Test
    @DisabledIfSystemProperty(named = "outbox.tests.kafka-client", matches = "3.*", disabledReason = "Since Kafka 4.0")
    void aNewGroupCanStartADurationAgo() throws Exception {
        kafka.set("auto.offset.reset", "by_duration:PT1H");
        try (var producer = kafka.producer(Map.of())) {
            var old = kafka.record(0, new Step("old", 1), 0);
            long yesterday = System.currentTimeMillis() - 86_400_000;
            producer.send(new ProducerRecord<>(kafka.topic, 0, yesterday, old.key(), old.value()))
                    .get();
        }
        kafka.publish(0, "recent", 1, 2);

        kafka.start(effects::add);

        eventually().until(() -> kafka.committed(0) == 3);
        assertThat(effects).isEqualTo(steps("recent", 1, 2));
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void aRecreatedTopicIsReadFromItsBeginningDespiteLatest(String protocol) throws Exception {
        kafka.useProtocol(protocol);
        kafka.set("auto.offset.reset", "latest");
        kafka.publish(0, "before", 1, 5);
        Node node = kafka.start(effects::add);
        eventually().until(() -> kafka.committed(0) == 5 && lag(node, 0) == 0);

        kafka.admin.deleteTopics(List.of(kafka.topic)).all().get();
        eventually().until(() -> status(node).lags().isEmpty());
        BROKER.createTopic(kafka.topic, 2);
        try (var producer = kafka.producer(Map.of())) {
            for (Step step : steps("new", 1, 35)) {
                var _ = producer.send(kafka.record(0, step, 0));
            }
        }

        eventually().until(() -> kafka.committed(0) == 35);
        assertThat(effects).isEqualTo(steps("new", 1, 35));
        assertThat(log.withId(528)).hasSize(1);
        assertThat(status(node).lost()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void latestGetsTheFirstRecordsOfALateTopicAndOfAnAddedPartition(String protocol) throws Exception {
        kafka.useProtocol(protocol);
        kafka.set("auto.offset.reset", "latest");
        kafka.admin.deleteTopics(List.of(kafka.topic)).all().get();
        eventually().until(() -> !kafka.admin.listTopics().names().get().contains(kafka.topic));
        awaitState(kafka.start(effects::add), State.NOT_RECEIVING);

        try (var producer = kafka.producer(Map.of())) {
            BROKER.createTopic(kafka.topic, 1);
            producer.send(kafka.record(0, new Step("a", 1), 0)).get();
            eventually().untilAsserted(() -> assertThat(effects).containsExactly(new Step("a", 1)));
            kafka.admin
                    .createPartitions(Map.of(kafka.topic, NewPartitions.increaseTo(2)))
                    .all()
                    .get();
            producer.send(kafka.record(1, new Step("b", 1), 0)).get();
        }

        eventually().untilAsserted(() -> assertThat(effects).containsExactly(new Step("a", 1), new Step("b", 1)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void eachNodesViewGetsTheWholeTopicWithItsNewPartitions(String protocol) throws Exception {
        kafka.useProtocol(protocol);
        kafka.unset("group.id");
        kafka.set("commit-strategy", "ignore");
        List<Step> others = new CopyOnWriteArrayList<>();
        kafka.publish(0, "a", 1, 1);
        awaitState(kafka.start(effects::add), State.RECEIVING);
        awaitState(kafka.start(others::add), State.RECEIVING);

        kafka.publish(1, "b", 1, 1);
        kafka.admin
                .createPartitions(Map.of(kafka.topic, NewPartitions.increaseTo(3)))
                .all()
                .get();
        try (var producer = kafka.producer(Map.of())) {
            producer.send(kafka.record(2, new Step("c", 1), 0)).get();
        }

        eventually()
                .untilAsserted(() -> assertThat(List.of(effects, others))
                        .allSatisfy(view -> assertThat(view)
                                .containsExactlyInAnyOrder(new Step("a", 1), new Step("b", 1), new Step("c", 1))));
        assertThat(log.withId(204)).isEmpty();
        assertThat(log.withId(336)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true", "true, true"})
    @Tag("smoke")
    void aNewClientGoesOnWhereTheFailedOneWasWithoutCommits(boolean group, boolean recreated) throws Exception {
        if (!group) {
            kafka.unset("group.id");
        }
        kafka.set("commit-strategy", "ignore");
        kafka.set("auto.offset.reset", "latest");
        kafka.publish(0, "old", 1, 3);
        Node node = kafka.start(effects::add);
        eventually().until(() -> lag(node, 0) == 0 && lag(node, 1) == 0);
        kafka.publish(0, "a", 1, 5);
        eventually().until(() -> effects.size() == 5 && lag(node, 0) == 0);

        kafka.admin
                .deleteAcls(List.of(reading(ResourceType.TOPIC, kafka.topic).toFilter()))
                .all()
                .get();
        eventually().until(() -> status(node).detail().contains("needs the right to read"));
        if (recreated) {
            kafka.admin.deleteTopics(List.of(kafka.topic)).all().get();
            BROKER.createTopic(kafka.topic, 2);
        }
        try (var producer = kafka.producer(Map.of())) {
            for (Step step : steps("a", 6, 15)) {
                producer.send(kafka.record(0, step, 0)).get();
            }
        }
        allowReading(ResourceType.TOPIC, kafka.topic);

        eventually().until(() -> lag(node, 0) == 0);
        assertThat(effects).isEqualTo(steps("a", 1, 15));
    }

    @Test
    @DisabledIfSystemProperty(named = "outbox.tests.kafka-client", matches = "3.*", disabledReason = "Since Kafka 4.0")
    void theOffsetBehindATransactionMarkerIsCommittedWithItsLeaderEpoch() throws Exception {
        kafka.start(effects::add);
        try (var producer = kafka.producer(Map.of("transactional.id", kafka.topic))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(kafka.record(0, new Step("a", 1), 0)).get();
            producer.commitTransaction();
        }

        eventually().until(() -> kafka.committed(0) == 2);
        assertThat(kafka.admin
                        .listConsumerGroupOffsets(kafka.topic)
                        .partitionsToOffsetAndMetadata()
                        .get()
                        .get(first)
                        .leaderEpoch())
                .contains(0);
    }

    @Test
    void aViewFollowsItsRecreatedTopic() throws Exception {
        kafka.unset("group.id");
        kafka.set("commit-strategy", "ignore");
        kafka.publish(0, "old", 1, 5);
        Node node = kafka.start(effects::add);
        eventually().until(() -> effects.size() == 5 && lag(node, 0) == 0);

        kafka.admin.deleteTopics(List.of(kafka.topic)).all().get();
        BROKER.createTopic(kafka.topic, 1);
        try (var producer = kafka.producer(Map.of())) {
            for (Step step : steps("new", 1, 8)) {
                var _ = producer.send(kafka.record(0, step, 0));
            }
        }

        eventually()
                .untilAsserted(
                        () -> assertThat(effects).endsWith(steps("new", 1, 8).toArray(Step[]::new)));
        eventually().until(() -> status(node).detail().equals("consumes 1 partition"));
    }

    @Test
    void aViewWithAGroupIsSharedAndWarnedOfThat() {
        kafka.useProtocol("classic");
        kafka.set("commit-strategy", "ignore");

        List<Node> nodes = List.of(kafka.start(effects::add), kafka.start(effects::add));

        eventually()
                .until(() -> nodes.stream()
                        .allMatch(node -> status(node).detail().equals(oneEmptyPartitionOf(kafka.topic))));
        assertThat(log.withId(204)).hasSize(2).allMatch(line -> line.contains("each sees only a part of the topic"));
    }

    @Test
    void smallRyesAutoCommitWithIgnoreCommitsWhatIsProcessed() throws Exception {
        kafka.set("enable.auto.commit", "true");
        kafka.set("commit-strategy", "ignore");
        kafka.publish(0, "a", 1, 3);

        kafka.start(effects::add);

        eventually().until(() -> kafka.committed(0) == 3);
        assertThat(log.withId(204)).singleElement().asString().contains("remove it and 'commit-strategy=ignore'");
    }

    @ParameterizedTest
    @CsvSource({"classic, STOPPED", "consumer, NOT_RECEIVING"})
    void ofTwoNodesWithOneInstanceIdOneReceivesAndTheOtherSaysWhyNot(String protocol, State refused) throws Exception {
        kafka.useProtocol(protocol);
        kafka.set("group.instance.id", "node-1");
        Node older = kafka.start(effects::add);
        awaitState(older, State.RECEIVING);

        Node newer = kafka.start(effects::add);

        Node loser = protocol.equals("classic") ? older : newer;
        awaitState(loser, refused);
        kafka.publish(0, "a", 1, 400);
        eventually().until(() -> kafka.committed(0) == 400);
        assertThat(effects).isEqualTo(steps("a", 1, 400));
        assertThat(status(loser).state()).isEqualTo(refused);
        assertThat(status(loser).detail()).contains("the same 'group.instance.id' ('node-1')");
        assertThat(status(loser).needsRestart()).isFalse();
    }
}
