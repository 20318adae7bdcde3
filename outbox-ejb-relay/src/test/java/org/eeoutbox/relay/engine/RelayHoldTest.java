package org.eeoutbox.relay.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.eeoutbox.OutboxEvent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("guard")
class RelayHoldTest extends RelayFixture {

    private static final Duration HOLD = Duration.ofSeconds(60);
    private static final Duration TIMEOUT = Duration.ofSeconds(600);

    private final Broker broker = new Broker();

    @Test
    void endsTheClaimWithTheHoldAndSettlesWhatIsConfirmedLater() {
        OutboxEvent first = store.append(SHARD, "a");
        OutboxEvent second = store.append(SHARD, "b");
        Relay relay = startedAndSent(2);
        broker.confirm(first);
        eventually().until(() -> events.has("acked 1"));

        pass(HOLD, relay);
        eventually().until(() -> events.has("settled 0 1"));
        assertThat(events.lines()).contains("hold ended 0 1");
        assertThat(store.openClaims()).isZero();

        broker.confirm(second);
        eventually().until(store::isEmpty);
        assertThat(store.calls("late settle")).isEqualTo(1);
        assertThat(broker.handedOver()).containsExactly(first, second);
    }

    /** Or it would be the same the next time, and for ever. */
    @Test
    void saysNothingOfTheBrokerWhenTheStoreHasBrokenOffTheHold() {
        OutboxEvent event = store.append(SHARD, "a");
        store.failing = operation -> operation.equals("settle");
        pass(HOLD, startedAndSent(1));
        eventually().until(() -> events.count("store failed") > 0);
        store.failing = operation -> false;
        broker.confirm(event);
        eventually().until(store::isEmpty);
        assertThat(events.count("hold ended")).isZero();
    }

    @Test
    void sendsAlsoWhatHasTakenLongToRead() {
        store.append(SHARD, "a");
        broker.behaviour = Broker::confirm;
        store.failing = operation -> {
            if (operation.equals("claim")) {
                ahead.addAndGet(HOLD.toNanos());
            }
            return false;
        };
        started(broker, config(10, HOLD, TIMEOUT)).wake(Set.of(SHARD));
        eventually().until(store::isEmpty);
    }

    @Test
    void sendsNothingTwiceWhileTheBrokersClientStillHasIt() {
        OutboxEvent event = store.append(SHARD, "a");
        Relay relay = startedAndSent(1);
        pass(HOLD, relay);
        eventually().until(() -> events.has("hold ended 0 1"));

        for (int i = 0; i < 20; i++) {
            relay.heartbeat();
        }
        broker.confirm(event);
        eventually().until(store::isEmpty);
        assertThat(broker.handedOver()).containsExactly(event);
    }

    @Test
    void sendsTheSuccessorsOfAStragglerInANewClaim() {
        OutboxEvent first = store.append(SHARD, "a");
        OutboxEvent second = store.append(SHARD, "a");
        Relay relay = startedAndSent(1);
        pass(HOLD, relay);
        eventually().until(() -> events.has("hold ended 0 1"));

        broker.confirm(first);
        eventually().until(() -> broker.handedOver().equals(List.of(first, second)));
        assertThat(store.size())
                .as("the first is settled before the second is sent")
                .isEqualTo(1);
    }

    @Test
    void triesAStragglerAgainOnceItIsRefused() {
        OutboxEvent event = store.append(SHARD, "a");
        Relay relay = startedAndSent(1);
        pass(HOLD, relay);
        eventually().until(() -> events.has("hold ended 0 1"));

        broker.refuse(event);
        eventually().until(() -> broker.open() == 1);
        broker.confirm(event);
        eventually().until(store::isEmpty);
        assertThat(broker.sentWhileOpen()).isZero();
    }

    @Test
    void triesOtherShardsOfAChannelThatSwallowsWithAFewEvents() {
        OutboxEvent swallowed = store.append(SHARD, "a");
        Relay relay = started(broker, config(100, HOLD, TIMEOUT));
        relay.wake(Set.of(SHARD));
        eventually().until(() -> broker.open() == 1);
        for (int i = 0; i < 50; i++) {
            store.append(OTHER, "b" + i);
        }
        relay.wake(Set.of(OTHER));
        pass(HOLD, relay);
        eventually().until(() -> events.has("hold ended 0 1"));
        eventually().until(() -> broker.open() == 21);
        assertThat(events.lines()).contains("claimed 1 20");

        broker.behaviour = Broker::confirm;
        broker.confirmAll();
        relay.heartbeat();
        eventually().until(store::isEmpty);
        assertThat(broker.handedOver()).startsWith(swallowed);
    }

