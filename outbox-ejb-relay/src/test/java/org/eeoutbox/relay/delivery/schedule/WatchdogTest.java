package org.eeoutbox.relay.delivery.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.consumer.CallOutcome;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.relay.consumer.TestSettings;
import org.eeoutbox.relay.delivery.TestDeliveries;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** One thread and one spare, on a clock that the test moves. */
class WatchdogTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final List<String> steps = new CopyOnWriteArrayList<>();
    private final Semaphore gate = new Semaphore(0);
    private final AtomicLong clock = new AtomicLong();
    private final Scheduler scheduler = TestDeliveries.scheduler(
            TestSettings.of(OnFailure.RETRY, OptionalInt.empty(), Duration.ofHours(1), 1, Optional.of(TIMEOUT)),
            1,
            Thread::new,
            clock::get);
    private final JobSource source = scheduler.newSource();

    /** Makes one call, which may ignore interrupts until the gate opens. */
    private final class Task implements DeliveryJob.Task {
        private final String name;
        private final Call call;
        private final boolean hangs;
        private volatile boolean timedOut;

        Task(String name, String method, String id, int payload, boolean hangs) {
            this.name = name;
            this.hangs = hangs;
            Envelope event = new Envelope(EventMetadata.of(Map.of("id", id), Map.of()), new byte[payload]);
            this.call = new Call(
                    "orders",
                    "billing",
                    method,
                    event,
                    new CallOutcome(Object.class.getMethods()[0]),
                    tenant -> Optional.empty());
        }

        @Override
        public DeliveryJob.Next run(CallSupervision supervision) {
            CallSupervision.Admission admission = timedOut ? null : supervision.begin(call, CallTerms.ORDINARY);
            switch (admission) {
                case CANCELLED -> {
                    return DeliveryJob.Next.finish(() -> {});
                }
                case STILL_RUNNING -> steps.add(name + " refused");
                case GRANTED -> {
                    steps.add(name + " called");
                    gate.acquireUninterruptibly(hangs ? 1 : 0);
                    steps.add(name + " returned");
                    if (!supervision.end()) {
                        return DeliveryJob.Next.finish(() -> {});
                    }
                    steps.add(name + " went on");
                }
                case null, default -> {}
            }
            return DeliveryJob.Next.finish(() -> steps.add(name + " finished"));
        }

        @Override
        public void timedOut(Call stuck, CallTimeoutException cause) {
            timedOut = true;
            steps.add(stuck.consumer() + " failed in " + stuck.method());
        }
    }

    @AfterEach
    void stop() {
        gate.release(10);
        scheduler.stop();
    }

    private DeliveryJob submit(Task task) {
        return source.submit(task, task);
    }

    private void awaitStep(String step) {
        await().atMost(Duration.ofMinutes(1)).until(() -> steps.contains(step));
    }

    private void run(Task task) {
        submit(task);
        awaitStep(task.name + " finished");
    }

    private void hang() {
        scheduler.start();
        Task task = new Task("first", "on", "1", 1, true);
        submit(task);
        awaitStep("first called");
        clock.addAndGet(TIMEOUT.toNanos());
        await().until(() -> task.call.outcome().failure().isPresent());
        clock.addAndGet(Duration.ofSeconds(1).toNanos());
        awaitStep("first finished");
    }

    private void awaitNoCall() {
        clock.addAndGet(Duration.ofHours(1).toNanos());
        await().until(() -> scheduler.slowCalls().isEmpty());
        scheduler.stop();
        scheduler.join(System.nanoTime() + TIMEOUT.toNanos());
    }

    @Test
    void aStuckCallFailsOnceAndHasNoEffectWhenItReturns() {
        hang();
        gate.release();
        awaitNoCall();

        assertThat(steps).containsExactly("first called", "billing failed in on", "first finished", "first returned");
    }

    @Test
    void onlyARetryOfTheSameCallIsRefusedWhileItIsStuck() {
        hang();

        run(new Task("retry", "on", "1", 1, false));
        run(new Task("another method", "also", "1", 1, false));
        run(new Task("another event", "on", "2", 1, false));
        run(new Task("repaired", "on", "1", 2, false));

        assertThat(steps)
                .filteredOn(step -> step.endsWith("refused") || step.endsWith("went on"))
                .containsExactly(
                        "retry refused", "another method went on", "another event went on", "repaired went on");
    }

    @Test
    void aCancelledJobDoesNothingAfterItsCall() {
        scheduler.start();
        Task task = new Task("running", "on", "1", 1, true);
        DeliveryJob running = submit(task);
        DeliveryJob queued = submit(new Task("queued", "on", "2", 1, false));
        awaitStep("running called");

        scheduler.cancel(queued);
        scheduler.cancel(running);
        gate.release();
        run(new Task("next", "on", "3", 1, false));

        assertThat(task.call.outcome().failure()).containsInstanceOf(CallTimeoutException.class);
        assertThat(steps)
                .filteredOn(step -> !step.startsWith("next"))
                .containsExactly("running called", "running returned");
    }
}
