package org.eeoutbox.tests.multinode;

import static org.awaitility.Awaitility.await;
import static org.eeoutbox.tests.multinode.Deployed.eventually;

import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Postgres;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@NullMarked
@Tag("smoke")
@Tag("guard")
class PostgreSqlBatchEndingsIT extends BatchEndingsContract {

    /** A call that ignores interrupts until it is released. */
    private static final class Hang {
        final CountDownLatch release = new CountDownLatch(1);
        final AtomicBoolean interrupted = new AtomicBoolean();

        void run() {
            while (isInterruptedBefore(release)) {
                interrupted.set(true);
            }
        }
    }

    @Override
    DatabaseServer startServer() {
        return Postgres.builder().fsync(false).start();
    }

    @Test
    void aHangingCallCanCommitNothingOnceItsBatchWasRolledBackForAWaitingSession() throws SQLException {
        Hang hang = new Hang();
        try {
            runInABatch(SOON_SLOW, () -> {
                hang.run();
                write("3 late");
                execute("COMMIT");
            });
            database.execute("DO 'BEGIN SET LOCAL lock_timeout = 60000; LOCK TABLE effect IN SHARE MODE; END'");
            eventually(() -> effects().contains("2 after"));
        } finally {
            hang.release.countDown();
        }

        assertEveryEffectOnce();
    }

    /** The rollback would come a second after the interrupt. */
    @Test
    void aBatchThatNobodyWaitsForIsLeftToItsHangingCall() throws SQLException {
        Hang hang = new Hang();
        try {
            runInABatch(SOON_SLOW, () -> {
                hang.run();
                execute("COMMIT");
            });
            eventually(hang.interrupted::get);
            await().during(Duration.ofSeconds(2))
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> effects().isEmpty());
        } finally {
            hang.release.countDown();
        }

        assertEveryEffectOnce();
    }
}
