package org.eeoutbox.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ParallelTest {

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aFailureIsThrownUnwrappedAfterTheOtherTaskHasEnded() {
        IllegalStateException failure = new IllegalStateException("The database did not start");
        CompletableFuture<Thread> failing = new CompletableFuture<>();
        CompletableFuture<Boolean> otherIsRunning = new CompletableFuture<>();
        AtomicBoolean otherHasEnded = new AtomicBoolean();
        Runnable first = () -> {
            failing.complete(Thread.currentThread());
            otherIsRunning.join();
            throw failure;
        };
        Runnable second = () -> {
            otherIsRunning.complete(true);
            awaitEnd(failing.join());
            otherHasEnded.set(true);
        };

        assertThatThrownBy(() -> Parallel.run(first, second)).isSameAs(failure);
        assertThat(otherHasEnded).isTrue();
    }

    private static void awaitEnd(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
