package org.eeoutbox.relay.delivery.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.relay.consumer.TestSettings;
import org.eeoutbox.relay.delivery.TestDeliveries;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One thread, and a clock that moves only with the calls. */
class LookAheadTest {

    private final AtomicLong clock = new AtomicLong();
    private final Scheduler scheduler = TestDeliveries.scheduler(
            TestSettings.of(OnFailure.RETRY, OptionalInt.empty(), Duration.ofHours(1), 0, Optional.empty()),
            1,
            Thread::new,
            clock::get);
    private final JobSource source = scheduler.newSource();
    private final CompletableFuture<Void> release = new CompletableFuture<>();
    private final List<String> outcomes = new CopyOnWriteArrayList<>();

    @BeforeEach
    void start() {
        scheduler.start();
        await().pollInterval(Duration.ofMillis(1)).until(() -> source.capacity() == 1);
    }

    @AfterEach
    void stop() {
        release.complete(null);
        scheduler.stop();
    }

    private void pass(int millis) {
        clock.addAndGet(Duration.ofMillis(millis).toNanos());
    }

    private void call(int times, int millis) {
        for (int i = 0; i < times; i++) {
            CompletableFuture<Void> done = new CompletableFuture<>();
            source.submit(new Object(), supervision -> {
                pass(millis);
                return DeliveryJob.Next.finish(() -> done.complete(null));
            });
            done.join();
        }
    }

    private void hang() {
        CompletableFuture<Void> begun = new CompletableFuture<>();
        source.submit(
                "hanging",
                supervision -> {
                    begun.complete(null);
                    release.join();
                    return DeliveryJob.Next.finish(() -> outcomes.add("hanging ran"));
                },
                () -> outcomes.add("hanging withdrawn"));
        begun.join();
    }

    private void queue(String lane) {
        source.submit(
                lane,
                supervision -> DeliveryJob.Next.finish(() -> outcomes.add(lane + " ran")),
                () -> outcomes.add(lane + " withdrawn"));
    }

    private void awaitOutcomes(String... expected) {
        await().pollInterval(Duration.ofMillis(1))
                .untilAsserted(() -> assertThat(outcomes).containsExactly(expected));
    }

    @Test
    void onlyAnUnbrokenSeriesOfQuickCallsAllowsAQueue() {
        call(LookAhead.STREAK - 1, 9);
        assertThat(source.extraCapacity()).isZero();
        call(1, 9);
        assertThat(source.extraCapacity()).isEqualTo(LookAhead.JOBS);

        call(1, 10);
        call(LookAhead.STREAK - 1, 1);
        assertThat(source.extraCapacity()).isZero();
    }

    @Test
    void queuedJobsRunInOrderWithoutTheirSubmitter() {
        call(LookAhead.STREAK, 1);
        hang();
        queue("a");
        queue("b");
        pass(99);

        release.complete(null);

        awaitOutcomes("hanging ran", "a ran", "b ran");
    }

    @Test
    void jobsBehindAHangingCallAreWithdrawnAndNeverRun() {
        call(LookAhead.STREAK, 1);
        hang();
        queue("a");
        queue("b");

        pass(100);
        awaitOutcomes("a withdrawn", "b withdrawn");
        assertThat(source.capacity() + source.extraCapacity()).isZero();
        assertThat(source.isBusy("a")).isFalse();

        release.complete(null);
        queue("c");
        awaitOutcomes("a withdrawn", "b withdrawn", "hanging ran", "c ran");
        assertThat(source.capacity()).isOne();
    }

    @Test
    void aQueuedJobIsWithdrawnOnlyOnceItsOwnTimeHasPassed() {
        LookAhead lookAhead = new LookAhead(0);
        long start = Duration.ofSeconds(1).toNanos();
        long limit = Duration.ofMillis(100).toNanos();
        for (int run = 0; run < LookAhead.STREAK; run++) {
            lookAhead.ran(true, false, 1, start);
        }
        DeliveryJob job = new DeliveryJob(source, "a", supervision -> DeliveryJob.Next.AGAIN_SOON);
        lookAhead.add(new LookAhead.Queued(job, () -> outcomes.add("withdrawn"), start));
        lookAhead.ran(true, false, 1, start);

        lookAhead.expire(start + limit - 1, overdue -> overdue.onWithdrawal().run());
        assertThat(outcomes).isEmpty();
        lookAhead.expire(start + limit, overdue -> overdue.onWithdrawal().run());
        assertThat(outcomes).containsExactly("withdrawn");
    }

    @Test
    void aJobThatNoQuickCallsHaveLetInKeepsItsPlace() {
        hang();
        queue("other store");
        pass(1_000);
        source.withdrawOverdueJobs(clock.get());

        release.complete(null);

        awaitOutcomes("hanging ran", "other store ran");
    }

    @Test
    void aQuickCallWakesOnlyItsOwnSource() {
        call(LookAhead.STREAK + 1, 1);
        AtomicInteger own = new AtomicInteger();
        AtomicInteger other = new AtomicInteger();
        source.onCapacity(own::incrementAndGet);
        scheduler.newSource().onCapacity(other::incrementAndGet);

        call(10, 1);

        await().until(() -> own.get() >= 10);
        assertThat(other.get()).isLessThan(10);
    }
}
