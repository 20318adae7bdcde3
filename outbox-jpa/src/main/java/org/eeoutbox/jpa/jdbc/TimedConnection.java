package org.eeoutbox.jpa.jdbc;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.internal.reflect.Reflection;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A borrowed connection whose read timeout is removed when it is closed, since not every pool does that. The timeout is an
 * option of the socket, so neither step needs a round trip. Used by one thread at a time.
 */
@NullMarked
final class TimedConnection implements InvocationHandler {

    private static final System.Logger LOG = Log.named("org.eeoutbox.store");

    /** MySQL's driver changes the timeout in the executor, and that must happen before the pool has the connection back. */
    private static final Executor SAME_THREAD = Runnable::run;

    private final Connection connection;
    private final Connection driver;
    private final AdaptiveTimeout timeout;
    private final boolean sharesTimer;
    private final boolean setsTimeout;
    private long lastCallAt;

    /** Each statement runs between two calls of its connection, so none has taken longer than this. */
    private long longestGapNanos;

    private boolean closed;

    private TimedConnection(
            Connection connection,
            Connection driver,
            AdaptiveTimeout timeout,
            boolean sharesTimer,
            boolean setsTimeout) {
        this.connection = connection;
        this.driver = driver;
        this.timeout = timeout;
        this.sharesTimer = sharesTimer;
        this.setsTimeout = setsTimeout;
        this.lastCallAt = timeout.nanoTime();
    }

    /**
     * Leaves a connection alone that refuses a timeout, or may belong to the application's transaction. One that has a timeout keeps
     * it, and only gets the shared {@link QueryTimer}.
     */
    static Connection of(Connection connection, AdaptiveTimeout timeout) {
        Connection driver;
        boolean sharesTimer;
        boolean setsTimeout;
        try {
            driver = DriverConnection.of(connection).orElse(null);
            if (driver == null || !connection.getAutoCommit()) {
                return connection;
            }
            sharesTimer = QueryTimer.suits(driver);
            setsTimeout = driver.getNetworkTimeout() == 0;
            if (setsTimeout) {
                driver.setNetworkTimeout(SAME_THREAD, timeout.millis());
            } else if (!sharesTimer) {
                return connection;
            }
        } catch (SQLException | RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "Could not set a read timeout on a connection.", e);
            return connection;
        }
        return (Connection) Proxy.newProxyInstance(
                TimedConnection.class.getClassLoader(),
                new Class<?>[] {Connection.class},
                new TimedConnection(connection, driver, timeout, sharesTimer, setsTimeout));
    }

    /** The timer for a statement of any connection. Empty if the driver is to enforce the query timeout. */
    static Optional<QueryTimer> timerFor(Connection connection, Statement statement) {
        if (connection instanceof Proxy
                && Proxy.getInvocationHandler(connection) instanceof TimedConnection timed
                && timed.sharesTimer) {
            return Optional.of(new QueryTimer(timed.driver, statement));
        }
        return Optional.empty();
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, @Nullable Object @Nullable [] arguments)
            throws Throwable {
        long now = timeout.nanoTime();
        longestGapNanos = Math.max(longestGapNanos, now - lastCallAt);
        lastCallAt = now;
        if (setsTimeout && !closed && method.getName().equals("close")) {
            closed = true;
            restore();
        }
        return Reflection.forward(method, connection, arguments);
    }

    /** A lost connection does not raise the timeout, or each one would block the relay longer than the last. */
    private void restore() {
        try {
            if (!driver.isClosed()) {
                driver.setNetworkTimeout(SAME_THREAD, 0);
                timeout.record(Duration.ofNanos(longestGapNanos));
            }
        } catch (SQLException | RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "Could not remove the read timeout of a broken connection.", e);
        }
    }
}
