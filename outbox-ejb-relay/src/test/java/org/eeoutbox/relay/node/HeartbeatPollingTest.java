package org.eeoutbox.relay.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.eeoutbox.relay.cdc.LogStanding;
import org.junit.jupiter.api.Test;

class HeartbeatPollingTest {

    private final AtomicLong clock = new AtomicLong(Long.MAX_VALUE - 5);
    private final HeartbeatPolling pace = new HeartbeatPolling(clock::get);

    private void pass(Duration time) {
        clock.addAndGet(time.toNanos());
    }

    private void log(boolean live, boolean gap) {
        log(live, gap, Duration.ZERO);
    }

    private void log(boolean live, boolean gap, Duration delay) {
        pace.log(new LogStanding(live, gap, "", "", 0, 0, delay.toMillis()));
    }

    /** How many of the next beats, one a second, look at the tables. */
    private int looks(int beats) {
        int looks = 0;
        for (int i = 0; i < beats; i++) {
            pass(Duration.ofSeconds(1));
            looks += pace.isDue() ? 1 : 0;
        }
        return looks;
    }

    @Test
    void withoutTheLogEveryBeatLooks() {
        assertThat(looks(20)).isEqualTo(20);
        log(false, false);
        assertThat(looks(20)).isEqualTo(20);
    }

    @Test
    void withTheLogFewDo() {
        looks(3);
        log(true, false);
        assertThat(looks(1)).as("what came before the log was followed").isEqualTo(1);
        assertThat(looks(100)).isBetween(9, 11);
        log(false, false);
        assertThat(looks(20)).isEqualTo(20);
    }

    /** As when PostgreSQL waits for a standby, or works through what others have written. */
    @Test
    void aLogThatStandsStillIsAsGoodAsNone() {
        log(true, false, Duration.ofSeconds(11));
        assertThat(looks(20)).isLessThan(4);
        log(true, false, Duration.ofSeconds(21));
        assertThat(looks(20)).isEqualTo(20);
        log(true, false, Duration.ZERO);
        assertThat(looks(20)).isLessThan(4);
    }

    @Test
    void aGapAndAFailureOfTheStoreAreLookedAfterAtOnce() {
        log(true, false);
        looks(2);
        log(true, true);
        assertThat(looks(1)).isEqualTo(1);
        pace.storeFailed(new IllegalStateException());
        assertThat(looks(1)).isEqualTo(1);
        assertThat(looks(5)).isZero();
    }

    /** PostgreSQL writes a commit to its log, and maybe waits for a standby, before it lets others see the rows. */
    @Test
    void afterACommitInTheLogBeatsLookUntilItsRowsCanBeSeen() {
        log(true, false);
        looks(2);
        pace.committed();
        assertThat(looks(3)).isGreaterThanOrEqualTo(2);
        assertThat(looks(5)).isZero();
    }

    @Test
    void whileAnEventWaitsForItsNextAttemptEveryBeatLooks() {
        log(true, false);
        looks(2);
        pace.postponed(null, 1, Duration.ofSeconds(20));
        pace.postponed(null, 1, Duration.ofSeconds(5));
        assertThat(looks(20)).isEqualTo(20);
        assertThat(looks(100)).isLessThan(15);
    }

    /** The seconds at which heartbeats poll a store that fails each time. */
    private List<Integer> failedPolls(int beats) {
        List<Integer> seconds = new ArrayList<>();
        for (int second = 0; second < beats; second++) {
            if (looks(1) == 1) {
                seconds.add(second);
                pace.storeFailed(new IllegalStateException());
            }
        }
        return seconds;
    }

    @Test
    void pollsOfAFailingStoreBackOffToTenSeconds() {
        assertThat(failedPolls(60)).containsExactly(0, 1, 2, 4, 8, 16, 26, 36, 46, 56);
    }

    @Test
    void aCommitGetsAFailingStoreOnePollAtOnce() {
        failedPolls(60);
        pace.skipBackoff();
        assertThat(failedPolls(5)).containsExactly(0);
        pace.committed();
        assertThat(failedPolls(5)).containsExactly(0);
    }

    @Test
    void aSuccessfulPollOrClaimEndsTheBackoff() {
        failedPolls(60);
        pace.looked(Set.of());
        assertThat(looks(20)).isEqualTo(20);
        assertThat(failedPolls(20)).containsExactly(0, 1, 2, 4, 8, 16);
        pace.storeRecovered();
        assertThat(looks(20)).isEqualTo(20);
    }

    @Test
    void failingClaimsDoNotPostponeTheNextPoll() {
        failedPolls(57);
        for (int i = 0; i < 9; i++) {
            pace.storeFailed(new IllegalStateException());
            assertThat(looks(1)).isZero();
        }
        assertThat(looks(1)).isOne();
    }

    @Test
    void aStoreThatOnlyRejectsWritesIsReachable() {
        for (int i = 0; i < 3; i++) {
            assertThat(looks(1)).isOne();
            pace.looked(Set.of());
            pace.storeFailed(new IllegalStateException("The disk is full."));
            assertThat(pace.isUnreachable()).isFalse();
        }
    }
}
