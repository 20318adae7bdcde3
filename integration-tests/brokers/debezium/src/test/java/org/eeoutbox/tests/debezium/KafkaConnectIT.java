package org.eeoutbox.tests.debezium;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.eeoutbox.tests.debezium.ConnectWorker.TIMEOUT;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.header.Header;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The JSON and the guarantees of docs/topics/debezium.md on Kafka Connect, with a broker that auto-creates no topics. */
class KafkaConnectIT {

    private static final String REQUEST_SIZE = "producer.override.max.request.size";
    private static final int SMALL = 10;
    private static final int LOW_LIMIT = 50_000;
    private static final int LARGE = 100_000;
    private static final int HIGH_LIMIT = 2_000_000;

    private static KafkaBroker kafka;
    private static ConnectWorker connect;
    private static Admin admin;

    @AutoClose
    private OutboxDatabase database;

    private Map<String, String> config;
    private String channel;

    @BeforeAll
    static void startConnect() throws Exception {
        kafka = KafkaBroker.builder()
                .partitions(1)
                .config("auto.create.topics.enable", "false")
                .start();
        admin = Admin.create(Map.of("bootstrap.servers", kafka.bootstrapServers()));
        connect = new ConnectWorker(kafka);
        connect.awaitReady();
    }

    @AfterAll
    static void stopConnect() throws Exception {
        for (AutoCloseable started : new AutoCloseable[] {connect, admin, kafka}) {
            if (started != null) {
                started.close();
            }
        }
    }

    @BeforeEach
    void startDatabase() throws SQLException {
        database = new OutboxDatabase();
        config = Manual.connector(database.postgres);
    }

    @AfterEach
    void deleteConnector() {
        connect.delete(config.get("name"));
    }

    @Test
    void theDocumentedConnectorCreatesItsTopicsAndPublishesIdempotently() throws Exception {
        channel = "orders";
        database.startCleanup(channel);
        byte[] payload = {0, -1, '{', 127};
        List<String> ids = new ArrayList<>(database.commit(
                OutboxMessage.about("order", "Ä 007")
                        .type("order.placed")
                        .version(3)
                        .channel(channel)
                        .contentType("application/x-own")
                        .payload(payload)
                        .build(),
                OutboxMessage.about("order", "43")
                        .type("order.deleted")
                        .channel(channel)
                        .unordered()
                        .build()));
        int defaultPayloadLimit = 1_000_000;
        ids.addAll(database.commit(channel, defaultPayloadLimit));
        connect.put(config);
        awaitCleanup();

        assertThat(publishedIds()).isEqualTo(ids);
        List<ConsumerRecord<String, byte[]>> records = records();
        assertThat(records.get(0).key()).isEqualTo("Ä 007");
        assertThat(records.get(0).value()).isEqualTo(payload);
        Map<String, String> headers = headers(records.get(0));
        assertThat(Instant.parse(headers.remove("ce_time"))).isBefore(Instant.now());
        assertThat(headers)
                .isEqualTo(Map.of(
                        "id", ids.get(0),
                        "ce_id", ids.get(0),
                        "ce_source", "/outbox",
                        "ce_channel", "orders",
                        "ce_type", "order.placed",
                        "ce_subject", "Ä 007",
                        "ce_aggregatetype", "order",
                        "ce_schemaversion", "3",
                        "ce_sequence", "1",
                        "content-type", "application/x-own"));
        assertThat(records.get(1).value()).isNull();
        assertThat(headers(records.get(1))).containsEntry("ce_sequence", null).containsKey("content-type");
        assertThat(admin.listTopics().names().get()).contains("__debezium-heartbeat.shop");
        assertThat(admin.describeProducers(List.of(partition()))
                        .partitionResult(partition())
                        .get()
                        .activeProducers())
                .as("the broker tracks only idempotent producers")
                .hasSize(1);
    }

    @Test
    void anEventOverTheProducersLimitStopsTheTaskInOrder() throws Exception {
        useChannelWithLowLimit("oversized");
        config.put(REQUEST_SIZE, Integer.toString(LOW_LIMIT));
        List<String> ids = database.commit(channel, SMALL, LARGE, SMALL);
        connect.put(config);

        assertThat(connect.awaitTask(channel, "FAILED")).contains("RecordTooLargeException", "max.request.size");
        assertThat(publishedIds()).containsExactly(ids.get(0));
        assertThat(database.texts("SELECT id FROM outbox_event")).contains(ids.get(1), ids.get(2));

        limitTopic(HIGH_LIMIT);
        config.put(REQUEST_SIZE, Integer.toString(HIGH_LIMIT));
        connect.put(config);
        awaitCleanup();
        assertThat(publishedIds().stream().distinct()).containsExactlyElementsOf(ids);
    }