    @Test
    void keepsNoMoreInFlightThanOneBatch() {
        for (int i = 0; i < 10; i++) {
            store.append(SHARD, "a" + i);
            store.append(OTHER, "b" + i);
        }
        Relay relay = started(broker, config(10, HOLD, TIMEOUT));
        relay.wake(Set.of(SHARD));
        eventually().until(() -> broker.open() == 10);
        broker.confirm(broker.handedOver().get(0));
        eventually().until(() -> events.count("acked") == 1);
        pass(HOLD, relay);
        relay.wake(Set.of(OTHER));

        eventually().until(() -> broker.open() == 10);
        assertThat(events.lines()).contains("hold ended 0 9", "claimed 1 1");
        assertThat(broker.mostOpen()).isEqualTo(10);
    }

    @Test
    void beginsNoSendAfterTheHold() {
        for (int i = 0; i < 3; i++) {
            store.append(SHARD, "a" + i);
        }
        broker.behaviour = (self, event) -> ahead.addAndGet(HOLD.toNanos() / 2 - 1);
        started(broker, config(10, HOLD, TIMEOUT)).wake(Set.of(SHARD));

        eventually().until(() -> events.has("hold ended 0 2"));
        assertThat(broker.handedOver()).hasSize(2);
    }

    /** Events that wait behind another of their aggregate are in memory too. */
    @Test
    void readsNoMoreThanOneBatchOfSeveralShards() {
        for (int i = 0; i < 10; i++) {
            store.append(SHARD, "a");
            store.append(OTHER, "b");
        }
        Relay relay = started(broker, config(10, HOLD, TIMEOUT));
        relay.wake(Set.of(SHARD));
        eventually().until(() -> broker.open() == 1);
        relay.wake(Set.of(OTHER));
        pass(HOLD, relay);
        eventually().until(() -> events.has("hold ended 0 1"));
        assertThat(events.lines()).contains("claimed 0 10");

        broker.behaviour = Broker::confirm;
        broker.confirmAll();
        relay.heartbeat();
        eventually().until(store::isEmpty);
        assertThat(events.lines().stream()
                        .filter(line -> line.startsWith("claimed"))
                        .mapToInt(line -> Integer.parseInt(line.substring(line.lastIndexOf(' ') + 1))))
                .allMatch(claimed -> claimed <= 10);
    }

    /** One silent send does not keep what the others of its transaction have settled. */
    @Test
    void leavesASilentShardBehindWhenOthersOfItsTransactionAreSettled() {
        OutboxEvent silent = store.append(SHARD, "a");
        OutboxEvent fine = store.append(OTHER, "b");
        broker.behaviour = (self, event) -> {
            if (event.equals(fine)) {
                self.confirm(event);
            }
        };
        Relay relay = started(broker, CONFIG);
        relay.heartbeat();
        eventually().until(() -> broker.open() == 1);
        pass(Duration.ofSeconds(1), relay);
        eventually().until(() -> store.size() == 1 && store.openClaims() == 0);
        broker.confirm(silent);
        eventually().until(store::isEmpty);
        assertThat(broker.handedOver()).containsExactlyInAnyOrder(silent, fine);
    }

    @Test
    void aSilentEventKeepsOnlyItsOwnAggregateWaiting() {
        OutboxEvent silent = store.append(SHARD, "a");
        Relay relay = started(broker, config(200, HOLD, TIMEOUT));
        relay.wake(Set.of(SHARD));
        eventually().until(() -> broker.open() == 1);
        for (int i = 0; i < 40; i++) {
            store.append(SHARD, "a");
        }
        OutboxEvent fine = store.append(SHARD, "b");
        broker.behaviour = Broker::confirm;
        pass(HOLD, relay);
        eventually().until(() -> events.has("hold ended 0 1"));
        pass(Duration.ofSeconds(1), relay);
        beatUntil(relay, () -> broker.arrived().contains(fine) && store.size() == 41);
        assertThat(broker.handedOver()).containsExactly(silent, fine);

        broker.confirm(silent);
        beatUntil(relay, store::isEmpty);
        assertThat(broker.handedOver()).hasSize(42);
        assertThat(broker.firstArrivalsInOrder()).isTrue();
    }

    private Relay startedAndSent(int events) {
        Relay relay = started(broker, config(10, HOLD, TIMEOUT));
        relay.wake(Set.of(SHARD));
        eventually().until(() -> broker.open() == events);
        return relay;
    }
}
