package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.RecordMetadata;

/** The incidents of {@link StatusAdviceIT} that no stored event shows, and their cures. */
final class BrokerIncidents {

    private static final int BACKLOG = 200;

    private final Releases rig;
    private final List<Envelope> topic = new ArrayList<>();
    private Releases.Release service;
    private Releases.Release laptop;

    BrokerIncidents(Releases rig) {
        this.rig = rig;
    }

    void start() {
        rig.useBroker(Deployed.Source.CONNECTOR);
        service = deploy();
    }

    private Releases.Release deploy() {
        rig.settings.put("mp.messaging.connector.smallrye-kafka.group.id", "shop");
        Releases.Release release = rig.deploy(Shop.Placed.class, Shop.Paid.class, Shop.Billing.class);
        release.node().report();
        release.node().startReports();
        return release;
    }

    private void startAndConsume() {
        start();
        service.node().receive(record(0)).join();
    }

    void stopTheService() {
        startAndConsume();
        rig.stop(service);
    }

    void retireTheService() throws SQLException {
        stopTheService();
        rig.keepStoppedFor(31);
    }

    void killTheService() throws SQLException {
        stopTheService();
        rig.database.execute(
                "UPDATE outbox_report SET stopped = FALSE, seen_at = seen_at - INTERVAL '20' MINUTE",
                "UPDATE outbox_subscription SET seen_at = seen_at - INTERVAL '20' MINUTE");
    }

    void endTheStream() {
        startAndConsume();
        service.node().endStream();
    }

    /** That is what the log advises for a connector that has stopped. */
    void restart() {
        rig.stop(service);
        start();
    }

    void failWithoutParking() {
        Shop.billing = event -> {
            throw new IllegalStateException();
        };
        receiveWithoutParking();
        Deployed.eventually(() -> !service.node().engine().retryAge("orders").isZero());
        service.node().advance(Duration.ofMinutes(2));
    }

    void hangWithoutParking(CompletableFuture<Void> answer) {
        CompletableFuture<Void> called = new CompletableFuture<>();
        Shop.billing = event -> {
            called.complete(null);
            answer.join();
        };
        receiveWithoutParking();
        called.join();
        service.node().advance(Duration.ofMinutes(2));
    }

    private void receiveWithoutParking() {
        rig.settings.put("outbox.consumer.orders.on-failure", "retry");
        rig.settings.put("outbox.consumer.orders.timeout", "1d");
        start();
        var _ = service.node().receive(record(0));
    }

    /** The consumer's service is quick only for eight calls at once. */
    void fallBehind() {
        AtomicBoolean quick = new AtomicBoolean();
        AtomicInteger running = new AtomicInteger();
        Shop.billing = event -> {
            if (running.incrementAndGet() == 8) {
                quick.set(true);
            }
            LockSupport.parkNanos(quick.get() ? 0 : Duration.ofSeconds(2).toNanos());
            running.decrementAndGet();
        };
        IntStream.range(0, BACKLOG).mapToObj(BrokerIncidents::record).forEach(topic::add);
        start();
        var _ = readTheTopic();
    }

    void raiseConcurrency() throws SQLException {
        rig.stop(service);
        rig.settings.put("outbox.consumer.orders.concurrency", "8");
        start();
        assertThat(readTheTopic()).succeedsWithin(Duration.ofMinutes(1));
        assertThat(rig.effects("billing")).hasSize(BACKLOG);
    }

    private CompletableFuture<Void> readTheTopic() {
        return CompletableFuture.allOf(
                topic.stream().map(service.node()::receive).toArray(CompletableFuture<?>[]::new));
    }

    void joinWithoutAConnector() {
        rig.useBroker(Deployed.Source.LOOPBACK);
        service = deploy();
        rig.settings.keySet().removeIf(key -> key.startsWith("mp.messaging."));
        laptop = deploy();
        assertThat(rig.logged("OUTBOX-229")).anyMatch(line -> line.contains("'orders' to 'local', but"));
        service.node().report();
        service.node().report();
        assertThat(rig.logged("OUTBOX-229"))
                .hasSize(2)
                .anyMatch(line -> line.contains("'orders' to 'kafka:orders', but"));
        assertThat(service.gauge("outbox.destination.conflicts")).isOne();
    }

    void stopTheWrongNode(String replay) throws IOException, InterruptedException {
        service.node().stopHeartbeats();
        laptop.fire(List.of(new Shop.Placed("1", 1)));
        rig.awaitDrained();
        assertThat(service.node().sentToBroker).isEmpty();
        rig.stop(laptop);
        service.node().startHeartbeats();
        service.node().report();
        assertThat(service.gauge("outbox.destination.conflicts")).isZero();
        rig.paste(replay);
        rig.awaitDrained();
        assertThat(service.node().sentToBroker).hasSize(1);
    }

    /** A record that was sent an hour ago. */
    static Envelope record(int order) {
        String sentAt = Long.toString(Instant.now().minusSeconds(3_600).toEpochMilli());
        return new Envelope(
                new RecordMetadata(
                        Map.of(
                                "id",
                                UUID.randomUUID().toString(),
                                "source",
                                "/other",
                                "type",
                                "order.placed",
                                "subject",
                                "o" + order),
                        Map.of(),
                        Map.of("topic", "orders", "partition", "0", "timestamp", sentAt)),
                ("{\"order\":\"o" + order + "\",\"quantity\":" + order + "}").getBytes(StandardCharsets.UTF_8));
    }
}
