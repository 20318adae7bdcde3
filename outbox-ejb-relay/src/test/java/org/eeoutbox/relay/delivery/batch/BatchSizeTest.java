package org.eeoutbox.relay.delivery.batch;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class BatchSizeTest {

    private long now = Long.MAX_VALUE - 5;
    private final BatchSize size = new BatchSize(50, Duration.ofSeconds(5), () -> now);

    private void observe(int events, long millisEach) {
        size.observe(events, events * Duration.ofMillis(millisEach).toNanos());
    }

    @Test
    void aBatchTakesATenthOfSlowAfter() {
        assertThat(size.get()).isEqualTo(50);
        observe(50, 25);
        assertThat(size.get()).isEqualTo(20);
        observe(20, 1_000);
        assertThat(size.get()).isOne();
    }

    @Test
    void itGrowsAgainAfterManyFastCalls() {
        observe(20, 1_000);
        observe(1, 1);
        observe(0, 0);
        assertThat(size.get()).isOne();
        for (int i = 0; i < 100; i++) {
            observe(1, 1);
        }
        assertThat(size.get()).isEqualTo(50);
    }

    @Test
    void oneHangDoesNotTurnBatchesOff() {
        observe(1, 600_000);
        assertThat(size.get()).isEqualTo(4);
    }

    @Test
    void aPauseLastsAMinute() {
        size.pause();
        now += Duration.ofSeconds(59).toNanos();
        assertThat(size.get()).isOne();
        now += Duration.ofSeconds(1).toNanos();
        assertThat(size.get()).isEqualTo(50);
    }
}
