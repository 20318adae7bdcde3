package org.eeoutbox.relay.ejb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.enterprise.concurrent.ContextService;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.relay.consumer.TestSettings;
import org.eeoutbox.relay.delivery.TestLog;
import org.eeoutbox.relay.delivery.schedule.Batcher;
import org.eeoutbox.relay.delivery.schedule.CallThreads;
import org.eeoutbox.relay.delivery.schedule.DeliveryJob;
import org.eeoutbox.relay.delivery.schedule.Scheduler;
import org.eeoutbox.relay.node.Node;
import org.eeoutbox.relay.stores.StoreRunner;
import org.eeoutbox.relay.stores.StoreRuntime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server that ends threads without running them, as GlassFish does while it enables an application. */
class DroppedThreadsTest {
    private final AtomicLong clock = new AtomicLong();
    private final AtomicInteger runs = new AtomicInteger();
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final ManagedThreads host = new ManagedThreads(new DroppedThreads(this::newThread, clock::get), contexts());
    private volatile IntPredicate drops = number -> true;

    /** The supervisor is thread 0, and starts the thread for calls. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aConsumerIsCalledAndItsThreadsEndWithTheStop(int dropped) {
        drops = number -> number == dropped;
        Scheduler scheduler = new Scheduler(
                TestSettings.of(OnFailure.PARK, OptionalInt.empty(), Duration.ofHours(1), 1, Optional.empty()),
                new CallThreads(1, 0, 0, host),
                clock::get,
                Batcher.NONE,
                (task, source) -> true);
        scheduler.newSource().submit("order", supervision -> DeliveryJob.Next.finish(runs::incrementAndGet));

        scheduler.start();
        tickUntil(() -> runs.get() == 1);
        scheduler.stop();

        tickUntil(this::allThreadsHaveEnded);
        assertThat(threads).hasSize(3);
    }

    @Test
    void theTenantsStoresAreListed() {
        drops = number -> number < 3;
        StoreRunner stores = new StoreRunner(
                Optional.of(() -> {
                    runs.incrementAndGet();
                    return List.of();
                }),
                store -> {},
                new StoreRuntime(host, clock::get, Duration.ofSeconds(1), Optional.empty(), Duration.ZERO));

        stores.start(Optional.empty());
        tickUntil(() -> runs.get() == 1);
        stores.stop(Duration.ZERO);

        tickUntil(this::allThreadsHaveEnded);
    }

    /** An idle worker has no thread, and the last node with a consumer delivers its parked events while it stops. */
    @Test
    void aWorkerRunsDuringTheStopAlthoughTheServerDropsItsThreads() throws InterruptedException {
        host.stopping();

        Thread worker = host.newThread(runs::incrementAndGet);
        worker.start();
        worker.join();

        assertThat(runs).hasValue(1);
    }

    /** The relay replaces its workers' threads itself, and a worker must never have two. */
    @Test
    void anOrdinaryThreadIsNotReplaced() throws InterruptedException {
        host.newThread(runs::incrementAndGet).start();
        threads.get(0).join();

        host.replaceDroppedThreads();

        assertThat(threads).hasSize(1);
    }

    @Test
    void theStatusAndTheLogReportWithheldThreadsUntilOneRuns() throws InterruptedException {
        try (TestLog log = new TestLog();
                SeContainer container = SeContainerInitializer.newInstance()
                        .disableDiscovery()
                        .addExtensions(ChannelExtension.withoutConnectors())
                        .addBeanClasses(RunningNode.class)
                        .initialize()) {
            Node node = Node.start(
                    new BeanParts(container.select(ChannelExtension.class).get(), container), host);
            host.retrying().newThread(runs::incrementAndGet).start();
            tick(node, 29);
            assertThat(node.status().threadsWithheld()).isFalse();

            tick(node, 10);
            assertThat(node.status().threadsWithheld()).isTrue();
            assertThat(log.lines("OUTBOX-227")).singleElement().asString().contains("For 30 s", "without a version");

            drops = number -> false;
            tick(node, 3);
            assertThat(node.status().threadsWithheld()).isFalse();
            assertThat(log.lines("OUTBOX-228")).hasSize(1);
            assertThat(runs).hasValue(1);
            node.stop();
        }
    }

    private void tick(Node node, int seconds) throws InterruptedException {
        for (int i = 0; i < seconds; i++) {
            threads.get(threads.size() - 1).join();
            clock.addAndGet(Duration.ofSeconds(1).toNanos());
            node.tick();
        }
    }

    private void tickUntil(Callable<Boolean> condition) {
        await().atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofMillis(2))
                .until(() -> {
                    host.replaceDroppedThreads();
                    return condition.call();
                });
    }

    private boolean allThreadsHaveEnded() {
        return threads.stream().noneMatch(Thread::isAlive);
    }

    private synchronized Thread newThread(Runnable work) {
        Thread thread = new Thread(drops.test(threads.size()) ? () -> {} : work);
        thread.setDaemon(true);
        threads.add(thread);
        return thread;
    }

    private static ContextService contexts() {
        Executor sameContext = Runnable::run;
        return (ContextService) Proxy.newProxyInstance(
                ContextService.class.getClassLoader(),
                new Class<?>[] {ContextService.class},
                (self, method, arguments) -> sameContext);
    }
}
