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
import org.eeoutbox.internal.relay.SlowCall;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.ConsumerSettings;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.relay.consumer.TestSettings;
import org.eeoutbox.relay.delivery.TestCalls;
import org.eeoutbox.relay.delivery.TestDeliveries;
import org.eeoutbox.relay.delivery.TestLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The scheduler's threads and its watchdog, on a clock that only the test moves. */
class SchedulerThreadsTest {

    private static final Duration SLOW = Duration.ofSeconds(5);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final AtomicLong clock = new AtomicLong(Duration.ofDays(1).toNanos());
    private final List<String> steps = new CopyOnWriteArrayList<>();
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final List<Blocking> tasks = new CopyOnWriteArrayList<>();
    private final AtomicBoolean refuseNextThread = new AtomicBoolean();
    private Scheduler scheduler;
    private JobSource source;

    /** One call, which lasts until it is released or interrupted. */
    private final class Blocking implements DeliveryJob.Task {
        final Semaphore release = new Semaphore(0);
        final String id;
        final Call call;
        final DeliveryJob job;

        Blocking(String id) {
            this.id = id;
            this.call = TestCalls.of(id);
            this.job = source.submit(id, this);
            tasks.add(this);
        }

        @Override
        public DeliveryJob.Next run(CallSupervision supervision) {
            if (supervision.begin(call, CallTerms.ORDINARY) != CallSupervision.Admission.GRANTED) {
                return DeliveryJob.Next.finish(() -> {});
            }
            steps.add("begin " + id);
            try {
                release.acquire();
            } catch (InterruptedException e) {
                steps.add("interrupted " + id);
                Thread.currentThread().interrupt();
            }
            if (!supervision.end()) {
                return DeliveryJob.Next.finish(() -> {});
            }
            return DeliveryJob.Next.finish(() -> steps.add("end " + id + (Thread.interrupted() ? " interrupted" : "")));
        }
    }

    private void create(int concurrency, int spareThreads) {
        ConsumerSettings settings =
                TestSettings.of(OnFailure.RETRY, OptionalInt.of(concurrency), SLOW, spareThreads, Optional.of(TIMEOUT));
        scheduler = TestDeliveries.scheduler(settings, concurrency, this::newThread, clock::get);
        source = scheduler.newSource();
    }

    private Thread newThread(Runnable work) {
        if (refuseNextThread.getAndSet(false)) {
            throw new OutOfMemoryError("unable to create native thread");
        }
        Thread thread = new Thread(work);
        thread.setDaemon(true);
        threads.add(thread);
        return thread;
    }

    private void start(int concurrency, int spareThreads) {
        create(concurrency, spareThreads);
        scheduler.start();
    }

    private Blocking running(String id) {
        Blocking task = new Blocking(id);
        awaitStep("begin " + id);
        return task;
    }

    private void finish(Blocking task) {
        task.release.release();
        awaitStep("end " + task.id);
    }

    private void awaitStep(String step) {
        until(() -> steps.contains(step));
    }

