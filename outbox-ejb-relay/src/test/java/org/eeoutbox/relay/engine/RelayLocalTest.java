package org.eeoutbox.relay.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.eeoutbox.OutboxEvent;
import org.junit.jupiter.api.Test;

/** The engine on a channel whose events the application processes itself. */
class RelayLocalTest extends RelayFixture {

    private final Broker consumers = new Broker();

    /** How often a claim has checked whether to go on waiting, which it does ten times a second. */
    private final AtomicInteger rounds = new AtomicInteger();

    private volatile boolean backedUp;

    /** Has one thread. */
    private final BrokerDestination local = new BrokerDestination() {
        @Override
        public int capacity() {
            return 1 - consumers.open();
        }

        @Override
        public boolean tracksSends() {
            return true;
        }

        @Override
        public boolean isBackedUp() {
            rounds.incrementAndGet();
            return backedUp;
        }

        @Override
        public void poolExhausted() {
            consumers.confirmAll();
        }

        @Override
        public CompletionStage<Void> publish(OutboxEvent event) {
            return consumers.publish(event);
        }
    };

    @Test
    void aClaimDeliversOneEventAtATimeOldestFirst() {
        List.of("a", "b", "a", "c", "b").forEach(aggregate -> store.append(SHARD, aggregate));

        beatUntil(started(local, CONFIG), () -> {
            consumers.confirmAll();
            return store.isEmpty();
        });

        assertThat(consumers.mostOpen()).isOne();
        assertThat(consumers.arrived())
                .extracting(event -> event.message().aggregateId())
                .containsExactly("a", "b", "a", "c", "b");
    }

    @Test
    void aClaimDoesNotWaitASecondForAConsumerThatIsBackedUp() {
        backedUp = true;
        store.append(SHARD, "a");
        Relay relay = started(local, CONFIG);

        relay.heartbeat();

        eventually().until(() -> consumers.open() == 1 && store.openClaims() == 0);
        assertThat(rounds).hasValueBetween(1, 4);
        consumers.confirmAll();
        drained(List.of(relay));
    }

    @Test
    void aClaimGivesItsConnectionToAConsumerThatWaitsForOne() {
        store.append(SHARD, "a");
        poolExhausted = true;
        Relay relay = started(local, CONFIG);

        drained(List.of(relay));
        assertThat(consumers.handedOver()).hasSize(1);
    }
}
