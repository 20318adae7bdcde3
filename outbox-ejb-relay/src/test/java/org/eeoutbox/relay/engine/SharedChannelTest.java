package org.eeoutbox.relay.engine;

import static java.time.Duration.ofSeconds;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.relay.engine.RelayFixture.CHANNEL;
import static org.eeoutbox.relay.engine.RelayFixture.SHARD;
import static org.eeoutbox.relay.engine.RelayFixture.eventually;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.internal.relay.StoreStatus.State;
import org.junit.jupiter.api.Test;

/** What the relays of several stores share on a channel. */
class SharedChannelTest extends StoresFixture {

    private final List<Tables> consuming = new CopyOnWriteArrayList<>();
    private final List<Runnable> capacityListeners = new CopyOnWriteArrayList<>();
    private final AtomicInteger consumerThreads = new AtomicInteger(1);
    private final AtomicInteger heartbeats = new AtomicInteger();

    private void limitRate(int maxRate) {
        config = new RelayConfig(
                config.batchSize(),
                config.batchBytes(),
                config.maxHold(),
                config.sendTimeout(),
                config.minDelay(),
                config.maxDelay(),
                2,
                config.retry(),
                Map.of(CHANNEL, new RelayConfig.Policy(false, maxRate, 100)));
    }

    /** Its events stay in the shared consumer threads until the test acks them. */
    private Tables consumed(Tables store) {
        consuming.add(store);
        store.broker.behaviour = (broker, event) -> {};
        store.publisher = new BrokerDestination() {
            @Override
            public int capacity() {
                return consumerThreads.get()
                        - consuming.stream()
                                .mapToInt(each -> each.broker.open())
                                .sum();
            }

            @Override
            public void onCapacity(Runnable wakeUp) {
                capacityListeners.add(wakeUp);
            }

            @Override
            public boolean tracksSends() {
                return true;
            }

            @Override
            public CompletionStage<Void> publish(OutboxEvent event) {
                return store.broker.publish(event);
            }

            @Override
            public void heartbeat() {
                heartbeats.incrementAndGet();
            }
        };
        return store;
    }

    @Test
    void theRateLimitHoldsForAllStoresTogether() {
        limitRate(100);
        List<Long> sentAt = new CopyOnWriteArrayList<>();
        List<Tables> all = new CopyOnWriteArrayList<>(list("s", 5));
        all.add(first);
        for (Tables store : all) {
            store.broker.behaviour = (broker, event) -> {
                sentAt.add(now.get());
                broker.confirm(event);
            };
            for (int i = 0; i < 20; i++) {
                store.rows.append(SHARD, "a" + i);
            }
        }
        start();
        eventually().until(() -> !sentAt.isEmpty());
        first.wake();
        settle();

        for (int step = 2; step <= 12; step++) {
            int expected = step * 10;
            advance(Duration.ofMillis(100));
            eventually().until(() -> sentAt.size() >= expected);
        }

        assertThat(sentAt.stream().collect(groupingBy(time -> time, counting())).values())
                .hasSize(12)
                .containsOnly(10L);
    }

    @Test
    void aClaimThatHangsHoldsTheRateLimitOnlyBriefly() {
        limitRate(100);
        Tables hanging = list("hanging");
        hanging.rows.append(SHARD, "a");
        hanging.rows.failing = operation -> {
            if (operation.equals("claim")) {
                hang();
            }
            return false;
        };
        Tables healthy = list("healthy");
        start();
        eventually().until(() -> hanging.rows.calls("claim") == 1 && healthy.is(State.AVAILABLE));

        healthy.commit("a");
        pass(Duration.ofMillis(100));

        eventually().until(healthy.rows::isEmpty);
    }

    @Test
    void aBacklogInOneStoreDoesNotKeepAnotherFromTheConsumers() {
        consumed(first);
        Tables backlog = consumed(list("backlog"));
        List.of("a", "b", "c").forEach(aggregate -> backlog.rows.append(SHARD, aggregate));
        Tables idle = consumed(list("idle"));
        start();
        eventually().until(() -> backlog.broker.open() == 1 && idle.is(State.AVAILABLE));

        idle.rows.append(SHARD, "x");
        idle.commit("y");
        eventually().until(() -> idle.broker.open() == 1);
        first.rows.append(SHARD, "z");
        first.wake();
        eventually().until(() -> first.broker.open() == 1);

        settle();
        assertThat(consuming).allMatch(store -> store.broker.open() == 1);
    }

    @Test
    void freeCapacityWakesTheStoresThatWaitForItAndNoIdleOne() {
        heartbeat = Duration.ofDays(1);
        consumed(first);
        Tables waiting = consumed(list("waiting"));
        List.of("a", "b").forEach(aggregate -> waiting.rows.append(SHARD, aggregate));
        list("idle", 10).forEach(this::consumed);
        start();
        eventually().until(() -> waiting.broker.open() == 1);
        passUntil(ofSeconds(2), () -> waiting.rows.openClaims() == 0);
        pass(ofSeconds(2));
        awaitEndOfPoolProbes();

        consumerThreads.set(2);
        assertThat(capacityListeners).hasSize(1);
        capacityListeners.forEach(Runnable::run);

        eventually().until(() -> waiting.broker.open() == 2);
        settle();
        assertThat(storeThreads()).isOne();
    }

    @Test
    void onlyTheDefaultStoresHeartbeatInspectsTheConnectors() {
        consumed(first);
        Tables store = consumed(list("acme"));
        start();
        passUntil(ofSeconds(10), () -> store.polls() > 2);

        stores.tick(true);

        assertThat(heartbeats).hasValue(1);
    }

    @Test
    void aHeartbeatWithoutAPollStillInspectsTheConnectors() {
        consumed(first);
        start();
        int polls = first.polls();

        stores.tick(false);

        assertThat(heartbeats).hasValue(1);
        assertThat(first.polls()).isEqualTo(polls);
    }
}
