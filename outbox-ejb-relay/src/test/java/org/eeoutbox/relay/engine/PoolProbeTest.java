package org.eeoutbox.relay.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.eeoutbox.OutboxStoreException;
import org.junit.jupiter.api.Test;

class PoolProbeTest {

    private static final Duration TIMEOUT = Duration.ofMillis(300);

    private final AtomicLong now = new AtomicLong();
    private boolean empty = true;

    private final PoolProbe failFast = new PoolProbe(
            () -> {
                if (empty) {
                    throw new OutboxStoreException("No connection available.");
                }
            },
            Runnable::run,
            now::get,
            TIMEOUT);

    @Test
    void aPoolThatFailsFastIsExhaustedUntilAQuerySucceeds() {
        assertThat(failFast.isExhausted()).isFalse();
        empty = false;
        assertThat(failFast.isExhausted()).isTrue();
        assertThat(failFast.isExhausted()).isFalse();
    }

    @Test
    void anOldFailureDoesNotCount() {
        failFast.isExhausted();
        now.addAndGet(Duration.ofMinutes(1).toNanos());
        assertThat(failFast.isExhausted()).isFalse();
    }

    @Test
    void aQueryThatCouldNotStartIsNotStuck() {
        PoolProbe probe = new PoolProbe(
                () -> {},
                task -> {
                    throw new RejectedExecutionException();
                },
                now::get,
                TIMEOUT);
        probe.isExhausted();
        now.addAndGet(TIMEOUT.toNanos());
        assertThat(probe.isExhausted()).isFalse();
    }
}
