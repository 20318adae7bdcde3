package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.cli.Outboxctl;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.operations.DiagnosedOverview;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.simulation.host.Application;
import org.eeoutbox.simulation.host.Link;
import org.eeoutbox.simulation.host.ProductionDatabase;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;

/** Runs different releases of an application side by side, under the production roles. */
@NullMarked
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class Releases {
    static final String GROUP = "mp.messaging.connector.smallrye-kafka.group.id";
    private static final String KAFKA = "smallrye-kafka";

    /** A shell has to quote its type. */
    @Outboxed(aggregate = "order", type = "order's $placed", channel = "orders")
    public record Placed(@AggregateId String order) {}

    @Outboxed(aggregate = "order", type = "order's $placed", channel = "sales")
    public record Sold(@AggregateId String order) {}

    @Outboxed(aggregate = "parcel", type = "parcel.sent", channel = "orders")
    public record Sent(@AggregateId String order) {}

    @ApplicationScoped
    static class Billing {
        @Incoming("orders")
        @Idempotent("billing")
        void on(Placed event) {
            Shop.effect("billing " + event.order());
        }
    }

    @ApplicationScoped
    static class Mailer {
        @Incoming("orders")
        @Idempotent("mailer")
        void on(Placed event) {
            Shop.effect("mailer " + event.order());
        }
    }

    @ApplicationScoped
    static class Printer {
        @Incoming("orders")
        void on(Placed event) {
            Shop.effect("printer " + event.order());
        }
    }

    @ApplicationScoped
    static class ParcelMailer {
        @Incoming("orders")
        @Idempotent("mailer")
        void on(Sent event) {
            Shop.effect("mailer " + event.order());
        }
    }

    @ApplicationScoped
    static class SalesBilling {
        @Incoming("sales")
        @Idempotent("billing")
        void on(Sold event) {
            Shop.effect("billing " + event.order());
        }
    }

    @ApplicationScoped
    static class DrainingBilling {
        @Incoming("orders")
        @Idempotent("billing")
        void on(@ConsumedEvent(type = "order's $placed") Sold event) {
            Shop.effect("billing " + event.order());
        }
    }

    static class Metrics {
        @Produces
        @Singleton
        static MeterRegistry registry() {
            return new SimpleMeterRegistry();
        }
    }

    record Release(Application application, Node node) {
        void fire(List<?> events) {
            application.call(() -> {
                application.beans().select(Shop.Orders.class).get().fire(events);
                return true;
            });
        }

        /** Hands it another service's event, and returns the ack. */
        CompletableFuture<Void> receive(UUID id) {
            Map<String, String> attributes = Map.of("id", id.toString(), "source", "/other", "type", "order's $placed");
            byte[] payload = ("{\"order\":\"" + id + "\"}").getBytes(StandardCharsets.UTF_8);
            return node.receive(new Envelope(EventMetadata.of(attributes, Map.of()), payload));
        }

        /** Lets the node's periodic checks run, by skipping a minute. A call that fails meanwhile is retried a minute late. */
        void check() {
            node.advance(Duration.ofSeconds(61));
            node.awaitHeartbeats(2);
        }

        double unservedEvents() {
            check();
            return gauge("outbox.unserved.events");
        }

        double gauge(String name) {
            return application
                    .beans()
                    .select(MeterRegistry.class)
                    .get()
                    .get(name)
                    .gauge()
                    .value();
        }
    }

    ProductionDatabase database;
    OutboxInspection inspection;
    final Map<String, String> settings = new HashMap<>();
    private final List<Release> running = new ArrayList<>();
    private ConsumerWarnings log;
    private DatabaseServer server;

    abstract DatabaseServer startServer();

    @BeforeAll
    void install() throws SQLException {
        server = startServer();
        database = new ProductionDatabase(server);
        inspection = new OperationsDatabase(database.operator, database.schema).inspectAs("olga");
    }

    @BeforeEach
    void listen() {
        log = new ConsumerWarnings("org.eeoutbox");
        settings.clear();
        settings.put("outbox.source", Node.SOURCE);
        settings.put("outbox.shards", Integer.toString(Node.SHARDS));
    }

    @AfterEach
    void undeploy() throws SQLException {
        List.copyOf(running).forEach(this::stop);
        Node.lease = Node.SHORT_LEASE;
        log.close();
        database.execute("DELETE FROM effect");
        for (String table :
                "event waiting quarantine blocked audit published inbox inbox_sequence aggregate consumer subscription rollout served report node shard channel"
                        .split(" ", -1)) {
            database.execute("DELETE FROM outbox_" + table);
        }
    }

    @AfterAll
    void stopServer() {
        database.close();
    }

    /** Configures the channel "orders" for the releases that are deployed from now on. */
    void useBroker(Deployed.Source source) {
        if (source != Deployed.Source.LOCAL) {
            settings.putIfAbsent(GROUP, "shop");
        }
        if (source == Deployed.Source.CONNECTOR) {
            settings.put("mp.messaging.incoming.orders.connector", KAFKA);
        } else if (source == Deployed.Source.LOOPBACK) {
            Map.of(
                            "connector", KAFKA,
                            "value.serializer", "org.apache.kafka.common.serialization.ByteArraySerializer",
                            "acks", "all",
                            "max-inflight-messages", "10000")
                    .forEach((key, value) -> settings.put("mp.messaging.outgoing.orders." + key, value));
            settings.put("mp.messaging.incoming.orders-loopback.connector", KAFKA);
        }
    }

    /** Without heartbeats the node delivers nothing, so that the test decides which node gets an event. */
    Release deployIdle(Class<?>... beans) {
        return deployIdle(new Link(), beans);
    }

    Release deployIdle(Link link, Class<?>... beans) {
        List<Class<?>> all = new ArrayList<>(List.of(Shop.Orders.class, Shop.Emitters.class, Metrics.class));
        all.addAll(List.of(beans));
        Application application = new Application(database.nodes, Map.copyOf(settings), all);
        boolean subscribes = settings.containsValue(KAFKA)
                && settings.keySet().stream().anyMatch(key -> key.startsWith("mp.messaging.incoming."));
        Release release = new Release(application, new Node(application, database.nodes.source(), subscribes, link));
        running.add(release);
        return release;
    }

    Release deploy(Class<?>... beans) {
        Release release = deployIdle(beans);
        release.node().startHeartbeats();
        release.node().awaitHeartbeats(2);
        return release;
    }

    void stop(Release release) {
        stop(release, Duration.ofSeconds(1));
    }

    void stop(Release release, Duration grace) {
        running.remove(release);
        release.node().stopHeartbeats();
        release.node().close(grace);
        release.application().close();
    }

    /** Lets time pass for the nodes that have stopped, by moving their last reports back. */
    void keepStoppedFor(int minutes) throws SQLException {
        database.execute(
                "UPDATE outbox_report SET seen_at = seen_at - INTERVAL '" + minutes + "' MINUTE WHERE stopped = TRUE");
    }

    /** The current time in SQL. MySQL's CURRENT_TIMESTAMP is in the session's zone, whereas the tables hold UTC. */
    String now() {
        return database.schema.text("CURRENT_TIMESTAMP");
    }

    DiagnosedOverview overview() {
        return DiagnosedOverview.read(inspection, Map.of());
    }

    DiagnosedOverview.Row row(String name) {
        return overview().rows().stream()
                .filter(row -> row.status().name().equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("No row for " + name));
    }

    List<String> logged(String id) {
        return log.lines().stream().filter(line -> line.startsWith(id)).toList();
    }

    /** The orders that have had an effect in a consumer, once nothing is left to deliver. */
    List<String> effects(String consumer) throws SQLException {
        awaitDrained();
        return database.strings("SELECT name FROM effect WHERE name LIKE ?", consumer + " %");
    }

    void awaitDrained() {
        Deployed.eventually(
                () -> database.strings("SELECT channel FROM outbox_event UNION ALL SELECT channel FROM outbox_waiting")
                        .isEmpty());
    }

    /** Runs a line in a shell, as an operator. */
    String paste(String line) throws IOException, InterruptedException {
        ProcessBuilder shell = new ProcessBuilder(
                "sh",
                "-c",
                "outboxctl() { \"$JAVA\" -XX:TieredStopAtLevel=1 " + Outboxctl.class.getName() + " \"$@\"; }; " + line);
        shell.environment()
                .putAll(Map.of(
                        "JAVA",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "CLASSPATH",
                        System.getProperty("java.class.path"),
                        "OUTBOX_URL",
                        server.jdbcUrl(),
                        "OUTBOX_USER",
                        "oncall",
                        "OUTBOX_PASSWORD",
                        "secret"));
        Process process = shell.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
