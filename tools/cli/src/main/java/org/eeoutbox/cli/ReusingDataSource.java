package org.eeoutbox.cli;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import javax.sql.DataSource;
import org.eeoutbox.internal.reflect.Reflection;
import org.eeoutbox.jpa.jdbc.ForwardingSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one connection between a command's transactions, since a login costs far more than most of them. Used by one thread.
 */
@NullMarked
final class ReusingDataSource implements ForwardingSource, AutoCloseable {

    /** The server may end a connection while the command waits for the operator. */
    static final Duration CHECKED_AFTER = Duration.ofSeconds(1);

    private static final int CHECK_SECONDS = 5;

    private final DataSource target;
    private final LongSupplier nanoClock;
    private @Nullable Connection idle;
    private long idleSince;

    ReusingDataSource(DataSource target, LongSupplier nanoClock) {
        this.target = target;
        this.nanoClock = nanoClock;
    }

    @Override
    public Connection getConnection() throws SQLException {
        if (idle != null
                && nanoClock.getAsLong() - idleSince >= CHECKED_AFTER.toNanos()
                && !idle.isValid(CHECK_SECONDS)) {
            close();
        }
        Connection connection = idle == null ? target.getConnection() : idle;
        idle = null;
        AtomicBoolean returned = new AtomicBoolean();
        return (Connection) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Connection.class}, (proxy, method, arguments) -> {
                    if (!method.getName().equals("close")) {
                        return Reflection.forward(method, connection, arguments);
                    }
                    if (!returned.getAndSet(true)) {
                        takeBack(connection);
                    }
                    return null;
                });
    }

    /** A driver closes a connection that it has lost. */
    private void takeBack(Connection connection) throws SQLException {
        if (idle == null && !connection.isClosed() && connection.getAutoCommit()) {
            idle = connection;
            idleSince = nanoClock.getAsLong();
        } else {
            connection.close();
        }
    }

    @Override
    public Connection getConnection(String user, String password) throws SQLException {
        return target.getConnection(user, password);
    }

    @Override
    public DataSource target() {
        return target;
    }

    /** Closes the idle connection. */
    @Override
    public void close() {
        Connection connection = idle;
        idle = null;
        if (connection != null) {
            try {
                connection.close();
            } catch (SQLException e) {
                // It has no transaction, so the command's result stands.
            }
        }
    }
}
