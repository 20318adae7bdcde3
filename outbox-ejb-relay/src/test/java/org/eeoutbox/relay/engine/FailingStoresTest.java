package org.eeoutbox.relay.engine;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.relay.engine.RelayFixture.CHANNEL;
import static org.eeoutbox.relay.engine.RelayFixture.SHARD;
import static org.eeoutbox.relay.engine.RelayFixture.eventually;

import java.time.Duration;
import java.util.List;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.relay.StoreStatus.State;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A listed store's failure touches no other store, is reported, and ends by itself. */
@Tag("guard")
class FailingStoresTest extends StoresFixture {

    @Test
    void outdatedTablesAreCheckedUntilTheyAreMigrated() {
        Tables outdated = list("acme");
        outdated.rows.append(SHARD, "a");
        outdated.check = () -> {
            throw new OutboxConfigurationException("Run outboxctl migrate.");
        };
        Tables healthy = list("globex");
        healthy.rows.append(SHARD, "a");
        start();

        eventually().until(healthy.rows::isEmpty);
        passUntil(ofSeconds(1), () -> outdated.checks.get() > 3);
        assertThat(outdated.status().state()).isEqualTo(State.MISCONFIGURED);
        assertThat(outdated.status().problem()).contains("Run outboxctl migrate.");
        assertThat(outdated.rows.calls("open")).isZero();
        assertThat(logged("OUTBOX-272")).singleElement().asString().contains("'acme'", "Run outboxctl migrate.");

        outdated.check = () -> {};
        passUntil(ofSeconds(10), outdated.rows::isEmpty);
        assertThat(outdated.status().state()).isEqualTo(State.AVAILABLE);
        assertThat(logged("OUTBOX-273")).containsExactly("OUTBOX-273 Store 'acme' is available again.");
    }

    @Test
    void anOutageIsReportedWithoutTheDriversMessageAndTheStoreIsCheckedAgain() {
        Tables store = list("acme");
        start();
        eventually().until(() -> store.is(State.AVAILABLE));

        store.rows.failing = operation -> {
            throw new OutboxStoreException("jdbc:x://user:secret@host");
        };
        passUntil(ofSeconds(10), () -> store.is(State.UNAVAILABLE));
        assertThat(store.status().problem().orElseThrow())
                .contains("OutboxStoreException")
                .doesNotContain("secret");
        assertThat(stores.backlogs(CHANNEL)).isEmpty();

        store.commit("a");
        store.rows.failing = operation -> false;
        passUntil(ofSeconds(1), () -> store.rows.isEmpty() && store.is(State.AVAILABLE));
        assertThat(store.checks.get()).isGreaterThan(1);
        assertThat(stores.backlogs(CHANNEL)).hasSize(1);
    }

    @Test
    void aStoreThatCanBePolledButNotClaimedIsUnavailable() {
        Tables store = list("acme");
        store.rows.append(SHARD, "a");
        store.rows.failing = "claim"::equals;
        start();

        passUntil(ofSeconds(1), () -> store.polls() > 2 && store.is(State.UNAVAILABLE));

        store.rows.failing = operation -> false;
        passUntil(ofSeconds(1), () -> store.rows.isEmpty() && store.is(State.AVAILABLE));
    }

    @Test
    void storesThatHangHoldOnlyTheirOwnThreads() {
        List<Tables> hanging = list("a", 12);
        hanging.forEach(store -> store.check = this::hang);
        Tables healthy = list("z");
        healthy.rows.append(SHARD, "a");
        start();

        passUntil(Duration.ofMillis(250), healthy.rows::isEmpty);
        pass(ofSeconds(10));
        assertThat(hanging).allMatch(store -> store.is(State.UNAVAILABLE));
        assertThat(logged("OUTBOX-271 Store 'a7'")).singleElement().asString().contains("has not responded");

        for (int i = 0; i < 8; i++) {
            pass(ofSeconds(20));
        }
        eventually().until(() -> storeThreads() == 2L * hanging.size());
        healthy.rows.append(SHARD, "found by a poll");
        passUntil(ofSeconds(13), healthy.rows::isEmpty);
    }

    @Test
    void aStoreRecoversAlthoughOneQueryNeverReturns() {
        Tables store = list("acme");
        store.rows.append(SHARD, "a");
        store.rows.failing = operation -> {
            if (operation.equals("pending") && store.polls() == 1) {
                hang();
            }
            return false;
        };
        start();

        passUntil(ofSeconds(10), () -> store.rows.isEmpty() && store.is(State.AVAILABLE));
    }

    @Test
    void aChannelsTroubleNamesTheStoreUnlessThatFailsItself() {
        Tables store = list("acme");
        store.broker.behaviour = Broker::refuse;
        store.rows.append(SHARD, "a");
        start();

        passUntil(ofSeconds(1), () -> stores.trouble(CHANNEL).isPresent());
        assertThat(stores.trouble(CHANNEL)).contains("unavailable for store 'acme'");

        store.rows.failing = operation -> true;
        passUntil(ofSeconds(1), () -> store.is(State.UNAVAILABLE));
        assertThat(stores.trouble(CHANNEL)).isEmpty();
    }
}
