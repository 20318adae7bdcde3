package org.eeoutbox.relay.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.eeoutbox.spi.ShardId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The sizes of a backlog's claims. One worker drains it, and the relay's clock moves only when a test moves it. */
class RelayBacklogTest extends RelayFixture {

    private final AtomicLong now = new AtomicLong();
    private final Broker broker = Broker.confirming();
    private final List<Integer> pipelines = new CopyOnWriteArrayList<>();
    private Relay relay;

    private class Pipelining implements BrokerDestination {
        @Override
        public boolean pipelines() {
            return true;
        }

        @Override
        public CompletionStage<Void> publish(OutboxEvent event) {
            return broker.publish(event);
        }

        @Override
        public List<CompletionStage<Void>> publishAll(List<OutboxEvent> all) {
            pipelines.add(all.size());
            return all.stream().map(broker::publish).toList();
        }
    }

    /** Claims of 20 events, and memory for 80. A payload has 10 bytes, so an ordinary pipeline takes 25. */
    private void start(boolean loneShardGrows) {
        RelayConfig config = new RelayConfig(
                20,
                2_000,
                CONFIG.maxHold(),
                CONFIG.sendTimeout(),
                CONFIG.minDelay(),
                CONFIG.maxDelay(),
                1,
                CONFIG.retry(),
                Map.of(),
                loneShardGrows);
        CompletableFuture<Void> woken = new CompletableFuture<>();
        relay = new Relay(
                store,
                Destinations.all(new Pipelining()),
                Set.of(CHANNEL),
                config,
                new RelayRuntime(
                        work -> new Thread(() -> {
                            woken.join();
                            work.run();
                        }),
                        now::get,
                        () -> 0.5,
                        (event, cause) -> Trouble.PERMANENT,
                        List.of(events)));
        relay.start();
        relay.wake(Set.of(SHARD));
        relay.wake(Set.of(OTHER));
        woken.complete(null);
    }

    @AfterEach
    void stop() {
        relay.stop(Duration.ZERO);
    }

    private List<Integer> claims(ShardId shard) {
        String start = "claimed " + shard.shard() + " ";
        return events.lines().stream()
                .filter(line -> line.startsWith(start))
                .map(line -> Integer.valueOf(line.substring(start.length())))
                .filter(size -> size > 0)
                .toList();
    }

    /** The other shard has three events for every two of the first, and so falls behind. */
    private void appendUneven() {
        IntStream.range(0, 2_500).forEach(i -> store.append(i % 5 < 2 ? SHARD : OTHER, "a" + i % 50));
    }

    @Test
    void unevenShardsStayLevel() {
        appendUneven();
        start(false);

        eventually().until(store::isEmpty);

        long[] heads = new long[2];
        long largestGap = 0;
        for (OutboxEvent event : broker.arrived()) {
            heads[event.shard()] = event.position();
            largestGap = Math.max(largestGap, Math.abs(heads[0] - heads[1]));
        }
        assertThat(largestGap).as("positions between the shards").isLessThan(250);
        assertThat(claims(OTHER)).containsOnly(20);
        assertThat(broker.firstArrivalsInOrder()).isTrue();
    }

    @Test
    void aShardThatAnotherNodeTakesOverSlowsNoOther() {
        appendUneven();
        broker.behaviour = (self, event) -> {
            if (event.position() == 5) {
                store.holdElsewhere(OTHER);
            }
            self.confirm(event);
        };
        start(false);

        eventually().until(() -> store.size() == 1_500 - 20);

        assertThat(claims(SHARD)).containsOnly(20);
    }

    @Test
    void aShardWhoseEventsFailSlowsNoOther() {
        IntStream.range(0, 2_500).forEach(i -> store.append(i % 5 < 2 ? SHARD : OTHER, "a" + i));
        broker.behaviour = (self, event) -> {
            if (event.shard() == OTHER.shard() && event.position() % 5 == 0) {
                self.refuse(event);
            } else {
                self.confirm(event);
            }
        };
        start(false);

        eventually().until(store::isEmpty);

        assertThat(claims(SHARD)).containsOnly(20);
    }

    @Test
    void oneBusyAggregateTakesTheRoomOfTheOtherShards() {
        IntStream.range(0, 230).forEach(i -> store.append(SHARD, "busy"));
        start(true);

        eventually().until(store::isEmpty);

        assertThat(claims(SHARD)).containsExactly(20, 70, 70, 70);
        assertThat(pipelines).containsExactly(20, 70, 70, 70);
        assertThat(broker.firstArrivalsInOrder()).isTrue();
    }

    @Test
    void anAggregateThatSharesItsShardKeepsTheOrdinaryPipeline() {
        IntStream.range(0, 230).forEach(i -> store.append(SHARD, i % 35 == 0 ? "quiet" : "busy"));
        start(true);

        eventually().until(store::isEmpty);

        assertThat(claims(SHARD)).contains(70);
        assertThat(pipelines.get(1)).isLessThan(30);
    }

    @Test
    void aBatchSizeThatIsSetBoundsIt() {
        IntStream.range(0, 100).forEach(i -> store.append(SHARD, "busy"));
        start(false);

        eventually().until(store::isEmpty);

        assertThat(claims(SHARD)).containsOnly(20);
    }

    @Test
    void shardsThatAreAllBusyKeepTheirSize() {
        IntStream.range(0, 400).forEach(i -> store.append(i % 2 == 0 ? SHARD : OTHER, "a" + i % 2));
        start(true);

        eventually().until(store::isEmpty);

        assertThat(claims(SHARD)).containsOnly(20);
        assertThat(claims(OTHER)).containsOnly(20);
    }

    @Test
    void aBusyAggregateThatFallsSilentLeavesRoomForTheOthers() {
        IntStream.range(0, 230).forEach(i -> store.append(SHARD, "busy"));
        broker.behaviour = (self, event) -> {
            if (event.shard() == OTHER.shard() || event.position() <= 20) {
                self.confirm(event);
            }
        };
        start(true);
        eventually().until(() -> broker.open() == 70);

        List<OutboxEvent> others = IntStream.range(0, 30)
                .mapToObj(i -> store.append(OTHER, "other"))
                .toList();
        relay.wake(Set.of(OTHER));

        eventually().until(() -> {
            now.addAndGet(20_000_000);
            return broker.arrived().containsAll(others);
        });
        assertThat(events.count("failed")).isZero();
    }
}
