package org.eeoutbox.relay.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.relay.RelayStatus;
import org.junit.jupiter.api.Test;

class RecentActivityTest {

    private static final Instant START = Instant.parse("2026-03-01T00:00:00Z");
    private static final OutboxEvent EVENT = new OutboxEvent(
            new UUID(0, 1),
            OutboxMessage.about("order", "1").type("placed").channel("orders").build(),
            OptionalLong.of(1),
            OptionalLong.of(0),
            START,
            0,
            1);

    private final AtomicLong clock = new AtomicLong(START.toEpochMilli());
    private final RecentActivity activity = new RecentActivity(List.of("orders"), clock::get);

    private RelayStatus.Channel report() {
        return activity.report(channel -> Optional.of("unavailable"), channel -> false)
                .get("orders");
    }

    @Test
    void reportsCompletedIntervalsAndThenForgetsThem() {
        clock.addAndGet(1_000);
        activity.acked(EVENT, 0);
        clock.addAndGet(1_000);
        activity.replayed(EVENT, 0);
        assertThat(report().samples()).hasSize(60).allMatch(sample -> sample.perSecond() == 0);

        clock.addAndGet(3_000);
        assertThat(report().samples())
                .endsWith(new RelayStatus.Sample(START.plusSeconds(5), 0.4, Duration.ofSeconds(1)));

        clock.addAndGet(300_000);
        activity.replayed(EVENT, 0);
        clock.addAndGet(5_000);
        assertThat(report().samples())
                .filteredOn(sample -> sample.perSecond() > 0)
                .containsExactly(new RelayStatus.Sample(START.plusSeconds(310), 0.2, Duration.ZERO));
    }

    @Test
    void namesAnOutagesCauseWithoutItsMessage() {
        activity.paused("orders", Duration.ZERO, new IOException("amqp://user:secret@broker"));
        assertThat(report().problem()).contains("unavailable (IOException)");
        activity.resumed("orders");
        assertThat(report().problem()).contains("unavailable");
    }
}
