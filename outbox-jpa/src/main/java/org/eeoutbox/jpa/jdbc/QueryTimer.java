package org.eeoutbox.jpa.jdbc;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eeoutbox.internal.log.Log;
import org.jspecify.annotations.NullMarked;

/**
 * The query timeout of one statement, on a thread that all connections share. For {@code setQueryTimeout}, MySQL's driver starts
 * a thread per connection, which lives as long as the pool keeps that connection.
 */
@NullMarked
final class QueryTimer {

    private static final System.Logger LOG = Log.named("org.eeoutbox.store");

    /** The thread ends by itself, so an undeployed application leaves none behind. */
    private static final int IDLE_SECONDS = 3;

    private static final int CANCEL_WAIT_SECONDS = 5;
    private static final ScheduledThreadPoolExecutor TIMER = newTimer();

    /** Executes a statement. */
    interface Execution<T> {
        T run() throws SQLException;
    }

    private final Connection driver;
    private final Statement statement;

    /** Set by the statement's end or by its timeout, whichever comes first. */
    private final AtomicBoolean decided = new AtomicBoolean();

    private final CountDownLatch cancelEnded = new CountDownLatch(1);

    QueryTimer(Connection driver, Statement statement) {
        this.driver = driver;
        this.statement = statement;
    }

    /** Whether to use this class. With several hosts in the URL, the driver makes {@code cancel} wait for the statement's end. */
    static boolean suits(Connection driver) throws SQLException {
        DatabaseMetaData data = driver.getMetaData();
        if (!"MySQL Connector/J".equals(data.getDriverName())) {
            return false;
        }
        String address = String.valueOf(data.getURL()).split("\\?", 2)[0];
        return address.startsWith("jdbc:mysql://") && !address.contains(",");
    }

    /** A cancelled statement fails even if it returns normally, since its result may be incomplete. Call it once. */
    <T> T limit(int seconds, Execution<T> execution) throws SQLException {
        Future<?> timeout = TIMER.schedule(this::expire, seconds, TimeUnit.SECONDS);
        SQLException failure = null;
        try {
            T result = execution.run();
            if (decided.compareAndSet(false, true)) {
                return result;
            }
        } catch (SQLException e) {
            if (decided.compareAndSet(false, true) || driver.isClosed()) {
                throw e;
            }
            failure = e;
        } finally {
            timeout.cancel(false);
        }
        if (!awaitCancel()) {
            // A late cancellation would hit the connection's next statement, which may be the application's.
            driver.abort(Runnable::run);
        }
        throw new SQLTimeoutException("The statement was cancelled after " + seconds + " s", "70100", failure);
    }

    /** Cancelling opens a connection, and one database that hangs must not delay the timeouts of others. */
    private void expire() {
        if (decided.compareAndSet(false, true)) {
            newThread(this::cancel, "outbox-query-cancel").start();
        }
    }

    private void cancel() {
        try {
            statement.cancel();
        } catch (SQLException | RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "Could not cancel a statement.", e);
        } finally {
            cancelEnded.countDown();
        }
    }

    private boolean awaitCancel() {
        try {
            return cancelEnded.await(CANCEL_WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static ScheduledThreadPoolExecutor newTimer() {
        var timer = new ScheduledThreadPoolExecutor(1, task -> newThread(task, "outbox-query-timer"));
        timer.setRemoveOnCancelPolicy(true);
        timer.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
        return timer;
    }

    /** Inherits no thread-local values, in which a server may keep the caller's context. */
    private static Thread newThread(Runnable task, String name) {
        Thread thread = new Thread(null, task, name, 0, /* inheritThreadLocals= */ false);
        thread.setDaemon(true);
        return thread;
    }
}
