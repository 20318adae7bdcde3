package org.eeoutbox.relay.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A backlog with a share of 25%, beside 1,000 commits a second. An event takes 1 ms, and no other time passes unless a test says so. */
class RelayShareTest extends RelayFixture {

    private static final long MILLI = 1_000_000;

    private final AtomicLong now = new AtomicLong();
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
                    new Backpressure(
                            new AdaptiveThrottle(now::get),
                            new BacklogPacer(new BacklogShare(25), now::get),
                            () -> false)));

    /** Two claims until the load is known, and then one that is charged. */
    @BeforeEach
    void drainUntilThePause() {
        store.transactions = () -> now.get() / MILLI;
        broker.behaviour = (self, event) -> {
            now.addAndGet(MILLI);
            self.confirm(event);
        };
        IntStream.range(0, 3_500).forEach(i -> store.append(SHARD, "a" + i % 7));
        relay.start();
        relay.wake(Set.of(SHARD));
        eventually().until(() -> store.size() == 2_750);
        publishOnTheOtherShard();
    }

    @AfterEach
    void stop() {
        relay.stop(Duration.ZERO);
    }

    /** The only worker has then also looked for a shard that is due. */
    private void publishOnTheOtherShard() {
        OutboxEvent event = store.append(OTHER, "b");
        long settled = events.count("settled 1 ");
        relay.wake(Set.of(SHARD, OTHER));
        eventually().until(() -> events.count("settled 1 ") > settled);
        assertThat(broker.arrived()).contains(event);
    }

    @Test
    void theBacklogPausesForThreeTimesItsWorkWhileNewEventsPass() {
        now.addAndGet(740 * MILLI);
        publishOnTheOtherShard();
        publishOnTheOtherShard();
        assertThat(store.size()).isEqualTo(2_750);

        now.addAndGet(10 * MILLI);

        eventually().until(() -> store.size() == 2_500);
    }

    @Test
    void theBacklogDoesNotGrowHoweverManyEventsArrive() {
        IntStream.range(0, 3_000).forEach(i -> store.append(SHARD, "a" + i % 7));

        now.addAndGet(750 * MILLI);

        eventually().until(() -> store.size() < 2_750);
        assertThat(broker.firstArrivalsInOrder()).isTrue();
    }

    @Test
    void itDrainsAtFullSpeedOnceTheOthersRest() {
        long total = now.get() / MILLI;
        store.transactions = () -> total;

        now.addAndGet(2_000 * MILLI);

        eventually().until(store::isEmpty);
    }
}
