package org.eeoutbox.relay.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.spi.ShardId;
import org.junit.jupiter.api.Test;

/** Six quiet shards become ready while the only worker is busy with a seventh. */
class RelayJointClaimsTest extends RelayFixture {

    private static final List<ShardId> QUIET = IntStream.rangeClosed(1, 6)
            .mapToObj(number -> new ShardId(CHANNEL, number))
            .toList();

    private final Broker broker = Broker.confirming();
    private Relay relay;

    @Test
    void theyShareOneClaimAndOneSettlement() {
        start(CONFIG);

        wakeTogether(Broker::confirm);

        eventually().until(store::isEmpty);
        assertThat(store.jointClaims).containsExactly(6);
        assertThat(store.jointSettlements).containsExactly(6);
        assertThat(broker.arrived()).hasSize(14).doesNotHaveDuplicates();
    }

    @Test
    void aBacklogContinuesWithClaimsOfItsOwn() {
        start(CONFIG);
        IntStream.range(0, 600).forEach(i -> store.append(QUIET.get(i % 2), "busy" + i % 2));

        wakeTogether(Broker::confirm);

        eventually().until(store::isEmpty);
        assertThat(store.jointSettlements).containsExactly(2 * 64 + 4);
        assertThat(broker.firstArrivalsInOrder()).isTrue();
    }

    @Test
    void theyStayWithinTheBatchSize() {
        start(config(200, CONFIG.maxHold(), CONFIG.sendTimeout()));

        wakeTogether(Broker::confirm);

        eventually().until(store::isEmpty);
        assertThat(store.jointClaims).containsExactly(3, 3);
    }

    @Test
    void anEventWithoutAnAckStaysAndDoesNotHoldUpTheOthersCommit() {
        start(config(500, Duration.ofHours(1), Duration.ofHours(2)));

        wakeTogether((self, event) -> {
            if (event.shard() != OTHER.shard()) {
                self.confirm(event);
            }
        });

        eventually().until(() -> store.size() == 1);
        assertThat(store.jointSettlements).containsExactly(5);
        broker.confirmAll();
        eventually().until(store::isEmpty);
    }

    @Test
    void aShardOfAnotherRelayIsClaimedLater() {
        start(CONFIG);
        store.holdElsewhere(OTHER);

        wakeTogether(Broker::confirm);

        eventually().until(() -> store.size() == 1);
        store.freeElsewhere(OTHER);
        eventually().until(store::isEmpty);
    }

    private void start(RelayConfig config) {
        relay = started(broker, config);
        store.append(SHARD, "a0");
        QUIET.forEach(shard -> store.append(shard, "a" + shard.shard()));
        relay.wake(Set.of(SHARD));
        relay.wake(Set.copyOf(QUIET));
        eventually().until(store::isEmpty);
    }

    private void wakeTogether(BiConsumer<Broker, OutboxEvent> answer) {
        broker.behaviour = (self, event) -> {
            self.behaviour = answer;
            relay.wake(Set.copyOf(QUIET));
            self.confirm(event);
        };
        QUIET.forEach(shard -> store.append(shard, "a" + shard.shard()));
        store.append(SHARD, "a0");
        relay.wake(Set.of(SHARD));
    }
}
