package org.eeoutbox.relay.engine;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.relay.engine.RelayFixture.CHANNEL;
import static org.eeoutbox.relay.engine.RelayFixture.SHARD;
import static org.eeoutbox.relay.engine.RelayFixture.eventually;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.eeoutbox.internal.relay.Housekeeping;
import org.eeoutbox.internal.relay.StoreStatus.State;
import org.junit.jupiter.api.Test;

/** What listed stores cost while they are idle, and how they get back to work. */
class IdleStoresTest extends StoresFixture {

    @Test
    void eachStoreIsCheckedDrainedAndCleanedAtTheStart() {
        List<Tables> all = list("s", 3);
        all.forEach(store -> List.of("a", "b", "a").forEach(aggregate -> store.rows.append(SHARD, aggregate)));

        start();

        eventually()
                .untilAsserted(() -> assertThat(all).allSatisfy(store -> {
                    assertThat(store.rows.isEmpty()).isTrue();
                    assertThat(store.broker.arrived()).hasSize(3);
                    assertThat(store.checks).hasValue(1);
                    assertThat(store.cleanups).hasValue(1);
                    assertThat(store.status().backlog()).containsKey(CHANNEL);
                }));
    }

    @Test
    void onlyBusyStoresHaveThreadsAndACommitNeedsNoPoll() {
        List<Tables> all = list("s", 200);
        start();
        eventually().until(() -> all.stream().allMatch(store -> store.cleanups.get() == 1) && storeThreads() == 0);
        threadCreators.clear();

        List<Tables> busy = all.subList(0, 5);
        busy.forEach(store -> store.commit("a"));

        eventually().until(() -> busy.stream().allMatch(store -> store.rows.isEmpty()));
        assertThat(storeThreads()).isEqualTo(5);
        assertThat(all).allMatch(store -> store.polls() == 1);
        assertThat(threadCreators)
                .as("no thread inherits the committing thread's context")
                .containsExactly(supervisor);

        passUntil(ofSeconds(1), () -> storeThreads() == 0);
        assertThat(all).allMatch(store -> store.rows.openClaims() == 0);
    }

    @Test
    void aCommitWhileTheThreadIsEndingIsPublishedWithoutAPoll() {
        heartbeat = Duration.ofDays(1);
        Tables store = list("acme");
        start();
        eventually().until(() -> store.is(State.AVAILABLE));

        for (int round = 0; round < 100; round++) {
            advance(ofSeconds(3));
            for (int spin = 0; spin < round * 20; spin++) {
                Thread.onSpinWait();
            }
            store.commit("a");
            eventually().until(store.rows::isEmpty);
        }
        assertThat(store.polls()).isOne();
        assertThat(store.broker.arrived()).hasSize(100);
    }

    @Test
    void aWorkerStaysWhileItAwaitsAnAck() {
        Tables store = list("acme");
        store.broker.behaviour = (broker, event) -> {};
        store.rows.append(SHARD, "a");
        heartbeat = Duration.ofDays(1);
        start();
        eventually().until(() -> store.broker.open() == 1);

        passUntil(ofSeconds(28), () -> store.rows.openClaims() == 0);
        pass(ofSeconds(5));
        pass(ofSeconds(5));
        awaitEndOfPoolProbes();
        assertThat(storeThreads()).isOne();

        store.broker.confirmAll();
        eventually().until(store.rows::isEmpty);
    }

    @Test
    void allIdleStoresTogetherGetAboutOnePollASecond() {
        List<Tables> all = list("s", 200);
        start();
        eventually().until(() -> all.stream().allMatch(store -> store.cleanups.get() == 1));
        all.forEach(store -> store.rows.append(SHARD, "from another node"));

        pass(ofSeconds(20));
        assertThat(all.stream().filter(store -> store.polls() > 1).count()).isLessThan(60);

        pass(Duration.ofMinutes(3));
        eventually().until(() -> all.stream().allMatch(store -> store.rows.isEmpty()));
    }

    @Test
    void fewPollsRunAtOnce() {
        Semaphore database = new Semaphore(0);
        CountDownLatch ended = new CountDownLatch(50);
        for (Tables store : list("s", 50)) {
            store.check = () -> {
                database.acquireUninterruptibly();
                ended.countDown();
            };
        }
        start();

        eventually().until(() -> database.getQueueLength() >= 4);
        settle();
        assertThat(storeThreads()).isEqualTo(4);

        database.release(50);
        eventually().until(() -> ended.getCount() == 0);
    }

    @Test
    void anIdleStoreIsPolledWhenItsNextEventIsDueAndNotBefore() {
        Tables store = list("acme");
        store.dueAt = Optional.of(ofSeconds(250).toNanos());
        list("s", 199);
        start();
        eventually().until(() -> store.is(State.AVAILABLE));
        pass(ofSeconds(245));
        int polls = store.polls();

        pass(ofSeconds(4));
        assertThat(store.polls()).isEqualTo(polls);
        pass(ofSeconds(1));
        eventually().until(() -> store.polls() == polls + 1);
    }

    @Test
    void anOperationHasAnIdleStorePolled() {
        Tables store = list("acme");
        start();
        eventually().until(() -> store.is(State.AVAILABLE));
        pass(ofSeconds(10));
        store.rows.append(SHARD, "republished");

        stores.poll("acme");
        pass(heartbeat);

        eventually().until(store.rows::isEmpty);
    }

    @Test
    void retentionRunsEachMinuteInABusyStoreAndMoreRarelyInAnIdleOne() {
        Tables busy = list("busy");
        Tables idle = list("idle");
        start();
        eventually().until(() -> busy.cleanups.get() == 1 && idle.cleanups.get() == 1);

        for (int minute = 1; minute <= 5; minute++) {
            assertThat(idle.cleanups).hasValue(1);
            busy.commit("a");
            eventually().until(busy.rows::isEmpty);
            settle();
            pass(Duration.ofMinutes(1));
        }

        eventually().until(() -> busy.cleanups.get() == 6 && idle.cleanups.get() == 2);
    }

    @Test
    void withoutARelayEachStoreIsCheckedAndItsRegistrationRenewed() {
        Tables store = list("acme");
        store.rows.append(SHARD, "a");
        start(Optional.empty(), Housekeeping::renew);

        eventually().until(() -> store.renewals.get() == 1);
        passUntil(Duration.ofMinutes(5), () -> store.renewals.get() > 1);
        assertThat(store.checks).hasValue(1);
        assertThat(store.rows.size()).isOne();

        store.available = false;
        passUntil(ofSeconds(10), () -> store.is(State.UNAVAILABLE));
    }
}
