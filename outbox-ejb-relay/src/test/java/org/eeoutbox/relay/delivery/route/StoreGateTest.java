package org.eeoutbox.relay.delivery.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.eeoutbox.relay.consumer.ConsumerSettings;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.relay.consumer.TestSettings;
import org.eeoutbox.relay.delivery.TestLog;
import org.eeoutbox.relay.delivery.schedule.Batcher;
import org.eeoutbox.relay.delivery.schedule.CallSupervision;
import org.eeoutbox.relay.delivery.schedule.CallThreads;
import org.eeoutbox.relay.delivery.schedule.DeliveryJob;
import org.eeoutbox.relay.delivery.schedule.JobSource;
import org.eeoutbox.relay.delivery.schedule.Scheduler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One thread and two spare ones, on a clock that only the test moves. */
class StoreGateTest {

    private static final Duration SLOW = Duration.ofSeconds(5);

    private final AtomicLong clock = new AtomicLong();
    private final List<String> begun = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> resumed = new CompletableFuture<>();
    private final AtomicInteger probes = new AtomicInteger();
    private volatile boolean available = true;
    private volatile boolean listed = true;
    private volatile Runnable probing = () -> {};

    private final StoreHandle acme = new StoreHandle("acme", () -> null, this::probe, () -> listed);
    private final StoreHandle globex = new StoreHandle("globex", () -> null, () -> true, () -> true);
    private final ConsumerSettings settings =
            TestSettings.of(OnFailure.RETRY, OptionalInt.of(1), SLOW, 2, Optional.empty());
    private final StoreGate gate = new StoreGate(settings, clock::get, tenant -> false);
    private final Scheduler scheduler = new Scheduler(
            settings,
            new CallThreads(1, 2, 0, Thread::new),
            clock::get,
            Batcher.NONE,
            new TenantGate(gate, settings, 1, clock::get));
    private final JobSource source = scheduler.newSource();

    private final class Work implements StoreGate.Task, StoreAffinity {
        private final String name;
        private final Runnable body;
        private final boolean outage;
        volatile StoreHandle store;

        Work(String name, StoreHandle store, Runnable body, boolean outage) {
            this.name = name;
            this.store = store;
            this.body = body;
            this.outage = outage;
        }

        @Override
        public DeliveryJob.Next run(CallSupervision supervision) {
            begun.add(name);
            body.run();
            return DeliveryJob.Next.finish(() -> {});
        }

        @Override
        public StoreAffinity affinity() {
            return this;
        }

        @Override
        public String tenant() {
            return store == null ? null : store.name();
        }

        @Override
        public StoreHandle store() {
            return store;
        }

        @Override
        public boolean metOutage() {
            return outage;
        }
    }

    private boolean probe() {
        probes.incrementAndGet();
        probing.run();
        return available;
    }

    @BeforeEach
    void start() {
        scheduler.start();
    }

    @AfterEach
    void stop() {
        resumed.complete(null);
        scheduler.stop();
    }

    private Work submit(String name, StoreHandle store, Runnable body, boolean outage) {
        Work work = new Work(name, store, body, outage);
        source.submit(name, work);
        return work;
    }

    private void hang(String name) {
        submit(name, acme, resumed::join, false);
    }

    private void serve(String name) {
        submit(name, globex, () -> {}, false);
        until(() -> begun.contains(name));
    }

    private void awaitWhileTimePasses(String name) {
        until(() -> {
            clock.addAndGet(SLOW.toNanos());
            return begun.contains(name);
        });
    }

    private static void until(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(1)).until(condition);
    }

    @Test
    void aStoreWhoseProbeHangsGetsNoFurtherThread() {
        probing = resumed::join;
        List.of("a1", "a2", "a3").forEach(this::hang);
        until(() -> begun.contains("a1"));
        clock.addAndGet(SLOW.toNanos());
        until(() -> probes.get() == 1);

        serve("g1");

        assertThat(begun).containsExactly("a1", "g1");
        assertThat(gate.holdsJobsOf("acme")).isTrue();
        until(() -> source.capacity() == 1);
        resumed.complete(null);
        awaitWhileTimePasses("a3");
        assertThat(gate.holdsJobsOf("acme")).isFalse();
    }

    @Test
    void theSlowCallsOfAnAvailableStoreTakeOnlyTheSpareThreads() {
        List.of("a1", "a2", "a3").forEach(this::hang);
        awaitWhileTimePasses("a2");
        submit("g1", globex, () -> {}, false);
        awaitWhileTimePasses("g1");
        submit("g2", globex, () -> {}, false);
        awaitWhileTimePasses("g2");

        assertThat(begun).containsExactly("a1", "a2", "g1", "g2");
        resumed.complete(null);
        awaitWhileTimePasses("a3");
    }

    @Test
    void callsThatRunApartDoNotCountAgainstTheirTenantButPutItsStoreInDoubt() {
        TenantGate tenants = new TenantGate((task, source) -> true, settings, 1, clock::get);
        for (int call = 0; call < 6; call++) {
            Work work = new Work("a" + call, acme, () -> {}, false);
            boolean wasSlow = call % 2 == 0;
            assertThat(tenants.mayStart(work, source)).isTrue();
            if (wasSlow) {
                tenants.becameSlow(work);
            }
            tenants.movedToDedicatedThread(work, wasSlow);
        }

        Work hanging = new Work("hanging", acme, () -> {}, false);
        new TenantGate(gate, settings, 1, clock::get).movedToDedicatedThread(hanging, false);
        assertThat(gate.mayStart(hanging, source)).isFalse();
    }

    @Test
    void afterAnOutageJobsWaitUntilTheirStoreIsBackOrGone() {
        available = false;
        submit("a1", acme, () -> {}, true);
        submit("a2", acme, () -> {}, true);
        Work revoked = submit("a3", acme, () -> {}, false);
        submit("a4", acme, () -> {}, false);
        until(() -> probes.get() == 1);
        serve("g1");
        assertThat(begun).containsExactly("a1", "g1");

        revoked.store = null;
        source.retryNow(revoked::equals);
        until(() -> begun.contains("a3"));
        available = true;
        awaitWhileTimePasses("a2");
        available = false;
        listed = false;

        awaitWhileTimePasses("a4");
    }

    @Test
    void aMinutesOutageIsFewProbesAndTwoLines() {
        available = false;
        try (TestLog log = new TestLog()) {
            submit("a1", acme, () -> {}, true);
            submit("a2", acme, () -> {}, false);
            until(() -> probes.get() == 1);
            for (int quarter = 1; quarter < 4 * 59; quarter++) {
                clock.addAndGet(Duration.ofMillis(250).toNanos());
                // Wakes the scheduler, which sleeps by the real clock.
                source.retryNow(task -> false);
                serve("g" + quarter);
            }
            assertThat(probes).hasValueLessThan(20);

            available = true;
            awaitWhileTimePasses("a2");

            assertThat(log.lines("OUTBOX-351")).hasSize(1);
            assertThat(log.lines("OUTBOX-363"))
                    .containsExactly(
                            "OUTBOX-363 Channel 'orders' no longer holds back the events of the store 'acme'.");
        }
    }
}
