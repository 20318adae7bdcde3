package org.eeoutbox.relay.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.spi.ShardId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends that outlive their claim, while several workers share the shard. */
class RelayLateAckTest extends RelayFixture {

    private static final Duration HOLD = Duration.ofSeconds(5);
    private static final RelayConfig THREE_WORKERS = new RelayConfig(
            200,
            1 << 20,
            HOLD,
            Duration.ofDays(365),
            CONFIG.minDelay(),
            CONFIG.maxDelay(),
            3,
            CONFIG.retry(),
            Map.of());

    private final Broker broker = new Broker();

    @Test
    void anAckedEventIsNotSentAgainWhileItsSettlementFails() {
        OutboxEvent late = store.append(SHARD, "a");
        OutboxEvent successor = store.append(SHARD, "a");
        Relay relay = started(broker, THREE_WORKERS);
        beatUntil(relay, () -> broker.open() == 1);
        broker.behaviour = Broker::confirm;
        OutboxEvent before = store.append(SHARD, "b");
        beatUntil(relay, () -> {
            pass(HOLD, relay);
            return store.size() == 2;
        });

        store.failing = "late settle"::equals;
        broker.confirm(late);
        eventually().until(() -> events.count("store failed") > 0);
        OutboxEvent after = store.append(SHARD, "c");
        beatUntil(relay, () -> broker.arrived().contains(after));
        assertThat(broker.handedOver()).containsExactly(late, before, after);

        store.failing = operation -> false;
        drained(List.of(relay));
        assertThat(broker.handedOver()).containsExactly(late, before, after, successor);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void eachEventArrivesOnceAndInOrderDespiteLateResponsesAndRollbacks(long seed) {
        Random random = new Random(seed);
        List<OutboxEvent> appended = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            int aggregate = random.nextInt(30);
            appended.add(store.append(new ShardId(CHANNEL, aggregate % 3), "a" + aggregate, random.nextInt(10) > 0));
        }
        Queue<OutboxEvent> buffered = new ConcurrentLinkedQueue<>();
        broker.behaviour = (self, event) -> buffered.add(event);
        Relay relay = started(broker, THREE_WORKERS);
        store.failing =
                operation -> Set.of("claim", "settle", "late settle").contains(operation) && random.nextInt(8) == 0;

        beatUntil(relay, () -> {
            pass(Duration.ofSeconds(2), relay);
            for (int i = buffered.size(); i > 0; i--) {
                OutboxEvent event = buffered.remove();
                switch (random.nextInt(20)) {
                    case 0 -> broker.refuse(event);
                    case 1, 2, 3, 4, 5 -> broker.confirm(event);
                    default -> buffered.add(event);
                }
            }
            return store.isEmpty();
        });

        assertThat(broker.arrived()).containsExactlyInAnyOrderElementsOf(appended);
        assertThat(broker.firstArrivalsInOrder()).isTrue();
        assertThat(broker.sentWhileOpen()).isZero();
        assertThat(store.calls("late settle")).isPositive();
        assertThat(events.lines())
                .noneMatch(line -> line.startsWith("worker failed") || line.contains("cannot go from"));
    }
}
