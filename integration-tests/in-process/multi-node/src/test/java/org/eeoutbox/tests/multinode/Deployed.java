package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.simulation.host.Application;
import org.eeoutbox.simulation.host.Link;
import org.eeoutbox.simulation.host.ProductionDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;

/** Runs the {@link Shop} under the production roles, with {@code order=reject}, batches and overlapping calls. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class Deployed {

    static final Intent WHY = Intent.because("OPS-19");

    /** Where the consumers' events come from. */
    enum Source {
        LOCAL,
        LOOPBACK,
        /** Another service, so that the history has parked copies only. */
        CONNECTOR
    }

    ProductionDatabase database;
    OutboxOperations operations;
    final List<Node> nodes = new ArrayList<>();
    private Application application;
    private Source source;

    abstract DatabaseServer startServer();

    String urlParameters() {
        return "";
    }

    @BeforeAll
    void install() throws SQLException {
        database = new ProductionDatabase(startServer(), urlParameters());
        operations = new OperationsDatabase(database.operator, database.schema).as("olga");
    }

    @AfterEach
    void undeploy() throws SQLException {
        stopNodes();
        application.close();
        Shop.billing = event -> {};
        Shop.mailer = event -> {};
        Shop.SEEN.clear();
        database.execute("DELETE FROM effect");
        for (String table : List.of(
                "event",
                "waiting",
                "quarantine",
                "published",
                "blocked",
                "audit",
                "inbox",
                "inbox_sequence",
                "aggregate",
                "consumer",
                "subscription",
                "rollout",
                "served",
                "node",
                "call",
                "shard",
                "channel")) {
            database.execute("DELETE FROM outbox_" + table);
        }
    }

    @AfterAll
    void stopServer() {
        database.close();
    }

    Node deploy(Source from, String onFailure, Class<?>... moreBeans) {
        source = from;
        Map<String, String> config = new HashMap<>(Map.of(
                "outbox.source", Node.SOURCE,
                "outbox.shards", Integer.toString(Node.SHARDS),
                "outbox.payload.keys", "k1:AAECAwQFBgcICQoLDA0ODw==",
                "outbox.attempts.max", "2",
                "outbox.attempts.min-delay", "2ms",
                "outbox.consumer.orders.on-failure", onFailure,
                "outbox.consumer.orders.batch-size", "50",
                "outbox.consumer.orders.concurrency", "2",
                "outbox.inbox.billing.order", "reject"));
        if (from == Source.LOOPBACK) {
            Map.of(
                            "connector", "smallrye-kafka",
                            "value.serializer", "org.apache.kafka.common.serialization.ByteArraySerializer",
                            "acks", "all",
                            "max-inflight-messages", "10000")
                    .forEach((key, value) -> config.put("mp.messaging.outgoing.orders." + key, value));
            config.put("mp.messaging.incoming.orders-loopback.connector", "smallrye-kafka");
        } else if (from == Source.CONNECTOR) {
            config.put("mp.messaging.incoming.orders.connector", "smallrye-kafka");
        }
        if (from != Source.LOCAL) {
            config.put(Releases.GROUP, "shop");
        }
        List<Class<?>> beans = new ArrayList<>(Shop.BEANS);
        beans.addAll(List.of(moreBeans));
        application = new Application(database.nodes, config, beans);
        Node node = startNode();
        if (from != Source.CONNECTOR || onFailure.equals("park")) {
            eventually(() ->
                    database.strings("SELECT consumer FROM outbox_consumer").size() >= 3);
        }
        return node;
    }

    Node startNode() {
        return startNode(new Link());
    }

    Node startNode(Link link) {
        Node node = startWithoutHeartbeats(link);
        node.startHeartbeats();
        return node;
    }

    Node startWithoutHeartbeats(Link link) {
        Node node = new Node(application, database.nodes.source(), source != Source.LOCAL, link);
        nodes.add(node);
        return node;
    }

    /** Replaces the application by another release of it. */
    Node redeploy(Source from, String onFailure) {
        stopNodes();
        application.close();
        return deploy(from, onFailure);
    }

    void stopNodes() {
        nodes.forEach(Node::close);
        nodes.clear();
    }

    void commit(Object... events) {
        application.call(() -> {
            application.beans().select(Shop.Orders.class).get().fire(List.of(events));
            return true;
        });
    }

    /** Commits events, waits until nothing is left to deliver, and returns the ids of all published ones in order. */
    List<UUID> fire(Object... events) {
        commit(events);
        awaitDrained();
        return find(EventState.PUBLISHED, "orders").stream()
                .sorted(Comparator.comparingLong(event -> event.sequence().orElseThrow()))
                .map(EventInfo::id)
                .toList();
    }

    List<EventInfo> find(EventState state, String channel) {
        return operations
                .find(EventCriteria.in(state).channel(channel), 100, Optional.empty())
                .events();
    }

    UUID quarantined(String channel) {
        List<EventInfo> events = find(EventState.QUARANTINED, channel);
        assertThat(events).hasSize(1);
        return events.get(0).id();
    }

    void awaitDrained() {
        eventually(
                () -> database.strings("SELECT channel FROM outbox_event UNION ALL SELECT channel FROM outbox_waiting")
                        .isEmpty());
    }

    static void eventually(Callable<Boolean> condition) {
        await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(20))
                .until(condition);
    }

    /** Returns the effects since the last call, once nothing is left to deliver. */
    List<String> newEffects() throws SQLException {
        awaitDrained();
        List<String> effects = database.strings("SELECT name FROM effect");
        database.execute("DELETE FROM effect");
        return effects;
    }
}
