package org.eeoutbox.relay.ejb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class TimedWorkTest {

    private final AtomicLong now = new AtomicLong(Long.MAX_VALUE - 1);
    private final AtomicReference<Instant> timeOfDay = new AtomicReference<>(Instant.EPOCH);
    private final AtomicInteger runs = new AtomicInteger();
    private Runnable duringRun = () -> {};
    private final TimedWork work = new TimedWork(
            () -> {
                runs.incrementAndGet();
                duringRun.run();
            },
            Duration.ofSeconds(1),
            now::get,
            timeOfDay::get);

    @Test
    void aTimerIsLateFromTwoSecondsAfterItsTimeUntilItFires() {
        now.addAndGet(Duration.ofSeconds(3).toNanos());
        assertThat(work.isTimerLate()).isFalse();

        now.incrementAndGet();
        work.runUnlessRunning();
        assertThat(work.isTimerLate()).isTrue();

        work.timerFired();
        assertThat(work.isTimerLate()).isFalse();
        assertThat(runs).hasValue(2);
    }

    @Test
    void aCancelledTimerIsLateAtOnceAndStaysSo() {
        work.timerFired();

        work.timerCancelled();
        assertThat(work.isTimerLate()).isTrue();

        work.runUnlessRunning();
        pass(1, 1);
        assertThat(work.isTimerLate()).isTrue();
    }

    @Test
    void aTimerThatTheServerHoldsBackDoesNotMeanThatTheClockWasSetBack() {
        assertThat(work.wasClockSetBack()).isFalse();

        pass(4, 4);
        assertThat(work.isTimerLate()).isTrue();
        assertThat(work.wasClockSetBack()).isFalse();

        work.timerFired();
        pass(4, 0);
        assertThat(work.wasClockSetBack()).isTrue();
    }

    private void pass(int seconds, int secondsOfDay) {
        now.addAndGet(Duration.ofSeconds(seconds).toNanos());
        timeOfDay.updateAndGet(time -> time.plusSeconds(secondsOfDay));
    }

    @Test
    void theTimerAndAnotherThreadNeverRunTheWorkAtOnce() {
        duringRun = () -> {
            duringRun = () -> {};
            CompletableFuture.runAsync(work::timerFired).join();
        };

        work.runUnlessRunning();

        assertThat(runs).hasValue(1);
    }

    @Test
    void anotherThreadCanRunTheWorkAfterTheTimer() {
        work.timerFired();

        CompletableFuture.runAsync(work::runUnlessRunning).join();

        assertThat(runs).hasValue(2);
    }

    @Test
    void anotherThreadCanRunTheWorkAfterAFailure() {
        duringRun = () -> {
            duringRun = () -> {};
            throw new IllegalStateException("The pool is closed.");
        };
        assertThatIllegalStateException().isThrownBy(work::timerFired);

        CompletableFuture.runAsync(work::runUnlessRunning).join();

        assertThat(runs).hasValue(2);
    }
}
