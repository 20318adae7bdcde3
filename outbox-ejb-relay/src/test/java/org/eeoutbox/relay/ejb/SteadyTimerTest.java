package org.eeoutbox.relay.ejb;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

class SteadyTimerTest {

    @Test
    void theTimersAreRestartedOnceWhenTheClockGoesBackAndAFailureEndsNothing() {
        Deque<Long> times = new ArrayDeque<>(List.of(5_000L, 6_000L, 2_000L, 5_000L));
        List<String> calls = new ArrayList<>();
        Runnable restart = () -> {
            calls.add("restart");
            throw new IllegalStateException("The container refuses.");
        };

        new SteadyTimer(() -> calls.add("task"), restart, times::remove)
                .run(Duration.ofSeconds(1), Duration.ofSeconds(3), pause -> {
                    calls.add(pause.toString());
                    return times.isEmpty();
                });

        assertThat(calls).containsExactly("PT1S", "task", "PT3S", "restart", "task", "PT3S", "task", "PT3S");
    }
}
