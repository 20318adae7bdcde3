package org.eeoutbox.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ConsumerClockTest {

    private final AtomicLong real = new AtomicLong();
    private final ConsumerClock clock = new ConsumerClock(real::get);

    @Test
    void isPausedUntilTheLastQuickCallHasEnded() {
        clock.setCallsAreQuick(true);
        real.set(10);
        Runnable first = clock.beginCall();
        Runnable second = clock.beginCall();
        real.set(100);
        first.run();
        real.set(200);
        assertThat(clock.nanoTime()).isEqualTo(10);

        real.set(300);
        second.run();
        real.set(305);
        assertThat(clock.nanoTime()).isEqualTo(15);
    }

    @Test
    void timesACallThatBeganAmongTheFaults() {
        clock.beginCall();
        clock.setCallsAreQuick(true);
        real.set(100);

        assertThat(clock.nanoTime()).isEqualTo(100);
    }

    @Test
    void runsAgainWhenTheFaultsReturnDuringACall() {
        clock.setCallsAreQuick(true);
        clock.beginCall();
        real.set(100);
        clock.setCallsAreQuick(false);
        real.set(130);

        assertThat(clock.nanoTime()).isEqualTo(30);
    }

    @Test
    void skipsAhead() {
        real.set(10);
        clock.skip(Duration.ofNanos(500));

        assertThat(clock.nanoTime()).isEqualTo(510);
    }
}
