package org.eeoutbox.jpa.wiring.stores;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.eeoutbox.jpa.jdbc.ForwardingSource;
import org.jspecify.annotations.Nullable;

/**
 * The data source that the application has last listed under a name. Each JNDI look-up may return a new wrapper of one
 * pool, so only a connection's URL shows whether a replacement leads somewhere else. Thread-safe.
 */
final class ListedSource implements ForwardingSource {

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

    @Override
    public DataSource target() throws SQLException {
        return current()
                .orElseThrow(() -> new SQLException("Tenants.stores() has no data source for this store.", "08001"));
    }

    @Override
    public Connection getConnection() throws SQLException {
        DataSource source = target();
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
        return target().getConnection(user, password);
    }
}
