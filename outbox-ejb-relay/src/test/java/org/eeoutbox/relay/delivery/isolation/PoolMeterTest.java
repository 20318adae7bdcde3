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
    private final AtomicInteger used = new AtomicInteger();
    private final PoolMeter meter = new PoolMeter(
            (stillWanted, action) -> {
                pool.acquireUninterruptibly();
                if (stillWanted.getAsBoolean()) {
                    used.incrementAndGet();
                    action.run();
                }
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
        for (int count = 0; count < 4; count++) {
            assertThat(meter.count(13)).isZero();
        }
        assertThat(threads).hasValue(26);
        eventually().until(() -> pool.getQueueLength() == 26);

        pool.release(4);

        eventually().until(() -> !pool.hasQueuedThreads() && pool.availablePermits() == 4);
        assertThat(used).as("statements after their count was over").hasValue(0);
        eventually().until(() -> meter.count(4) == 4);
    }

    @Test
    void aCountThatHangsOnDeadSocketsDoesNotPreventLaterOnes() {
        Semaphore sockets = new Semaphore(0);
        PoolMeter afterFailover = new PoolMeter(
                (stillWanted, action) -> {
                    if (used.incrementAndGet() <= 13) {
                        sockets.acquireUninterruptibly();
                    } else if (stillWanted.getAsBoolean()) {
                        action.run();
                    }
                },
                Thread::new);
        assertThat(afterFailover.count(13)).isZero();

        eventually().until(() -> afterFailover.count(3) == 3);

        sockets.release(13);
    }

    @Test
    void aPoolWithTooFewGetsThemBackWithoutAStatement() {
        pool.release(3);

        eventually().until(() -> meter.count(4) == 3);

        assertThat(used).hasValue(0);
    }

    @Test
    void behindAPoolerOnlyServerConnectionsCount() {
        pool.release(2);
        PoolMeter pooled = new PoolMeter(
                (stillWanted, action) -> {
                    if (stillWanted.getAsBoolean()) {
                        pool.acquireUninterruptibly();
                        action.run();
                        pool.release();
                    }
                },
                Thread::new);

        eventually().until(() -> pooled.count(5) == 2);
    }

    @Test
    void aPoolThatFailsInsteadOfBlockingIsCountedToo() {
        pool.release(2);
        PoolMeter failing = new PoolMeter(
                (stillWanted, action) -> {
                    if (!pool.tryAcquire()) {
                        throw new OutboxStoreException("The pool is empty.", null);
                    }
                    if (stillWanted.getAsBoolean()) {
                        action.run();
                    }
                    pool.release();
                },
                Thread::new);

        eventually().until(() -> failing.count(5) == 2);
    }

    @Test
    void withoutADatabaseOrWithoutThreadsNothingIsFree() {
        PoolMeter down = new PoolMeter(
                (stillWanted, action) -> {
                    throw new OutboxStoreException("Connection refused", null);
                },
                Thread::new);
        PoolMeter stopping = new PoolMeter((stillWanted, action) -> action.run(), task -> {
            throw new RejectedExecutionException();
        });

        assertThat(down.count(3)).isZero();
        assertThat(stopping.count(3)).isZero();
    }
}
