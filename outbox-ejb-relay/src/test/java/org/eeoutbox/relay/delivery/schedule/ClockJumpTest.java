package org.eeoutbox.relay.delivery.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.relay.consumer.TestSettings;
import org.eeoutbox.relay.delivery.TestDeliveries;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A scheduler with one thread, whose clock jumps while its supervisor sleeps. */
class ClockJumpTest {

    private final List<String> finished = new CopyOnWriteArrayList<>();
    private final AtomicLong clock = new AtomicLong();
    private final Scheduler scheduler = TestDeliveries.scheduler(
            TestSettings.of(OnFailure.RETRY, OptionalInt.empty(), Duration.ofDays(1), 0, Optional.empty()),
            1,
            Thread::new,
            clock::get);
    private final JobSource source = scheduler.newSource();

    @AfterEach
    void stop() {
        scheduler.stop();
    }

    private void submitWithOneRetry(String name, Duration delay) {
        AtomicBoolean retried = new AtomicBoolean();
        source.submit(
                name,
                supervision -> retried.getAndSet(true)
                        ? DeliveryJob.Next.finish(() -> finished.add(name))
                        : DeliveryJob.Next.retryAfter(delay.toNanos()));
    }

    /** Runs behind all jobs that are ready. */
    private void finish(String name) {
        source.submit(name, supervision -> DeliveryJob.Next.finish(() -> finished.add(name)));
        await().atMost(Duration.ofMinutes(1)).until(() -> finished.contains(name));
    }

    @Test
    void onlyTheJobsThatHaveBecomeDueAreReleased() {
        submitWithOneRetry("due", Duration.ofHours(1));
        submitWithOneRetry("not due", Duration.ofHours(2));
        scheduler.start();
        finish("before");

        clock.addAndGet(Duration.ofHours(1).toNanos());
        scheduler.releaseDueJobs();
        finish("after");

        assertThat(finished).containsExactly("before", "due", "after");
    }
}
