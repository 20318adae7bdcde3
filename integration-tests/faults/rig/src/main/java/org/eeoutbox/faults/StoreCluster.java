package org.eeoutbox.faults;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.eeoutbox.lab.DatabaseProduct;
import org.eeoutbox.lab.Http;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.PayaraMicroBuilder;
import org.eeoutbox.lab.Postgres;
import org.jspecify.annotations.NullMarked;

/** PostgreSQL with a database per tenant, Kafka, and nodes that each serve all tenants. Used by one thread. */
@NullMarked
final class StoreCluster {

    private static final String TOPIC = "remote";
    private static final String GROUP = "shipping";
    private static final int PARTITIONS = 3;
    private static final Duration BOOT = Duration.ofMinutes(5);

    /** Short timeouts let sends fail and partitions move within a run. Few attempts expose an outage that counts as one. */
    private static final Map<String, String> CONFIGURATION = Map.ofEntries(
            Map.entry("mp.messaging.connector.outbox-kafka.reconnect.backoff.max.ms", "500"),
            Map.entry("mp.messaging.outgoing.remote.delivery.timeout.ms", "3000"),
            Map.entry("mp.messaging.outgoing.remote.request.timeout.ms", "1500"),
            Map.entry("mp.messaging.outgoing.remote.max.block.ms", "2000"),
            Map.entry("mp.messaging.incoming.remote-loopback.group.id", GROUP),
            Map.entry("mp.messaging.incoming.remote-loopback.session.timeout.ms", "6000"),
            Map.entry("mp.messaging.incoming.remote-loopback.heartbeat.interval.ms", "1500"),
            Map.entry("mp.messaging.incoming.remote-loopback.auto.commit.interval.ms", "300"),
            Map.entry("outbox.relay.max-hold", "2s"),
            Map.entry("outbox.relay.retry.max-delay", "2s"),
            Map.entry("outbox.relay.stop-grace", "3s"),
            Map.entry("outbox.attempts.min-delay", "100ms"),
            Map.entry("outbox.attempts.max-delay", "1s"));

    private final Deque<AutoCloseable> opened = new ConcurrentLinkedDeque<>();
    private final List<PayaraMicro> nodes = new ArrayList<>();
    private final HttpClient http = Http.client();
    private final List<String> tenants;
    private final Postgres postgres;
    private final StoreDatabases databases;
    private final KafkaBroker broker;
    private final Admin admin;

    /** Starts everything, which then runs until this JVM exits. */
    StoreCluster(Path directory, Path war, List<String> tenants, int size, Map<String, String> settings)
            throws SQLException {
        this.tenants = tenants;
        Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "stop-cluster"));
        postgres = opened(Postgres.builder()
                .dataDirectory(directory.resolve("postgresql"))
                .config("max_connections", "1000")
                .start());
        databases = opened(new StoreDatabases(postgres, tenants));
        broker = opened(
                KafkaBroker.builder().directory(directory.resolve("kafka")).start());
        broker.createTopic(TOPIC, PARTITIONS);
        admin = opened(Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers())));
        for (int i = 1; i <= size; i++) {
            PayaraMicroBuilder node = PayaraMicro.builder()
                    .directory(directory.resolve("node-" + i))
                    .jvmArgument("-Xmx300m")
                    .quickStart()
                    .library(DatabaseProduct.POSTGRESQL.driverJar())
                    .systemProperty("stores.count", Integer.toString(tenants.size()))
                    .systemProperty("kafka.bootstrap.servers", broker.bootstrapServers())
                    // A flaky event fails once on each node, and again after each of a run's two kills.
                    .systemProperty("outbox.attempts.max", Integer.toString(size + 3));
            databases.resources().forEach(node::jdbcResource);
            CONFIGURATION.forEach(node::systemProperty);
            settings.forEach(node::systemProperty);
            nodes.add(opened(node.deploy(war, "/").start()));
        }
        nodes.forEach(node -> node.awaitReady(entries(node), BOOT));
    }

    static List<String> tenants(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(i -> "t" + i).toList();
    }

    List<String> tenants() {
        return tenants;
    }

    StoreDatabases databases() {
        return databases;
    }

    List<URI> addresses() {
        return nodes.stream().map(StoreCluster::entries).toList();
    }

    /** Waits for the fault's time, injects it, and returns when it is over. */
    void inject(Fault fault) throws InterruptedException, SQLException {
        Thread.sleep(fault.at().toMillis());
        switch (fault.kind()) {
            case KILL_NODE -> {
                PayaraMicro node = nodes.get(fault.node() - 1);
                node.kill();
                node.start();
                node.awaitReady(entries(node), BOOT);
            }
            case FREEZE_NODE -> {
                PayaraMicro node = nodes.get(fault.node() - 1);
                node.freeze();
                Thread.sleep(fault.length().toMillis());
                node.thaw();
            }
            case KILL_BROKER -> {
                broker.kill();
                Thread.sleep(fault.length().toMillis());
                broker.start();
            }
            case CRASH_DATABASE -> postgres.crash();
            case TERMINATE_SESSIONS -> new Sessions(postgres).terminateHalf();
            default -> throw new IllegalArgumentException("Runs with several stores have no fault " + fault.kind());
        }
    }

    /** Whether no node runs a client's transaction, and Kafka has nothing left to deliver or to deliver again. */
    boolean isIdle() throws InterruptedException {
        try {
            for (URI address : addresses()) {
                HttpRequest running = HttpRequest.newBuilder(address)
                        .timeout(Duration.ofSeconds(5))
                        .build();
                if (!http.send(running, BodyHandlers.ofString()).body().equals("0")) {
                    return false;
                }
            }
            return hasCommittedAllOffsets();
        } catch (IOException | ExecutionException notYet) {
            return false;
        }
    }

    private boolean hasCommittedAllOffsets() throws ExecutionException, InterruptedException {
        Map<TopicPartition, OffsetAndMetadata> committed = admin.listConsumerGroupOffsets(GROUP)
                .partitionsToOffsetAndMetadata()
                .get();
        Map<TopicPartition, OffsetSpec> latest = new HashMap<>();
        IntStream.range(0, PARTITIONS).forEach(i -> latest.put(new TopicPartition(TOPIC, i), OffsetSpec.latest()));
        return admin.listOffsets(latest).all().get().entrySet().stream()
                .allMatch(end -> committed
                                .getOrDefault(end.getKey(), new OffsetAndMetadata(0))
                                .offset()
                        >= end.getValue().offset());
    }

    private static URI entries(PayaraMicro node) {
        return node.uri().resolve("entries");
    }

    private <T extends AutoCloseable> T opened(T resource) {
        opened.push(resource);
        return resource;
    }

    /** Stops everything, the last started first. */
    private void stop() {
        for (AutoCloseable next : opened) {
            try {
                if (next instanceof PayaraMicro node && node.isAlive()) {
                    node.thaw();
                }
                next.close();
            } catch (Exception e) {
                System.err.println("faults: " + next.getClass().getSimpleName() + " did not stop: " + e);
            }
        }
    }
}
