package org.eeoutbox.relay.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The relay's clock moves only when a test moves it. */
class RelayBackpressureTest extends RelayFixture {

    private final AtomicLong now = new AtomicLong();
    private final AdaptiveThrottle throttle = new AdaptiveThrottle(now::get);
    private final AtomicInteger poolChecks = new AtomicInteger();

    private final Broker broker = new Broker();
    private final Relay relay = new Relay(
            store,
            Destinations.all(broker),
            Set.of(CHANNEL),
            CONFIG,
            new RelayRuntime(
                    Thread::new,
                    now::get,
                    () -> 0.5,
                    (event, cause) -> Trouble.UNKNOWN,
                    List.of(events),
                    new Backpressure(throttle, now::get, () -> poolChecks.incrementAndGet() > 0 && poolExhausted)));

    @AfterEach
    void stop() {
        relay.stop(Duration.ZERO);
    }

    private void advance(long millis) {
        now.addAndGet(Duration.ofMillis(millis).toNanos());
    }

    @Test
    void aBacklogWaitsForTheThrottleAndABurstOnAnotherShardDoesNot() {
        IntStream.range(0, 50).forEach(i -> throttle.committed(1_000_000, 1));
        advance(200);
        IntStream.range(0, 2_000).forEach(i -> store.append(SHARD, "a" + i % 7));
        broker.behaviour = Broker::confirm;
        relay.start();
        relay.wake(Set.of(SHARD));
        // One claim before there is a limit, and one of 10 ms.
        int left = 2_000 - 500 - 13;
        eventually().until(() -> store.size() == left);

        IntStream.range(0, 200).forEach(i -> store.append(OTHER, "b"));
        relay.wake(Set.of(SHARD, OTHER));
        eventually().until(() -> store.size() == left);
        assertThat(broker.arrived()).hasSize(2_000 - left + 200);
        assertThat(throttle.limit()).isEqualTo(1_000 + 1.5 * 250);

        eventually().until(() -> {
            advance(500);
            return store.isEmpty();
        });
        assertThat(broker.firstArrivalsInOrder()).isTrue();
    }

    @Test
    void aFrozenBrokerKeepsNoConnectionOfAnExhaustedPool() {
        OutboxEvent first = store.append(SHARD, "a");
        relay.start();
        relay.wake(Set.of(SHARD));
        eventually().until(() -> {
            advance(100);
            return poolChecks.get() > 1;
        });
        assertThat(store.openClaims())
                .as("claims while the pool has spare connections")
                .isOne();

        poolExhausted = true;
        eventually().until(() -> store.openClaims() == 0);

        // No time passes, so this claim has not waited for its ack.
        poolExhausted = false;
        OutboxEvent second = store.append(OTHER, "b");
        relay.wake(Set.of(OTHER));
        eventually().until(() -> broker.open() == 2 && store.openClaims() == 0);

        broker.confirmAll();
        eventually().until(store::isEmpty);
        assertThat(broker.handedOver()).containsExactly(first, second);
    }
}
