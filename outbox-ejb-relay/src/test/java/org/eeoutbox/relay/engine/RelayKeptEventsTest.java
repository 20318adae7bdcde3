package org.eeoutbox.relay.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.junit.jupiter.api.Test;

/** A relay leaves some events to another deployment, and must not send their successors meanwhile. */
class RelayKeptEventsTest extends RelayFixture {

    private final Broker broker = Broker.confirming();
    private final Set<UUID> kept = ConcurrentHashMap.newKeySet();
    private final AtomicInteger reports = new AtomicInteger();

    @Override
    Destinations destinations(BrokerDestination publisher) {
        Destinations.Kept why = new Destinations.Kept(Failed.UNKNOWN_TYPE, "It is new.", reports::incrementAndGet);
        return Destinations.all(publisher)
                .keeping(row -> kept.contains(row.event().id()) ? Optional.of(why) : Optional.empty());
    }

    @Test
    void onlyItsSuccessorsWaitForAKeptEvent() {
        OutboxEvent a1 = store.append(SHARD, "a");
        OutboxEvent a2 = store.append(SHARD, "a");
        OutboxEvent a3 = store.append(SHARD, "a");
        OutboxEvent b1 = store.append(SHARD, "b");
        kept.add(a2.id());

        Relay relay = started(broker, CONFIG);
        beatUntil(relay, () -> store.size() <= 2);
        assertThat(broker.handedOver()).containsExactlyInAnyOrder(a1, b1);

        kept.clear();
        eventually().until(() -> {
            pass(Duration.ofSeconds(10), relay);
            relay.heartbeat();
            return store.isEmpty();
        });
        assertThat(broker.handedOver()).hasSize(4).endsWith(a2, a3);
    }

    @Test
    void aKeptEventThatNobodyTakesIsPostponedWithoutUsingAnAttempt() {
        OutboxEvent a1 = store.append(SHARD, "a");
        store.append(SHARD, "a");
        kept.add(a1.id());

        Relay relay = started(broker, CONFIG);
        beatUntil(relay, () -> {
            ahead.addAndGet(Duration.ofMillis(100).toNanos());
            return store.waiting().contains(a1.id());
        });

        Failed postponed = store.lastFailure();
        assertThat(List.of(postponed.kind(), postponed.error())).containsExactly("unknown-type", "It is new.");
        assertThat(postponed.counts()).isFalse();
        assertThat(postponed.retryAfter()).contains(Duration.ofSeconds(10));
        assertThat(store.blockedAggregates()).isOne();
        assertThat(reports).hasPositiveValue();
        assertThat(broker.handedOver()).isEmpty();
    }
}
