package org.eeoutbox.jpa.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class AdaptiveTimeoutTest {

    private final AtomicLong clock = new AtomicLong();
    private final AdaptiveTimeout timeout = new AdaptiveTimeout(Duration.ofSeconds(30), clock::get);

    @Test
    void growsWithEachCancelledStatement() {
        assertThat(after(0, 9)).isEqualTo(30_000);
        assertThat(after(0, 27)).isEqualTo(81_000);
        assertThat(after(0, 72)).isEqualTo(216_000);
        assertThat(after(0, 1_000_000)).isEqualTo(Integer.MAX_VALUE);
    }

    @Test
    void staysRaisedUntilAnHourAfterTheLastSlowStatement() {
        assertThat(after(0, 40)).isEqualTo(120_000);
        assertThat(after(50, 35)).isEqualTo(120_000);
        assertThat(after(50, 1)).isEqualTo(120_000);
        assertThat(after(11, 1)).isEqualTo(30_000);
    }

    private int after(int idleMinutes, int statementSeconds) {
        clock.addAndGet(Duration.ofMinutes(idleMinutes).toNanos());
        timeout.record(Duration.ofSeconds(statementSeconds));
        return timeout.millis();
    }
}
