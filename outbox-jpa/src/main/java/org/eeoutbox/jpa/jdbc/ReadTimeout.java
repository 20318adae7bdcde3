package org.eeoutbox.jpa.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.time.Duration;

/**
 * A connection's read timeout ({@code socketTimeout}). When it expires, the driver closes the socket, but the server goes on
 * with the statement and keeps its locks. So {@link Sql} has a statement cancelled shortly before, and work that is known to
 * be slow extends the timeout. Drivers know the value without asking the server.
 *
 * <p>For the cancellation, MySQL's driver keeps a timer thread per connection if the URL has {@code socketTimeout} or several hosts.
 */
public final class ReadTimeout {

    private ReadTimeout() {}

    static <T> T extended(Sql sql, Duration timeout, Sql.Work<T> work) throws SQLException {
        Connection connection = sql.connection();
        int previous = millis(connection);
        if (previous == 0 || previous >= timeout.toMillis()) {
            return work.in(sql);
        }
        Connection driver = DriverConnection.of(connection).orElse(connection);
        driver.setNetworkTimeout(Runnable::run, Math.toIntExact(timeout.toMillis()));
        return sql.andFinally(work, last -> driver.setNetworkTimeout(Runnable::run, previous));
    }

    /** The query timeout that expires first: nine tenths, in the whole seconds that JDBC takes. 0 if there is no timeout. */
    public static int querySeconds(Connection connection) throws SQLException {
        long millis = millis(connection);
        return millis == 0 ? 0 : (int) Math.max(1, millis * 9 / 10_000);
    }

    private static int millis(Connection connection) throws SQLException {
        try {
            return connection.getNetworkTimeout();
        } catch (SQLFeatureNotSupportedException e) {
            return 0;
        }
    }
}
