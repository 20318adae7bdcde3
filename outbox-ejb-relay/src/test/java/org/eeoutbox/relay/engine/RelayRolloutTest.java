package org.eeoutbox.relay.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.eeoutbox.OutboxEvent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("guard")
class RelayRolloutTest extends RelayFixture {

    private static final int AGGREGATES = 1_000;

    private final Broker broker = Broker.confirming();

    @Test
    void aShareOfTheAggregatesLeavesAndTheRestFollowsInOrderWhenItGrows() {
        List<OutboxEvent> included = included(appendToAll(), 10);
        appendToAll();
        assertThat(included).hasSizeBetween(AGGREGATES / 20, AGGREGATES / 5);
        Relay small = started(broker, rollout(10));
        small.wake(Set.of(SHARD));
        eventually().until(() -> store.size() == 2 * (AGGREGATES - included.size()));
        assertThat(broker.arrived()).containsAll(included).hasSize(2 * included.size());

        // As during a rolling deployment, all at once.
        Relay large = started(broker, rollout(50));
        appendToAll();
        Relay all = started(broker, rollout(100));
        List.of(small, large, all).forEach(Relay::heartbeat);
        small.stop(Duration.ofSeconds(5));
        large.stop(Duration.ofSeconds(5));
        drained(List.of(all));

        assertThat(broker.arrived()).hasSize(3 * AGGREGATES);
        assertThat(broker.firstArrivalsInOrder()).isTrue();
        assertThat(events.lines()).noneMatch(line -> line.startsWith("postponed") || line.startsWith("quarantined"));
    }

    @Test
    void unorderedEventsWaitToo() {
        appendToAll();
        // Its aggregate has no ordered event, behind which it would wait anyway.
        store.append(SHARD, "only-unordered", false);
        Relay none = started(broker, rollout(0));
        none.wake(Set.of(SHARD));
        eventually().until(() -> store.waiting().size() == AGGREGATES + 1);
        assertThat(broker.handedOver()).isEmpty();
    }

    @Test
    void aLargerShareIncludesTheSmallerOne() {
        List<OutboxEvent> all = appendToAll();
        for (int share = 1; share <= 100; share++) {
            assertThat(included(all, share)).containsAll(included(all, share - 1));
        }
        assertThat(included(all, 100)).isEqualTo(all);
    }

    private List<OutboxEvent> appendToAll() {
        return IntStream.range(0, AGGREGATES)
                .mapToObj(i -> store.append(SHARD, "order-" + i))
                .toList();
    }

    private static List<OutboxEvent> included(List<OutboxEvent> events, int share) {
        return events.stream()
                .filter(event -> policy(share).includes(event.message()))
                .toList();
    }

    private static RelayConfig.Policy policy(int share) {
        return new RelayConfig.Policy(false, 0, share);
    }

    private static RelayConfig rollout(int share) {
        return new RelayConfig(
                CONFIG.batchSize(),
                CONFIG.batchBytes(),
                CONFIG.maxHold(),
                CONFIG.sendTimeout(),
                CONFIG.minDelay(),
                CONFIG.maxDelay(),
                CONFIG.workers(),
                CONFIG.retry(),
                Map.of(CHANNEL, policy(share)));
    }
}
