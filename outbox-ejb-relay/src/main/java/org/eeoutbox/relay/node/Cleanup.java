package org.eeoutbox.relay.node;

import java.lang.System.Logger.Level;
import java.util.concurrent.locks.ReentrantLock;
import org.eeoutbox.OutboxException;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.internal.log.LogMessage;
import org.eeoutbox.relay.RelayLog;

/** Runs one kind of recurring removal of rows, and logs its failure and the end of that. Thread-safe. */
final class Cleanup {

    private static final LogMessage RECOVERED = () ->
            new LogMessage.Definition("org.eeoutbox.relay", 365, Level.INFO, "The outbox can remove old rows again.");

    private final ReentrantLock lock = new ReentrantLock();
    private final LogLimiter limiter = new LogLimiter(System::nanoTime);
    private boolean failureLogged;

    void unlessRunning(Runnable work) {
        if (!lock.tryLock()) {
            return;
        }
        try {
            work.run();
            if (failureLogged) {
                failureLogged = false;
                RECOVERED.log();
            }
        } catch (OutboxException e) {
            failureLogged |=
                    RelayLog.RETENTION_FAILED.limited(limiter, e.getClass().getName(), e, e.getMessage());
        } finally {
            lock.unlock();
        }
    }
}
