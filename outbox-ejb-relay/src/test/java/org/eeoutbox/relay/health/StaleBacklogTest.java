package org.eeoutbox.relay.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.eeoutbox.relay.metrics.BacklogView;
import org.eeoutbox.spi.Backlog.Standing;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** A health check never waits for the database, so after a while without a question it has only an old reading. */
@NullMarked
class StaleBacklogTest {

    private static final String BILLING = "orders@billing";
    private static final Set<String> CHANNELS = Set.of("orders", BILLING);
    private static final Standing EMPTY = new Standing(0, Optional.empty(), 0, 0, 0, false);

    private final AtomicLong now = new AtomicLong();
    private Map<String, Standing> tables = Map.of();
    private final BacklogView view = new BacklogView(channels -> tables, CHANNELS, now::get);
    private final Vitals vitals = new Vitals(
            new HealthSettings(Duration.ofMinutes(10), Duration.ZERO, /* report= */ true),
            new ChannelStates(CHANNELS, now::get),
            view::lasting,
            new BacklogDetails(channel -> true, view::of, view::readingAge, channel -> BacklogDetails.Isolation.NONE),
            new Vitals.Surroundings(now::get, Thread::new, channel -> true, Duration.ofSeconds(1), () -> false));

    @Test
    void aBacklogThatHasDrainedIsShownWithItsAgeUntilTheNextReading() {
        read(new Standing(291, Optional.of(Duration.ofSeconds(166)), 0, 0, 0, false), EMPTY);
        assertThat(detailsAfter(9)).containsEntry("orders", "291 events pending for up to 166 s");

        assertThat(detailsAfter(41))
                .containsEntry("orders", "291 events pending for up to 166 s (as of 50 s ago)")
                .containsEntry(
                        BILLING, "its channel 'orders' is behind: 291 events pending for up to 166 s (as of 50 s ago)");

        read(EMPTY, EMPTY);
        assertThat(detailsAfter(50).values()).containsOnly("works");
    }

    @Test
    void theOtherFiguresFromTheTablesHaveTheirAgeToo() {
        read(new Standing(0, Optional.empty(), 0, 0, 0, true), new Standing(0, Optional.empty(), 4, 3, 2, false));
        assertThat(detailsAfter(50))
                .containsEntry("orders", "paused by an operator (as of 50 s ago)")
                .containsEntry(
                        BILLING,
                        "4 parked events waiting, 2 quarantined (as of 50 s ago); its channel 'orders' is paused (as of 50 s ago)");

        Standing waiting = new Standing(0, Optional.empty(), 1, 1, 0, false, Optional.of(Duration.ofHours(1)));
        read(new Standing(1, Optional.of(Duration.ofHours(1)), 0, 0, 0, false), waiting);
        detailsAfter(10);
        read(new Standing(1, Optional.of(Duration.ofSeconds(3_610)), 0, 0, 0, false), waiting);
        assertThat(detailsAfter(50))
                .containsEntry("orders", "oldest event has waited 3610 s (as of 50 s ago)")
                .containsEntry(BILLING, "an event has waited 3600 s without using attempts (as of 50 s ago)");
    }

    private void read(Standing orders, Standing billing) {
        tables = Map.of("orders", orders, BILLING, billing);
        vitals.channels();
        assertThat(view.look()).isTrue();
    }

    private Map<String, String> detailsAfter(int seconds) {
        now.addAndGet(Duration.ofSeconds(seconds).toNanos());
        return vitals.channels().data();
    }
}
