package org.eeoutbox.internal.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LogLimiterTest {

    @Test
    void admitsOneMessageOfEachKindPerMinuteAndCountsTheRest() {
        AtomicLong seconds = new AtomicLong();
        LogLimiter limiter = new LogLimiter(() -> TimeUnit.SECONDS.toNanos(seconds.get()));
        assertThat(limiter.admit("a")).isEmpty();
        seconds.set(59);
        assertThat(limiter.admit("a")).isNull();
        assertThat(limiter.admit("a")).isNull();
        assertThat(limiter.admit("b")).isEmpty();
        seconds.set(60);
        assertThat(limiter.admit("a")).contains("2 more");
        seconds.set(120);
        assertThat(limiter.admit("a")).isEmpty();
    }
}