    /** Whether the third event overtakes the second is a race, so order is not asserted. */
    @Test
    void anEventThatTheBrokerRejectsArrivesAfterARestart() throws Exception {
        useChannelWithLowLimit("rejected");
        List<String> ids = new ArrayList<>();
        for (int size : new int[] {SMALL, LARGE, SMALL}) {
            ids.addAll(database.commit(channel, size));
        }
        connect.put(config);

        assertThat(connect.awaitTask(channel, "FAILED")).contains("RecordTooLargeException");
        assertThat(publishedIds()).contains(ids.get(0)).doesNotContain(ids.get(1));
        assertThat(database.texts("SELECT id FROM outbox_event")).contains(ids.get(1), ids.get(2));

        limitTopic(HIGH_LIMIT);
        connect.restartTask(channel);
        awaitCleanup();
        assertThat(publishedIds()).endsWith(ids.get(1), ids.get(2));
    }

    @Test
    void anEventThatConnectSkipsCanBeReplayed() throws Exception {
        useChannelWithLowLimit("skipped");
        config.put("errors.tolerance", "all");
        List<String> ids = database.commit(channel, SMALL, LARGE, SMALL);
        connect.put(config);
        awaitCleanup();
        assertThat(publishedIds()).containsExactly(ids.get(0), ids.get(2));

        limitTopic(HIGH_LIMIT);
        EventCriteria order =
                EventCriteria.in(EventState.PUBLISHED).aggregateId("42").between(Instant.EPOCH, Instant.now());
        new OperationsDatabase(database.postgres.dataSource(), database.schema)
                .as("operator")
                .replay(order, Intent.because("skipped by Connect"), progress -> {});
        awaitCleanup();
        assertThat(publishedIds()).containsExactly(ids.get(0), ids.get(2), ids.get(0), ids.get(1), ids.get(2));
        assertThat(records().get(3).value()).hasSize(LARGE);
    }

    @Test
    void withoutTopicCreationTheTaskWaitsForTheHeartbeatTopic() throws Exception {
        useChannelWithLowLimit("stalled");
        config.keySet().removeIf(key -> key.startsWith("topic.creation."));
        String heartbeats = "__debezium-heartbeat.stalled";
        List<String> ids = new ArrayList<>(database.commit(channel, SMALL));
        connect.put(config);
        await().atMost(TIMEOUT).until(() -> connect.log().contains(heartbeats + "=UNKNOWN_TOPIC_OR_PARTITION"));
        ids.addAll(database.commit(channel, SMALL));
        connect.awaitTask(channel, "RUNNING");
        assertThat(publishedIds()).doesNotContain(ids.get(1));

        kafka.createTopic(heartbeats, 1);
        awaitCleanup();
        assertThat(publishedIds()).isEqualTo(ids);
    }

    /** Names the connector after the channel, so that tests share neither offsets nor topics. */
    private void useChannelWithLowLimit(String name) throws Exception {
        channel = name;
        config.putAll(Map.of("name", name, "topic.prefix", name));
        kafka.createTopic(name, 1);
        limitTopic(LOW_LIMIT);
        database.startCleanup(name);
    }

    private void limitTopic(int bytes) throws Exception {
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, channel);
        ConfigEntry limit = new ConfigEntry("max.message.bytes", Integer.toString(bytes));
        admin.incrementalAlterConfigs(Map.of(topic, List.of(new AlterConfigOp(limit, AlterConfigOp.OpType.SET))))
                .all()
                .get();
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(
                        () -> admin.describeConfigs(List.of(topic))
                                .all()
                                .get()
                                .get(topic)
                                .get(limit.name())
                                .value(),
                        limit.value()::equals);
    }

    private void awaitCleanup() {
        await().atMost(TIMEOUT)
                .until(
                        () -> database.texts("SELECT id FROM outbox_event UNION ALL SELECT id FROM outbox_waiting"),
                        List::isEmpty);
    }

    private TopicPartition partition() {
        return new TopicPartition(channel, 0);
    }

    private List<String> publishedIds() {
        return records().stream().map(event -> headers(event).get("ce_id")).toList();
    }

    /** Everything that the topic holds now. */
    private List<ConsumerRecord<String, byte[]>> records() {
        return kafka.records(channel);
    }

    private static Map<String, String> headers(ConsumerRecord<?, ?> event) {
        Map<String, String> headers = new HashMap<>();
        for (Header header : event.headers()) {
            headers.put(header.key(), header.value() == null ? null : new String(header.value(), UTF_8));
        }
        return headers;
    }
}
