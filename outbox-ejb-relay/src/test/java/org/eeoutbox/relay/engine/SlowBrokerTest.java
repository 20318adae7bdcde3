package org.eeoutbox.relay.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.relay.engine.RelayFixture.CHANNEL;
import static org.eeoutbox.relay.engine.RelayFixture.eventually;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.eeoutbox.spi.ShardId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Relays with the default hold, and a broker that takes seconds. The clock moves only while all workers wait. */
class SlowBrokerTest {
    private static final long STEP_NANOS = Duration.ofMillis(200).toNanos();

    private record Ack(OutboxEvent event, long dueAt) {}

    private final AtomicLong now = new AtomicLong();
    private final InMemoryStore store = new InMemoryStore(now::get);
    private final Broker broker = new Broker();
    private final Queue<Ack> acks = new ConcurrentLinkedQueue<>();
    private final List<Thread> workers = new CopyOnWriteArrayList<>();
    private final List<Relay> relays = new ArrayList<>();
    private final Events events = new Events();

    @AfterEach
    void stop() {
        Relay.stop(relays, Duration.ZERO);
    }

    @ParameterizedTest
    @CsvSource({"3000, 100", "3000, 25", "1400, 25"})
    void threeNodesSendEachEventOnce(int ackMillis, int aggregates) {
        long latency = Duration.ofMillis(ackMillis).toNanos();
        broker.behaviour = (self, event) -> acks.add(new Ack(event, now.get() + latency));
        append(100, aggregates);
        for (int node = 0; node < 3; node++) {
            startNode();
        }

        runUntil(store::isEmpty);

        assertThat(broker.handedOver().size()).isEqualTo(100);
        assertThat(broker.firstArrivalsInOrder()).isTrue();
    }

    @Test
    void anotherChannelIsPublishedWhileAClaimWaitsForItsFirstAck() {
        append(100, 100);
        Relay relay = startNode();
        relay.heartbeat();
        eventually().until(() -> broker.open() > 0);
        broker.behaviour = (self, event) -> {
            if (!event.channel().equals(CHANNEL)) {
                self.confirm(event);
            }
        };

        store.append(new ShardId("healthy", 0), "a");
        relay.heartbeat();

        eventually().until(() -> store.size() == 100);
        assertThat(events.count("hold ended")).isZero();
    }

    @Test
    void onlyTheFirstClaimOfASilentChannelWaitsLonger() {
        append(100, 100);
        Relay relay = startNode();
        relay.heartbeat();
        eventually().until(() -> broker.open() > 0);

        for (Duration wait : List.of(Duration.ofSeconds(4), Duration.ofSeconds(1), Duration.ofSeconds(1))) {
            eventually().until(this::allWorkersWait);
            int sent = broker.open();
            now.addAndGet(wait.toNanos());
            eventually().until(() -> broker.open() > sent);
        }
    }

    private boolean allWorkersWait() {
        return workers.stream().allMatch(worker -> LockSupport.getBlocker(worker) instanceof Mailbox);
    }

    private void append(int count, int aggregates) {
        for (int i = 0; i < count; i++) {
            store.append(new ShardId(CHANNEL, i % aggregates % 16), "a" + i % aggregates);
        }
    }

    private Relay startNode() {
        Relay relay = new Relay(
                store,
                Destinations.all(broker),
                Set.of(CHANNEL, "healthy"),
                RelayFixture.config(500, Duration.ofSeconds(5), Duration.ofDays(1)),
                new RelayRuntime(
                        this::newWorker, now::get, () -> 0.5, (event, cause) -> Trouble.UNKNOWN, List.of(events)));
        relays.add(relay);
        relay.start();
        return relay;
    }

    private Thread newWorker(Runnable work) {
        Thread worker = new Thread(work);
        workers.add(worker);
        return worker;
    }

    private void runUntil(BooleanSupplier done) {
        eventually().until(() -> {
            if (allWorkersWait()) {
                now.addAndGet(STEP_NANOS);
                while (!acks.isEmpty() && acks.element().dueAt() <= now.get()) {
                    broker.confirm(acks.remove().event());
                }
                relays.forEach(Relay::heartbeat);
                workers.forEach(LockSupport::unpark);
            }
            return done.getAsBoolean();
        });
    }
}
