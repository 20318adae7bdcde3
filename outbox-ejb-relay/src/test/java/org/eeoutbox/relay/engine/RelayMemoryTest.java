package org.eeoutbox.relay.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.eeoutbox.spi.ShardId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Ten channels share the budget of a small heap. Its 1,000,000 bytes are about the {@code batch-bytes} of one worker. */
class RelayMemoryTest extends RelayFixture {

    private static final long SMALL_HEAP = 16_000_000;
    private static final List<String> CHANNELS =
            IntStream.range(0, 10).mapToObj(i -> "channel-" + i).toList();

    private final Broker broker = new Broker();
    private Relay relay;

    @Test
    void channelsThatHangLeaveEachOtherAnEqualShare() {
        start(SMALL_HEAP);

        assertThat(claimInTurn(50_000)).containsExactly(20, 2, 2, 2, 2, 2, 2, 2, 2, 2);

        drain();
    }

    @Test
    void anEventLargerThanItsShareIsClaimedAlone() {
        start(SMALL_HEAP);

        assertThat(claimInTurn(600_000)).containsExactly(2, 1, 1, 1, 1, 1, 1, 1, 1, 1);

        drain();
    }

    @Test
    void aLargeHeapLeavesEachWorkerItsBatchBytes() {
        start(1L << 30);

        assertThat(claimInTurn(50_000)).containsOnly(21);
    }

    @Test
    void settledEventsFreeTheirBytesForOtherChannels() {
        start(SMALL_HEAP);
        claimInTurn(50_000);
        drain();
        eventually().until(this::areWorkersWaiting);
        broker.behaviour = (self, event) -> {};

        assertThat(claim(CHANNELS.get(9), 50_000)).isEqualTo(20);
    }

    private void start(long heap) {
        Destinations destinations = Destinations.all(broker);
        relay = new Relay(
                store,
                destinations,
                new RelayFamily(Set.copyOf(CHANNELS), destinations, CONFIG, heap),
                new RelayRuntime(
                        this::thread, System::nanoTime, () -> 0.5, (event, cause) -> Trouble.CHANNEL, List.of()),
                null);
        relay.start();
        eventually().until(this::areWorkersWaiting);
    }

    private boolean areWorkersWaiting() {
        return threads.stream().allMatch(thread -> thread.getState() == Thread.State.TIMED_WAITING);
    }

    private List<Integer> claimInTurn(int bytes) {
        return CHANNELS.stream().map(channel -> claim(channel, bytes)).toList();
    }

    /** Gives a channel 30 events, and returns how many it sends without an ack. */
    private int claim(String channel, int bytes) {
        ShardId shard = new ShardId(channel, 0);
        String payload = "x".repeat(bytes);
        for (int i = 0; i < 30; i++) {
            store.append(shard, channel + "/" + i, null, payload);
        }
        int before = broker.open();
        relay.wake(Set.of(shard));
        eventually().until(() -> broker.open() > before && areWorkersWaiting());
        return broker.open() - before;
    }

    private void drain() {
        broker.behaviour = Broker::confirm;
        broker.confirmAll();
        drained(List.of(relay));
        assertThat(broker.arrived()).hasSize(300).doesNotHaveDuplicates();
    }

    @AfterEach
    void stop() {
        relay.stop(Duration.ZERO);
    }
}
