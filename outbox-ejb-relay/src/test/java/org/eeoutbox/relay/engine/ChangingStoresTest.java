package org.eeoutbox.relay.engine;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.relay.engine.RelayFixture.SHARD;
import static org.eeoutbox.relay.engine.RelayFixture.eventually;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.relay.StoreStatus.State;
import org.junit.jupiter.api.Test;

/** Stores are added and removed, and the application stops. */
class ChangingStoresTest extends StoresFixture {

    private Tables running(String name) {
        Tables store = list(name);
        start();
        eventually().until(() -> store.is(State.AVAILABLE));
        return store;
    }

    @Test
    void aNewStoreIsFoundByTheNextReadingOrAtItsFirstCommit() {
        running("acme");

        Tables committed = list("globex");
        committed.commit("a");
        pass(Duration.ofMillis(100));
        eventually().until(committed.rows::isEmpty);

        Tables silent = list("initech");
        silent.rows.append(SHARD, "a");
        pass(ofSeconds(5));
        eventually().until(silent.rows::isEmpty);
    }

    @Test
    void aRemovalSettlesWhatIsAckedInTheGraceAndReportsTheRest() {
        grace = Duration.ofMinutes(10);
        Tables store = running("acme");
        store.broker.behaviour = (broker, event) -> {};
        store.rows.append(SHARD, "a");
        store.rows.append(SHARD, "a");
        store.commit("a");
        eventually().until(() -> store.broker.open() == 1);

        listed.clear();
        pass(ofSeconds(5));
        assertThat(stores.statuses()).isEmpty();
        assertThat(forgotten).isEmpty();
        store.broker.confirmAll();

        eventually().until(() -> !logged("OUTBOX-275").isEmpty() && storeThreads() == 0);
        assertThat(store.rows.size()).isEqualTo(2);
        assertThat(logged("OUTBOX-275")).singleElement().asString().contains("'acme' was removed with 2 unpublished");
        assertThat(forgotten).containsExactly(store);
        int polls = store.polls();
        pass(Duration.ofHours(1));
        assertThat(store.polls()).isEqualTo(polls);
    }

    @Test
    void aNameThatMovesToAnotherDatabaseGetsANewRelay() {
        Tables old = running("acme");
        Tables moved = new Tables("acme");
        moved.rows.append(SHARD, "a");

        listed.set(0, moved);
        pass(ofSeconds(5));

        eventually().until(() -> moved.rows.isEmpty() && !logged("OUTBOX-274").isEmpty());
        assertThat(forgotten).containsExactly(old);
    }

    @Test
    void aRemovalSaysIfTheEventsCannotBeCounted() {
        Tables hanging = list("hanging");
        Tables down = running("down");
        settle();
        hanging.beforeReading = this::hang;
        down.beforeReading = () -> {
            throw new OutboxStoreException("Connection refused");
        };

        listed.clear();
        passUntil(ofSeconds(5), () -> logged("OUTBOX-276").size() == 2 && storeThreads() == 0);

        assertThat(logged("OUTBOX-276 Store 'down'")).singleElement().asString().contains("Connection refused");
        assertThat(logged("OUTBOX-276 Store 'hanging'"))
                .singleElement()
                .asString()
                .contains("does not respond");
    }

    @Test
    void storesAreServedWhileTheApplicationsListHangs() {
        Tables store = running("acme");
        listing = () -> {
            hang();
            return List.of();
        };

        passUntil(ofSeconds(10), () -> !logged("OUTBOX-277").isEmpty());
        store.rows.append(SHARD, "a");
        passUntil(ofSeconds(10), store.rows::isEmpty);

        passUntil(ofSeconds(10), () -> storeThreads() == 1);
        assertThat(logged("OUTBOX-277")).hasSize(1);
    }

    @Test
    void allRelaysStopWithinOneGracePeriod() {
        grace = Duration.ofMinutes(1);
        List<Tables> all = list("s", 5);
        for (Tables store : all) {
            store.broker.behaviour = (broker, event) -> {};
            store.rows.append(SHARD, "a");
        }
        start();
        eventually().until(() -> all.stream().allMatch(store -> store.broker.open() == 1));

        Thread stopping = new Thread(() -> stores.stop(grace));
        stopping.start();
        eventually()
                .until(() -> Arrays.stream(stopping.getStackTrace())
                                .anyMatch(frame -> frame.getClassName().equals(Relay.class.getName()))
                        && stopping.getState() == Thread.State.TIMED_WAITING);
        advance(grace);

        eventually().until(() -> !stopping.isAlive());
        assertThat(events.count("stopped unanswered 1")).isEqualTo(5);
        assertThat(storeThreads()).as("the supervisor has ended too").isEqualTo(-1);
    }
}
