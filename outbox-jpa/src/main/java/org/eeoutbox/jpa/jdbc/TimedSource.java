package org.eeoutbox.jpa.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;

/**
 * Gives a pool's connections a {@link ReadTimeout} while the outbox has borrowed them, unless they have one. A connection that
 * is silently lost then blocks no thread forever, and the application's own statements stay unlimited. Thread-safe.
 */
@NullMarked
public final class TimedSource implements ForwardingSource {

    private static final Duration RELAY = Duration.ofSeconds(30);

    /** Retention builds indexes and sorts partitions, and no event waits for it. */
    private static final Duration RETENTION = Duration.ofHours(12);

    private final DataSource pool;
    private final AdaptiveTimeout timeout;

    /** The timeout grows beyond the minimum while statements are slow, so give each kind of work its own instance. */
    public TimedSource(DataSource pool, Duration minimum) {
        this.pool = pool;
        this.timeout = new AdaptiveTimeout(minimum, System::nanoTime);
    }

    /** For short statements that are retried after a failure. */
    public static DataSource forRelay(DataSource pool) {
        return new TimedSource(pool, RELAY);
    }

    /** For statements that may take hours. */
    public static DataSource forRetention(DataSource pool) {
        return new TimedSource(pool, RETENTION);
    }

    /** The pool behind a data source of this class, or else the data source itself. */
    public static DataSource poolOf(DataSource source) {
        return source instanceof TimedSource timed ? timed.pool : source;
    }

    @Override
    public Connection getConnection() throws SQLException {
        return TimedConnection.of(pool.getConnection(), timeout);
    }

    @Override
    public Connection getConnection(String user, String password) throws SQLException {
        return TimedConnection.of(pool.getConnection(user, password), timeout);
    }

    @Override
    public DataSource target() {
        return pool;
    }
}
