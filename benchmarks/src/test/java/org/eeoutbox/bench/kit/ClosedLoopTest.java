package org.eeoutbox.bench.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@NullMarked
@Timeout(10)
class ClosedLoopTest {

    private final AtomicLong clock = new AtomicLong();
    private final AtomicLong millisPerTransaction = new AtomicLong();
    private final Semaphore started = new Semaphore(0);
    private final Semaphore commits = new Semaphore(0);

    @Test
    void aWindowCountsOnlyItsOwnTransactions() throws Exception {
        ClosedLoop load = ClosedLoop.start(Thread::new, 1, clock::get, () -> {
            started.release();
            commits.acquireUninterruptibly();
            clock.addAndGet(millisPerTransaction.get() * 1_000_000);
        });
        started.acquire();
        commit(5, 500);
        assertThat(load.nextWindow()).isEqualTo(new ClosedLoop.Result(2, 500));

        commit(199, 4);
        commit(1, 204);
        assertThat(load.nextWindow()).isEqualTo(new ClosedLoop.Result(200, 4));

        clock.addAndGet(1_000);
        assertThat(load.nextWindow()).isEqualTo(new ClosedLoop.Result(0, Double.NaN));
        commits.release(Integer.MAX_VALUE);
        load.stop();
    }

    @Test
    void stopReportsAFailedTransaction() throws Exception {
        ClosedLoop load = ClosedLoop.start(Thread::new, 1, clock::get, () -> {
            started.release();
            throw new IllegalStateException("no database");
        });
        started.acquire();

        assertThatThrownBy(load::stop).hasRootCauseMessage("no database");
    }

    /** Returns when they are counted, that is, when the next transaction has started. */
    private void commit(int transactions, int millis) throws InterruptedException {
        millisPerTransaction.set(millis);
        commits.release(transactions);
        started.acquire(transactions);
    }
}
