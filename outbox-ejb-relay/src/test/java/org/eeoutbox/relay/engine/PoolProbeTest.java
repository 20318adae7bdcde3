package org.eeoutbox.relay.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.spi.OutboxStore;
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

    @Test
    void successiveQueriesShareAThreadThatEndsWhenItIsIdle() {
        Container container = new Container();
        container.probe(20);

        // A stalled machine may let a thread expire between two queries.
        assertThat(container.threads).hasSizeBetween(1, 10);
        await().until(() -> container.threads.stream().noneMatch(Thread::isAlive));
        container.probe(1);
        assertThat(container.queries).hasValue(21);
    }

    @Test
    void eachQueryEndsItsContextSoThatTheContainerReleasesTheConnection() {
        Container container = new Container();
        container.probe(3);

        assertThat(container.queriesAtEndOfContext).containsExactly(1, 2, 3);
    }

    private static final class Container implements WorkerThreads {
        final List<Thread> threads = new CopyOnWriteArrayList<>();
        final AtomicInteger queries = new AtomicInteger();
        final List<Integer> queriesAtEndOfContext = new CopyOnWriteArrayList<>();

        private final OutboxStore store = (OutboxStore) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {OutboxStore.class}, (self, method, arguments) -> {
                    queries.incrementAndGet();
                    return Set.of();
                });
        private final PoolProbe probe = PoolProbe.of(store, this, () -> 0);

        @Override
        public Thread newThread(Runnable task) {
            Thread thread = new Thread(task);
            threads.add(thread);
            return thread;
        }

        @Override
        public Executor parts() {
            return work -> {
                work.run();
                queriesAtEndOfContext.add(queries.get());
            };
        }

        void probe(int times) {
            for (int i = 0; i < times; i++) {
                int before = queries.get();
                assertThat(probe.isExhausted()).isFalse();
                await().pollInterval(Duration.ofMillis(1)).until(() -> queries.get() > before && isIdle());
            }
        }

        private boolean isIdle() {
            return threads.stream().allMatch(each -> !each.isAlive() || each.getState() == Thread.State.TIMED_WAITING);
        }
    }
}
