package org.eeoutbox.relay.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.relay.engine.AdaptiveThrottle;
import org.eeoutbox.relay.engine.ThrottledClaims;
import org.eeoutbox.spi.Backlog.Standing;
import org.junit.jupiter.api.Test;

/**
 * The node fires 100 events a second and drains as many, so its limit stays below 2,000 events a second unless the throttle
 * learns that the cluster's backlog does not shrink. The backlog of orders shrinks, and that of billing grows faster.
 */
class BacklogFeedbackTest {

    private static final Set<String> CHANNELS = Set.of("orders", "billing");
    private static final double RAISED = 2_000;

    private final Set<String> unavailable = new HashSet<>();
    private long now;
    private int readings;
    private long growth = 500;
    private boolean paused;
    private boolean databaseFails;
    private boolean draining = true;

    private final AdaptiveThrottle throttle = new AdaptiveThrottle(() -> now);
    private final BacklogView view = new BacklogView(channels -> read(), CHANNELS, () -> now);
    private final BacklogFeedback feedback =
            new BacklogFeedback(view, throttle, CHANNELS, unavailable::contains, Runnable::run);

    @Test
    void aGrowingBacklogRaisesTheLimit() {
        assertThat(highestLimitIn(30)).isGreaterThanOrEqualTo(RAISED);
    }

    /** There are ten heartbeats per reading, and a reading that was reported twice would look like no progress. */
    @Test
    void aShrinkingBacklogDoesNot() {
        growth = 0;
        assertTheLimitStaysLow();
    }

    @Test
    void aPausedChannelDoesNotCount() {
        paused = true;
        assertTheLimitStaysLow();
    }

    @Test
    void anUnavailableChannelDoesNotCount() {
        unavailable.add("billing");
        assertTheLimitStaysLow();
    }

    @Test
    void aFailedReadingIsNotReported() {
        databaseFails = true;
        assertTheLimitStaysLow();
    }

    @Test
    void withoutALimitTheBacklogIsReadOnlyForOthers() {
        draining = false;
        assertThat(highestLimitIn(30)).isZero();
        assertThat(readings).isZero();

        assertThat(view.of("orders")).isEmpty();
        feedback.refresh();
        assertThat(view.of("orders")).isPresent();
    }

    @Test
    void theHeartbeatNeverWaitsForAReadingAndStartsOneAtATime() {
        List<Runnable> background = new ArrayList<>();
        BacklogFeedback slow = new BacklogFeedback(view, throttle, CHANNELS, unavailable::contains, background::add);
        assertThat(view.of("orders")).isEmpty();

        for (int beat = 0; beat < 30; beat++) {
            now += 1_000_000_000;
            slow.refresh();
        }
        assertThat(readings).isZero();
        assertThat(background).hasSize(1);

        background.remove(0).run();
        slow.refresh();
        assertThat(view.of("orders")).isPresent();
        assertThat(background).isEmpty();

        now += 10_000_000_000L;
        slow.refresh();
        assertThat(background).hasSize(1);
    }

    private void assertTheLimitStaysLow() {
        assertThat(highestLimitIn(30)).isPositive().isLessThan(RAISED);
        assertThat(readings).isEqualTo(3);
    }

    private double highestLimitIn(int seconds) {
        double highest = 0;
        for (int step = 1; step <= seconds * 100; step++) {
            now += 10_000_000;
            throttle.committed(2_000_000, 1);
            if (draining) {
                ThrottledClaims.claim(throttle, 1, now);
            }
            if (step % 100 == 0) {
                feedback.refresh();
            }
            highest = Math.max(highest, throttle.limit());
        }
        return highest;
    }

    private Map<String, Standing> read() {
        readings++;
        if (databaseFails) {
            throw new OutboxStoreException("Connection refused");
        }
        return Map.of(
                "orders", new Standing(10_000 - 100L * readings, Optional.empty(), 0, 0, 0, false),
                "billing", new Standing(growth * readings, Optional.empty(), 0, 0, 0, paused));
    }
}
