package org.eeoutbox.bench.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class FailuresTest {

    private final Failures failures = new Failures();

    @Test
    void namesWhoFailsAndGoesOn() throws Exception {
        boolean first = failures.alone("gruelbox", () -> {
            throw new IllegalStateException("5 of 10 events did not arrive.");
        });
        boolean second = failures.alone("debezium", () -> {
            throw new IOException("gone");
        });
        boolean third = failures.alone("outbox", () -> {});

        assertThat(failures.sentences())
                .containsExactly(
                        "gruelbox failed: 5 of 10 events did not arrive.",
                        "debezium failed: java.io.IOException: gone");
        assertThat(first || second).isFalse();
        assertThat(third).isTrue();
    }

    @Test
    void endsWhenItIsInterrupted() {
        assertThatThrownBy(() -> failures.alone("gruelbox", () -> {
                    throw new InterruptedException();
                }))
                .isInstanceOf(InterruptedException.class);
    }
}
