package org.eeoutbox.relay.engine;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.relay.engine.RelayFixture.CHANNEL;
import static org.eeoutbox.relay.engine.RelayFixture.SHARD;
import static org.eeoutbox.relay.engine.RelayFixture.eventually;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.eeoutbox.spi.ShardId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The default store's workers have threads only while their channel has work. No heartbeat comes unless a test ticks. */
class IdleChannelsTest extends StoresFixture {

    @BeforeEach
    void startManyChannels() {
        listsStores = false;
        config = RelayFixture.withWorkers(2);
        channels = Stream.concat(Stream.of(CHANNEL), IntStream.range(1, 500).mapToObj(i -> "channel-" + i))
                .collect(Collectors.toSet());
        start();
    }

    @Test
    void onlyBusyChannelsHaveThreadsAndACommitNeedsNoHeartbeat() {
        assertThat(storeThreads()).isZero();

        for (int round = 0; round < 3; round++) {
            threadCreators.clear();
            first.commit("a");

            eventually().until(first.rows::isEmpty);
            assertThat(storeThreads()).isBetween(1L, 2L);
            assertThat(threadCreators)
                    .as("no thread inherits the committing thread's context")
                    .containsExactly(supervisor);
            passUntil(ofSeconds(1), () -> storeThreads() == 0);
        }
        assertThat(first.polls()).isZero();
        assertThat(first.broker.arrived()).hasSize(3);
    }

    @Test
    void oneWorkerKeepsServingOccasionalEvents() {
        first.commit("a");
        eventually().until(first.rows::isEmpty);
        for (int second = 0; second < 3; second++) {
            commitAfterASecond();
        }
        threadCreators.clear();

        for (int second = 0; second < 6; second++) {
            commitAfterASecond();
        }

        assertThat(threadCreators).isEmpty();
        assertThat(storeThreads()).isOne();
    }

    private void commitAfterASecond() {
        pass(ofSeconds(1));
        first.commit("a");
        eventually().until(first.rows::isEmpty);
        settle();
    }

    /** A poll also finds scheduled events, retries and resumed channels. */
    @Test
    void theHeartbeatThatFindsAnotherNodesEventStartsItsWorker() {
        first.rows.append(SHARD, "a");

        stores.tick(true);

        eventually().until(first.rows::isEmpty);
        assertThat(first.polls()).isOne();
    }

    @Test
    void aCommitInTheWalStartsItsWorker() {
        first.rows.append(SHARD, "a");

        stores.logged(Set.of(SHARD));

        eventually().until(first.rows::isEmpty);
        assertThat(first.polls()).isZero();
    }

    @Test
    void aHangingChannelKeepsNoThreadFromAnother() {
        first.broker.behaviour = (broker, event) -> {
            if (event.channel().equals(CHANNEL)) {
                hang();
            }
        };
        first.commit("a");
        eventually().until(() -> first.broker.open() == 1);

        first.rows.append(new ShardId("channel-1", 0), "b");
        stores.tick(true);

        eventually().until(() -> first.broker.open() == 2);
    }
}
