package org.eeoutbox.jpa.wiring;

import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The data source that the application has last listed under a name. Each JNDI look-up may return a new wrapper of one
 * pool, so only a connection's URL shows whether a replacement leads somewhere else. Thread-safe.
 */
@NullMarked
final class ListedSource implements DataSource {

    private final AtomicReference<@Nullable String> firstUrl = new AtomicReference<>();
    private volatile DataSource current;
    private volatile @Nullable DataSource compared;
    private volatile boolean moved;

    ListedSource(DataSource first) {
        this.current = first;
    }

    DataSource current() {
        return current;
    }

    void replace(DataSource newest) {
        current = newest;
    }

    /** Whether a replacement has had another URL, so that what is known of the tables may be wrong. */
    boolean hasMoved() {
        return moved;
    }

    /** Whether the newest data source is known to lead where the first did. */
    boolean isAtFirstUrl() {
        return !moved && current.equals(compared);
    }

    @Override
    public Connection getConnection() throws SQLException {
        DataSource source = current;
        Connection connection = source.getConnection();
        if (!source.equals(compared)) {
            try {
                String url = String.valueOf(connection.getMetaData().getURL());
                if (!firstUrl.compareAndSet(null, url) && !url.equals(firstUrl.get())) {
                    moved = true;
                }
                compared = source;
            } catch (SQLException | RuntimeException e) {
                try (connection) {
                    throw e;
                }
            }
        }
        return connection;
    }

    @Override
    public Connection getConnection(String user, String password) throws SQLException {
        return current.getConnection(user, password);
    }

    @Override
    public PrintWriter getLogWriter() throws SQLException {
        return current.getLogWriter();
    }

    @Override
    public void setLogWriter(PrintWriter writer) throws SQLException {
        current.setLogWriter(writer);
    }

    @Override
    public int getLoginTimeout() throws SQLException {
        return current.getLoginTimeout();
    }

    @Override
    public void setLoginTimeout(int seconds) throws SQLException {
        current.setLoginTimeout(seconds);
    }

    @Override
    public Logger getParentLogger() throws SQLFeatureNotSupportedException {
        return current.getParentLogger();
    }

    @Override
    public <T> T unwrap(Class<T> type) throws SQLException {
        return current.unwrap(type);
    }

    @Override
    public boolean isWrapperFor(Class<?> type) throws SQLException {
        return current.isWrapperFor(type);
    }
}