    private static void until(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(1)).until(condition);
    }

    private void advance(Duration time) {
        clock.addAndGet(time.toNanos());
    }

    private long liveThreads() {
        return threads.stream().filter(Thread::isAlive).count();
    }

    @AfterEach
    void stop() {
        tasks.forEach(task -> task.release.release());
        scheduler.stop();
    }

    @Test
    void capacityIsWhatTheThreadsCanStartAndEachGainIsAnnounced() {
        create(2, 3);
        AtomicInteger announced = new AtomicInteger(-9);
        source.onCapacity(() -> announced.set(source.capacity()));
        assertThat(source.capacity()).isZero();

        scheduler.start();
        until(() -> announced.get() == 2);
        assertThat(threads).as("the supervisor and two workers").hasSize(3);

        Blocking first = running("1");
        running("2");
        new Blocking("3");
        assertThat(source.capacity()).isEqualTo(-1);
        assertThat(scheduler.newSource().capacity()).isEqualTo(2);

        first.release.release();
        awaitStep("begin 3");
        assertThat(announced).hasValue(0);
        assertThat(steps).containsExactly("begin 1", "begin 2", "end 1", "begin 3");
    }

    @Test
    void aSpareThreadStandsInForASlowCallUntilThatEnds() {
        start(1, 1);
        for (String round : List.of("a", "b")) {
            Blocking slow = running("slow " + round);
            Blocking next = new Blocking("next " + round);

            advance(SLOW);
            awaitStep("begin next " + round);
            finish(next);
            assertThat(source.capacity()).isEqualTo(1);

            finish(slow);
            until(() -> liveThreads() == 2);
            assertThat(source.capacity()).isEqualTo(1);
        }
    }

    @Test
    void theCapacityOfASpareThreadIsAnnounced() {
        start(1, 1);
        until(() -> source.capacity() == 1);
        running("slow");
        AtomicInteger announced = new AtomicInteger();
        source.onCapacity(() -> announced.set(source.capacity()));

        advance(SLOW);

        until(() -> announced.get() == 1);
    }

    @Test
    void slowCallsOnAllThreadsStopTheChannelAndAreLogged() {
        try (TestLog log = new TestLog()) {
            start(1, 1);
            Blocking first = running("1");
            advance(SLOW);
            running("2");
            assertThat(log.lines("OUTBOX-332"))
                    .singleElement()
                    .asString()
                    .contains("'billing' (shop.Billing.on) has been running for 5 s with event 1 of channel 'orders'")
                    .endsWith("It is interrupted after 1 min.");
            assertThat(log.lines("OUTBOX-335")).isEmpty();

            advance(SLOW);
            until(() -> !log.lines("OUTBOX-335").isEmpty());
            assertThat(log.lines("OUTBOX-335").get(0))
                    .contains("all 2 of its threads", "'outbox.consumer.orders.timeout' interrupts a call after 1 min")
                    .doesNotContain("Set '");
            assertThat(source.capacity()).isZero();

            new Blocking("3");
            finish(first);
            awaitStep("begin 3");
            assertThat(steps).containsExactly("begin 1", "begin 2", "end 1", "begin 3");
        }
    }

    @Test
    void onlyCallsThatHaveOutlastedSlowAfterAreListed() {
        start(2, 0);
        running("old");
        advance(Duration.ofSeconds(3));
        Blocking young = running("young");
        assertThat(scheduler.slowCalls()).isEmpty();

        advance(Duration.ofSeconds(2));

        assertThat(scheduler.slowCalls())
                .containsExactly(new SlowCall("orders", "billing", "shop.Billing.on", "old", SLOW));
        assertThat(scheduler.progress(young.job).map(SlowCall::elapsed)).contains(Duration.ofSeconds(2));
        assertThat(scheduler.progress(new Blocking("waiting").job)).isEmpty();
    }

    @Test
    void theTimeoutFailsAndInterruptsOnlyTheCallThatHasExceededIt() {
        start(2, 0);
        Blocking old = running("old");
        advance(Duration.ofSeconds(1));
        Blocking young = running("young");

        advance(TIMEOUT.minusSeconds(1));
        awaitStep("end old");
        finish(young);

        assertThat(steps).containsExactly("begin old", "begin young", "interrupted old", "end old", "end young");
        assertThat(old.call.outcome().failure().orElseThrow()).hasMessageContaining("outbox.consumer.orders.timeout");
        assertThat(young.call.outcome().failure()).isEmpty();
    }

    @Test
    void aJobIsNoLongerInACallOnceThatHasEnded() {
        start(1, 0);
        Semaphore release = new Semaphore(0);
        DeliveryJob job = source.submit("lane", supervision -> {
            supervision.begin(TestCalls.of("1"), CallTerms.ORDINARY);
            supervision.end();
            steps.add("between calls");
            release.acquireUninterruptibly();
            return DeliveryJob.Next.finish(() -> {});
        });
        awaitStep("between calls");

        Optional<SlowCall> progress = scheduler.progress(job);
        release.release();

        assertThat(progress).isEmpty();
    }

    @Test
    void aTaskThatThrowsIsRunAgainBeforeTheRestOfItsLane() {
        try (TestLog log = new TestLog()) {
            start(1, 0);
            AtomicBoolean thrown = new AtomicBoolean();
            source.submit("lane", supervision -> {
                if (!thrown.getAndSet(true)) {
                    throw new StackOverflowError();
                }
                return DeliveryJob.Next.finish(() -> steps.add("first"));
            });
            source.submit("lane", supervision -> DeliveryJob.Next.finish(() -> steps.add("second")));
            Blocking other = running("other");

            advance(Duration.ofSeconds(1));
            finish(other);
            awaitStep("second");

            assertThat(steps).containsExactly("begin other", "end other", "first", "second");
            assertThat(log.lines("OUTBOX-337")).hasSize(1);
        }
    }

    @Test
    void aThreadThatCannotBeCreatedIsTriedAgain() {
        try (TestLog log = new TestLog()) {
            create(1, 0);
            refuseNextThread.set(true);
            scheduler.start();

            finish(running("1"));

            assertThat(log.lines("OUTBOX-337")).hasSize(1);
        }
    }

    @Test
    void aStopEndsIdleThreads() {
        start(2, 0);
        finish(running("1"));
        until(() -> threads.stream().allMatch(thread -> thread.getState() != Thread.State.RUNNABLE));

        scheduler.stop();

        until(() -> liveThreads() == 0);
    }

    @Test
    void aStopLetsARunningCallFinishAndBeginsNoOther() throws InterruptedException {
        start(1, 0);
        Blocking first = running("1");
        new Blocking("2");
        scheduler.stop();
        Thread joining = new Thread(() -> scheduler.join(System.nanoTime() + TIMEOUT.toNanos()));
        joining.start();
        until(() -> joining.getState() == Thread.State.TIMED_WAITING || !joining.isAlive());

        first.release.release();
        joining.join();

        assertThat(steps).containsExactly("begin 1", "end 1");
    }

    @Test
    void aCallThatOutlastsTheGraceIsInterrupted() {
        start(1, 0);
        Blocking task = running("1");
        scheduler.stop();

        scheduler.join(System.nanoTime());

        awaitStep("interrupted 1");
        assertThat(task.call.outcome().failure().orElseThrow()).hasMessageContaining("the application is stopping");
    }

    @Test
    void aStopWaitsUntilAnInterruptedCallHasReturned() {
        start(1, 0);
        running("1");
        scheduler.stop();

        scheduler.join(System.nanoTime());
        scheduler.close(System.nanoTime() + Duration.ofMinutes(1).toNanos());

        assertThat(steps).containsExactly("begin 1", "interrupted 1", "end 1");
    }

    @Test
    void aCallThatOutlivesItsApplicationReportsNoError() {
        start(1, 0);
        Semaphore undeployed = new Semaphore(0);
        source.submit("1", supervision -> {
            steps.add("begin");
            undeployed.acquireUninterruptibly();
            throw new NoClassDefFoundError("shop/Billing");
        });
        awaitStep("begin");
        scheduler.stop();
        scheduler.join(System.nanoTime());
        scheduler.close(System.nanoTime());

        try (TestLog log = new TestLog()) {
            undeployed.release();
            until(() -> liveThreads() == 0);

            assertThat(log.lines("OUTBOX-337")).isEmpty();
        }
    }

    @Test
    void anInterruptEndsTheGraceAndIsKept() {
        start(1, 0);
        running("1");
        scheduler.stop();

        Thread.currentThread().interrupt();
        scheduler.join(System.nanoTime() + TIMEOUT.toNanos());

        assertThat(Thread.interrupted()).isTrue();
        awaitStep("interrupted 1");
    }

    @Test
    void cancellingAJobLeavesTheOthersAlone() {
        start(2, 0);
        Blocking cancelled = running("1");
        Blocking other = running("2");

        scheduler.cancel(cancelled.job);

        assertThat(cancelled.call.outcome().failure()).isPresent();
        assertThat(other.call.outcome().failure()).isEmpty();
    }

    /** A task whose first run asks for a delay. */
    private DeliveryJob.Task pausing(String id, Duration pause) {
        AtomicBoolean paused = new AtomicBoolean();
        return supervision -> paused.getAndSet(true)
                ? DeliveryJob.Next.finish(() -> steps.add(id))
                : DeliveryJob.Next.retryAfter(pause.toNanos());
    }

    @Test
    void pausesEndWhenTheyAreDueOrAskedTo() {
        start(1, 0);
        DeliveryJob.Task chosen = pausing("chosen", Duration.ofHours(2));
        source.submit("long", pausing("long", Duration.ofHours(1)));
        source.submit("short", pausing("short", Duration.ofMillis(1)));
        source.submit("chosen", chosen);
        finish(running("1"));

        advance(Duration.ofMillis(1));
        awaitStep("short");
        source.retryNow(chosen::equals);
        finish(running("2"));

        assertThat(steps).containsExactly("begin 1", "end 1", "short", "chosen", "begin 2", "end 2");
    }
}
