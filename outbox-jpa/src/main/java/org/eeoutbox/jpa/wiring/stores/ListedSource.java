package org.eeoutbox.jpa.wiring.stores;

import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The data source that the application has last listed under a name. Each JNDI look-up may return a new wrapper of one
 * pool, so only a connection's URL shows whether a replacement leads somewhere else. Thread-safe.
 */
final class ListedSource implements DataSource {

    private final AtomicReference<@Nullable String> firstUrl = new AtomicReference<>();

    /** The most recently listed data source; null while the application lists the name without one. */
    private volatile @Nullable DataSource current;

    private volatile @Nullable DataSource compared;
    private volatile @Nullable DataSource lastAtFirstUrl;
    private volatile boolean moved;
    private volatile boolean staying;

    ListedSource(@Nullable DataSource first) {
        this.current = first;
    }

    Optional<DataSource> current() {
        return Optional.ofNullable(current);
    }

    void replace(@Nullable DataSource newest) {
        current = newest;
    }

    /** Pins the data source to its first URL once its store is no longer listed, because the remaining events are in that database. */
    void stayAtFirstUrl() {
        staying = true;
        if (moved) {
            current = lastAtFirstUrl;
        }
    }

    /** Whether a replacement has had another URL, so that what is known of the tables may be wrong. */
    boolean hasMoved() {
        return moved;
    }

    /** Whether the newest data source is known to lead where the first did. */
    boolean isAtFirstUrl() {
        return !moved && current().filter(source -> source.equals(compared)).isPresent();
    }

    private DataSource source() throws SQLException {
        return current()
                .orElseThrow(() -> new SQLException("Tenants.stores() has no data source for this store.", "08001"));
    }

    @Override
    public Connection getConnection() throws SQLException {
        DataSource source = source();
        Connection connection = source.getConnection();
        try {
            if (staying || !source.equals(compared)) {
                compare(source, String.valueOf(connection.getMetaData().getURL()));
            }
            return connection;
        } catch (SQLException | RuntimeException e) {
            try (connection) {
                throw e;
            }
        }
    }

    private void compare(DataSource source, String url) throws SQLException {
        if (firstUrl.compareAndSet(null, url) || url.equals(firstUrl.get())) {
            lastAtFirstUrl = source;
        } else if (staying) {
            throw new SQLException("The store's data source now leads to another database.", "08001");
        } else {
            moved = true;
        }
        compared = source;
    }

    @Override
    public Connection getConnection(String user, String password) throws SQLException {
        return source().getConnection(user, password);
    }

    @Override
    public PrintWriter getLogWriter() throws SQLException {
        return source().getLogWriter();
    }

    @Override
    public void setLogWriter(PrintWriter writer) throws SQLException {
        source().setLogWriter(writer);
    }

    @Override
    public int getLoginTimeout() throws SQLException {
        return source().getLoginTimeout();
    }

    @Override
    public void setLoginTimeout(int seconds) throws SQLException {
        source().setLoginTimeout(seconds);
    }

    @Override
    public Logger getParentLogger() throws SQLFeatureNotSupportedException {
        return current().orElseThrow(SQLFeatureNotSupportedException::new).getParentLogger();
    }

    @Override
    public <T> T unwrap(Class<T> type) throws SQLException {
        return source().unwrap(type);
    }

    @Override
    public boolean isWrapperFor(Class<?> type) throws SQLException {
        return source().isWrapperFor(type);
    }
}
