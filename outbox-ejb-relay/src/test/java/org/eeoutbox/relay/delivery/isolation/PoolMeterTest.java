package org.eeoutbox.relay.delivery.isolation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.core.ConditionFactory;
import org.eeoutbox.OutboxStoreException;
import org.junit.jupiter.api.Test;

/** A count may be too low on a busy machine, and never too high. So these tests repeat it until it is right. */
class PoolMeterTest {

    private final Semaphore pool = new Semaphore(0);
    private final AtomicInteger threads = new AtomicInteger();
    private final PoolMeter meter = new PoolMeter(
            action -> {
                pool.acquireUninterruptibly();
                action.run();
                pool.release();
            },
            task -> {
                threads.incrementAndGet();
                return new Thread(task);
            });

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(5));
    }

    @Test
    void findsTheFreeConnectionsAndGivesThemBack() {
        pool.release(3);

        eventually().until(() -> meter.count(2) == 2);
        eventually().until(() -> meter.count(5), found -> {
            assertThat(found).isLessThanOrEqualTo(3);
            return found == 3;
        });

        eventually().until(() -> pool.availablePermits() == 3 && !pool.hasQueuedThreads());
    }

    @Test
    void requestsDoNotPileUpAtAnEmptyPool() {
        assertThat(meter.count(4)).isZero();
        assertThat(meter.count(4)).isZero();
        assertThat(threads).hasValue(4);

        pool.release(4);

        eventually().until(() -> meter.count(4) == 4);
    }

    @Test
    void aPoolThatFailsInsteadOfBlockingIsCountedToo() {
        pool.release(2);
        PoolMeter failing = new PoolMeter(
                action -> {
                    if (!pool.tryAcquire()) {
                        throw new OutboxStoreException("The pool is empty.", null);
                    }
                    action.run();
                    pool.release();
                },
                Thread::new);

        eventually().until(() -> failing.count(5) == 2);
    }

    @Test
    void withoutADatabaseOrWithoutThreadsNothingIsLimited() {
        PoolMeter down = new PoolMeter(
                action -> {
                    throw new OutboxStoreException("Connection refused", null);
                },
                Thread::new);
        PoolMeter stopping = new PoolMeter(Runnable::run, task -> {
            throw new RejectedExecutionException();
        });

        eventually().until(() -> down.count(3) == 3);
        assertThat(stopping.count(3)).isEqualTo(3);
        assertThat(stopping.count(3)).isEqualTo(3);
    }
}
