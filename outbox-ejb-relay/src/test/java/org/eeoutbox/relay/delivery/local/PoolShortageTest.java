package org.eeoutbox.relay.delivery.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class PoolShortageTest {

    private long now;
    private final PoolShortage shortage = new PoolShortage(() -> now);

    private boolean after(Duration time) {
        now += time.toNanos();
        return shortage.recurs();
    }

    @Test
    void theTenthIncidentIsAShortageUntilThePoolHasBeenQuiet() {
        for (int incident = 1; incident < 10; incident++) {
            assertThat(after(Duration.ofSeconds(30))).isFalse();
            assertThat(after(Duration.ofMillis(100))).as("the same incident").isFalse();
        }

        assertThat(after(Duration.ofSeconds(1))).isTrue();
        assertThat(after(Duration.ofMinutes(9))).isTrue();
        assertThat(after(Duration.ofMinutes(10))).isFalse();
    }
}
