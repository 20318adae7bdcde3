package org.eeoutbox.relay.ejb;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SteadyTimerTest {

    @Test
    void aTaskIsRepeatedAfterItsFailureUntilTheStop() {
        List<String> calls = new ArrayList<>();
        Runnable task = () -> {
            calls.add("task");
            throw new IllegalStateException("The container refuses.");
        };

        new SteadyTimer(task).run(Duration.ofSeconds(1), Duration.ofSeconds(3), pause -> {
            calls.add(pause.toString());
            return calls.size() > 4;
        });

        assertThat(calls).containsExactly("PT1S", "task", "PT3S", "task", "PT3S");
    }
}
