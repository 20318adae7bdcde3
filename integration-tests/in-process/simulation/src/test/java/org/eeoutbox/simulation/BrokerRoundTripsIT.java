package org.eeoutbox.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.simulation.RecordedNode.eventually;

import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SubmissionPublisher;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import javax.naming.NamingException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.Idempotent;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.simulation.host.Databases;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.reactivestreams.FlowAdapters;

/** What a broker's messages send to PostgreSQL on the defaults, and the parked predecessors that their look-up must find. */
@Tag("smoke")
class BrokerRoundTripsIT {

    @AutoClose
    private static final Databases POSTGRESQL = new Databases(Databases.Product.POSTGRESQL);

    private static final int THREADS = 4;
    private static final Map<String, String> SEVERAL_THREADS =
            Map.of(Settings.CONSUMER + "concurrency", Integer.toString(THREADS));
    private static final DriverCalls CALLS = new DriverCalls(BrokerRoundTripsIT::isDelivering);
    private static final Semaphore GATE = new Semaphore(0);
    private static final List<String> CALLED = new CopyOnWriteArrayList<>();

    private final SubmissionPublisher<Message<?>> topic = new SubmissionPublisher<>(Runnable::run, 100);
    private final AtomicInteger unacked = new AtomicInteger();
    private final AtomicLong clock = new AtomicLong();
    private Duration tick = Duration.ZERO;
    private long offset;

    @AutoClose
    private RecordedNode server;

    @ApplicationScoped
    static class Billing {

        @Incoming("orders")
        @Idempotent("billing")
        void bill(String name) throws SQLException, NamingException, InterruptedException {
            if (name.equals("waits")) {
                GATE.acquire();
                return;
            }
            if (name.equals("poison")) {
                throw new IllegalArgumentException("Cannot bill it");
            }
            try (Connection connection = RecordedNode.connection()) {
                Sql.verbatim(connection).update("INSERT INTO effect VALUES (?)", name);
            }
            CALLED.add(name);
        }
    }

    @Test
    void aLoneMessageTakesALookupTheInboxAndItsOwnStatement() throws SQLException {
        deploy(Map.of());
        send("a", "first");
        awaitAcks();

        CALLS.begin();
        send("a", "second");
        awaitAcks();

        assertThat(statements()).hasSize(3);
    }

    @Test
    void aSuccessorThatWasReadAheadWaitsForItsFailedPredecessor() throws SQLException {
        deploy(SEVERAL_THREADS);
        tick = Duration.ofMillis(20);
        readAhead(() -> {
            send("a", "poison");
            send("a", "successor");
            send("b", "healthy");
        });

        assertThat(CALLED).containsExactly("healthy");
    }

    @Test
    void aSuccessorThatWasReadAheadWaitsForAnEventThatWasParkedEarlier() throws SQLException {
        deploy(SEVERAL_THREADS);
        tick = Duration.ofMillis(20);
        send("a", "poison");
        awaitAcks();

        readAhead(() -> {
            send("b", "healthy");
            send("a", "successor");
        });

        assertThat(CALLED).containsExactly("healthy");
    }

    /** Lets messages arrive while all threads are busy. */
    private void readAhead(Runnable sends) {
        for (int i = 0; i < THREADS; i++) {
            send("busy-" + i, "waits");
        }
        eventually(() -> GATE.getQueueLength() == THREADS);
        sends.run();
        eventually(() -> topic.estimateMaximumLag() == 0);
        GATE.release(THREADS);
        awaitAcks();
    }

    /** The relay of the parked events polls when it starts, which may be at any time. */
    private static boolean isDelivering() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getClassName().endsWith(".MessageTask")));
    }

    private static List<String> statements() {
        return CALLS.recorded().stream()
                .filter(call -> !call.equals("validation"))
                .toList();
    }

    private void send(String key, String name) {
        var record = new ConsumerRecord<>("orders", 0, offset++, key, name.getBytes(UTF_8));
        Map.of("specversion", "1.0", "id", "id-" + offset, "source", "/shop", "type", "order.placed")
                .forEach((attribute, value) -> record.headers().add("ce_" + attribute, value.getBytes(UTF_8)));
        unacked.incrementAndGet();
        topic.submit(new Received(record, unacked));
    }

    private record Received(ConsumerRecord<String, byte[]> record, AtomicInteger unacked) implements Message<byte[]> {

        @Override
        public byte[] getPayload() {
            return record.value();
        }

        @Override
        public <C> C unwrap(Class<C> type) {
            return type.isInstance(record) ? type.cast(record) : Message.super.unwrap(type);
        }

        @Override
        public Supplier<CompletionStage<Void>> getAck() {
            return () -> CompletableFuture.runAsync(unacked::decrementAndGet, Runnable::run);
        }
    }

    private void awaitAcks() {
        eventually(() -> {
            clock.addAndGet(tick.toNanos());
            return unacked.get() == 0;
        });
    }

    /** The consumers' clock advances only by the tick, so that no call becomes slow. */
    private void deploy(Map<String, String> settings) throws SQLException {
        CALLED.clear();
        Map<String, String> config = new HashMap<>(settings);
        config.put(Settings.INCOMING + "connector", "smallrye-kafka");
        config.put(Settings.INCOMING + "group.id", "shop");
        server = new RecordedNode(
                POSTGRESQL.create(CALLS::through), config, List.of(Billing.class), System::nanoTime, clock::get);
        server.node.delivery().orElseThrow().subscribe("orders", FlowAdapters.toPublisher(topic), message -> null);
        server.node.startConsumers();
        eventually(topic::hasSubscribers);
    }
}
