package org.eeoutbox.relay.delivery.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.relay.consumer.TestSettings;
import org.eeoutbox.relay.delivery.TestCalls;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Calls on dedicated threads, and jobs that wait for them, on a channel with one thread. The clock moves only when a test says so. */
class DeferralTest {

    private static final CallTerms SUSPECT = new CallTerms() {

        @Override
        public boolean needsDedicatedThread(long elapsedNanos) {
            return true;
        }
    };

    private final List<String> steps = new CopyOnWriteArrayList<>();
    private final Semaphore gate = new Semaphore(0);
    private final Semaphore room = new Semaphore(1);
    private final AtomicLong clock = new AtomicLong();
    private final AtomicInteger runs = new AtomicInteger();
    private final Scheduler scheduler = new Scheduler(
            TestSettings.of(OnFailure.PARK, OptionalInt.empty(), Duration.ofHours(1), 1, Optional.empty()),
            new CallThreads(1, 1, 1, Thread::new),
            clock::get,
            Batcher.NONE,
            new JobGate() {
                @Override
                public boolean mayStart(DeliveryJob.Task task, JobSource source) {
                    return true;
                }

                @Override
                public void becameSlow(DeliveryJob.Task task) {
                    steps.add("slow");
                }

                @Override
                public void movedToDedicatedThread(DeliveryJob.Task task, boolean wasSlow) {
                    steps.add("apart " + wasSlow);
                }
            });
    private final JobSource copies = scheduler.newSource();
    private final JobSource events = scheduler.newSource();

    @AfterEach
    void stop() {
        gate.release(10);
        scheduler.stop();
    }

    private static void eventually(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(5)).until(condition);
    }

    private DeliveryJob submitCopy(String id) {
        return copies.submit(id, supervision -> {
            runs.incrementAndGet();
            boolean hasRoom = room.tryAcquire();
            CallSupervision.Admission admission =
                    supervision.begin(TestCalls.of(id), hasRoom ? SUSPECT : CallTerms.ORDINARY);
            if (admission == CallSupervision.Admission.GRANTED && !hasRoom) {
                supervision.end();
                supervision.defer(() -> room.availablePermits() > 0);
                return DeliveryJob.Next.retryAfter(0);
            }
            if (admission == CallSupervision.Admission.GRANTED) {
                gate.acquireUninterruptibly();
                supervision.end();
                room.release();
            }
            return DeliveryJob.Next.finish(() -> steps.add(id + " " + admission));
        });
    }

    @Test
    void aDeferredJobTakesNoThreadAndOnlyItsOwnSourcesCapacity() {
        scheduler.start();
        submitCopy("1");
        DeliveryJob second = submitCopy("2");
        eventually(() -> scheduler.isDeferred(second));

        events.submit("event", supervision -> DeliveryJob.Next.finish(() -> steps.add("event")));

        eventually(() -> steps.contains("event"));
        assertThat(List.of(copies.capacity(), events.capacity())).containsExactly(0, 1);
        assertThat(List.of(copies.hasDeferredJobs(), events.hasDeferredJobs())).containsExactly(true, false);
        assertThat(runs).hasValue(2);
        assertThat(scheduler.callsOnDedicatedThreads()).isOne();
        gate.release(2);
        eventually(() -> steps.contains("2 GRANTED") && steps.contains("1 GRANTED"));
        assertThat(List.of(copies.capacity(), events.capacity())).containsExactly(1, 1);
        assertThat(copies.hasDeferredJobs()).isFalse();
        assertThat(scheduler.callsOnDedicatedThreads()).isZero();
        assertThat(steps).contains("apart false").doesNotContain("slow");
    }

    @Test
    void aCancelledJobStopsWaiting() {
        scheduler.start();
        submitCopy("1");
        DeliveryJob second = submitCopy("2");
        eventually(() -> scheduler.isDeferred(second));

        scheduler.cancel(second);

        eventually(() -> steps.contains("2 CANCELLED"));
    }

    @Test
    void aJobRunsAgainWhenItsConditionHoldsAndAtTheLatestAfterTenSeconds() {
        AtomicBoolean due = new AtomicBoolean();
        scheduler.start();
        DeliveryJob job = copies.submit("1", supervision -> {
            due.set(false);
            supervision.defer(due::get);
            runs.incrementAndGet();
            return DeliveryJob.Next.retryAfter(0);
        });
        eventually(() -> scheduler.isDeferred(job));

        due.set(true);
        eventually(() -> runs.get() == 2 && scheduler.isDeferred(job));
        clock.addAndGet(Duration.ofSeconds(10).toNanos());

        eventually(() -> runs.get() == 3 && scheduler.isDeferred(job));
        assertThat(copies.capacity()).isZero();
    }
}
