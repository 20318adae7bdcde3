package org.eeoutbox.relay.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.relay.engine.RelayFixture.OTHER;
import static org.eeoutbox.relay.engine.RelayFixture.SHARD;

import java.util.stream.IntStream;
import org.eeoutbox.relay.delivery.TestLog;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BacklogPacerTest {

    private static final long MILLI = 1_000_000;

    private long now = 77_000 * MILLI;
    private long transactions = 5_000;
    private int readings;

    private final InMemoryStore store = new InMemoryStore(() -> now);
    private final BacklogShare share = new BacklogShare(25);
    private final BacklogPacer pacer = new BacklogPacer(share, () -> now);

    @BeforeEach
    void beginDrain() {
        IntStream.range(0, 10).forEach(i -> store.append(SHARD, "a"));
        store.transactions = () -> {
            readings++;
            return transactions;
        };
        share.countOwnCommit();
        pacer.open(store);
        pacer.setDraining(SHARD, true);
        pacer.observe(store);
    }

    private void commitsIn(long millis, int commits) {
        now += millis * MILLI;
        transactions += commits;
        pacer.observe(store);
    }

    private boolean yields() {
        return pacer.maxRows() != Integer.MAX_VALUE;
    }

    private long pauseAfterClaim(int events, long millis) {
        long began = now;
        now += millis * MILLI;
        return (pacer.charge(events, true, began) - now) / MILLI;
    }

    @Test
    void eachDrainBeginsWithSmallClaimsButWithoutPauses() {
        commitsIn(200, 0);
        pacer.setDraining(SHARD, false);

        assertThat(pacer.maxRows()).isEqualTo(250);
        assertThat(pauseAfterClaim(250, 40)).isZero();
    }

    @Test
    void itYieldsFromTwoHundredCommitsASecond() {
        commitsIn(1_000, 199);
        assertThat(yields()).isFalse();
        assertThat(pauseAfterClaim(1_000, 0)).isZero();

        commitsIn(1_000, 201);

        assertThat(pacer.maxRows()).isEqualTo(250);
        assertThat(pauseAfterClaim(250, 40)).isEqualTo(120);
    }

    @Test
    void yieldingIsLoggedWithTheLoadAndTheShare() {
        try (TestLog log = new TestLog()) {
            commitsIn(1_000, 199);
            assertThat(log.lines("OUTBOX-207")).isEmpty();

            commitsIn(1_000, 300);
            assertThat(log.lines("OUTBOX-207")).singleElement().asString().contains("300 transactions", "25%");
        }
    }

    @Test
    void theNodesOwnCommitsAreNoLoad() {
        IntStream.range(0, 500).forEach(i -> share.countOwnCommit());
        IntStream.range(0, 500).forEach(i -> pacer.charge(1, false, now));

        commitsIn(200, 1_030);

        assertThat(yields()).isFalse();
    }

    @Test
    void theWorkersShareTheTimeAndTheShardsTakeTurns() {
        commitsIn(200, 100);
        long began = now;
        now += 40 * MILLI;

        assertThat(pacer.charge(250, true, began) - began).isEqualTo(160 * MILLI);
        assertThat(pacer.charge(250, true, began) - began).isEqualTo(320 * MILLI);
        assertThat(pacer.charge(10, false, began))
                .as("a shard without a backlog")
                .isEqualTo(now);
    }

    @Test
    void eachEventThatArrivesLetsOneLeaveBeyondTheShare() {
        IntStream.range(0, 1_125).forEach(i -> store.append(OTHER, "b"));
        commitsIn(200, 100);

        assertThat(pacer.maxRows()).isEqualTo(1_125);
        assertThat(pauseAfterClaim(1_000, 100)).isZero();
        assertThat(pacer.maxRows()).isEqualTo(250);
        assertThat(pauseAfterClaim(250, 40)).as("half of it is charged").isEqualTo(40);
    }

    @Test
    void fullSpeedReturnsASecondAfterTheLoad() {
        commitsIn(200, 100);
        commitsIn(800, 0);
        assertThat(yields()).isTrue();

        commitsIn(200, 0);

        assertThat(yields()).isFalse();
    }

    @Test
    void aWaitForTheBrokerDoesNotStopTheDrainForLong() {
        commitsIn(200, 100);

        assertThat(pauseAfterClaim(250, 4_000)).isEqualTo(5_000);
    }

    @Test
    void theEventsOfAnOutageAreTheNextBacklog() {
        IntStream.range(0, 1_000).forEach(i -> store.append(SHARD, "a"));
        commitsIn(200, 100);
        pacer.setDraining(SHARD, false);
        IntStream.range(0, 1_000).forEach(i -> store.append(SHARD, "a"));

        pacer.setDraining(SHARD, true);
        commitsIn(60_000, 30_000);
        commitsIn(200, 100);

        assertThat(pacer.maxRows()).isEqualTo(250);
    }

    @Test
    void theDrainLastsUntilItsLastShardIsDone() {
        pacer.setDraining(OTHER, true);
        commitsIn(200, 100);

        pacer.setDraining(SHARD, false);

        assertThat(pauseAfterClaim(250, 40)).isEqualTo(120);
    }

    @Test
    void theCountersAreReadRarelyAndOnlyDuringADrain() {
        readings = 0;
        commitsIn(199, 100);
        assertThat(readings).isZero();
        commitsIn(1, 0);
        assertThat(readings).isOne();

        pacer.setDraining(SHARD, false);
        commitsIn(1_000, 100);
        BacklogPacer unset = new BacklogPacer(new BacklogShare(BacklogShare.ALL), () -> now);
        unset.open(store);
        unset.setDraining(SHARD, true);
        unset.observe(store);

        assertThat(readings).isOne();
    }
}
