package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;

import io.agroal.api.AgroalPoolInterceptor;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** A pool that refuses a request after 10 ms. This measures real time, so it is not in the smoke tier. */
@NullMarked
class ImpatientPoolIT extends LockedTableCase {

    /** A busy machine can stretch any one count, so this waits for one that it has left alone. */
    @Test
    void aCountEndsBeforeThePoolRefusesARequest() throws SQLException {
        Duration timeout = Duration.ofMillis(10);
        connect(postgres.port(), 20);
        hang(2, "retry");
        assertLeavesFree(5);
        CountTimer timer = new CountTimer();
        pool.setPoolInterceptors(List.of(timer));
        pool.getConfiguration().connectionPoolConfiguration().setAcquisitionTimeout(timeout);

        passTimeUntil(() -> timer.shortestNanos.get() < timeout.toNanos());

        assertThat(hangingCalls()).isLessThanOrEqualTo(15);
        pool.getConfiguration().connectionPoolConfiguration().setAcquisitionTimeout(Duration.ofMinutes(1));
        unlockAndAssertEachEffectOnce();
    }

    /** Measures from a count's first connection until it gives one back, if it has taken at least three. */
    private static final class CountTimer implements AgroalPoolInterceptor {
        final AtomicLong shortestNanos = new AtomicLong(Long.MAX_VALUE);
        private int taken;
        private long since;

        @Override
        public synchronized void onConnectionAcquire(Connection connection) {
            long now = System.nanoTime();
            if (isCounting() && taken++ == 0) {
                since = now;
            }
        }

        @Override
        public synchronized void onConnectionReturn(Connection connection) {
            long held = System.nanoTime() - since;
            if (isCounting()) {
                if (taken >= 3) {
                    shortestNanos.accumulateAndGet(held, Math::min);
                }
                taken = 0;
            }
        }

        private static boolean isCounting() {
            return StackWalker.getInstance()
                    .walk(frames ->
                            frames.anyMatch(frame -> frame.getMethodName().equals("holdConnection")));
        }
    }
}
