package org.eeoutbox.jpa.jdbc;

import java.io.PrintWriter;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;

/** A data source that leaves everything but its connections to another. */
@NullMarked
public interface ForwardingSource extends DataSource {

    DataSource target() throws SQLException;

    @Override
    default PrintWriter getLogWriter() throws SQLException {
        return target().getLogWriter();
    }

    @Override
    default void setLogWriter(PrintWriter writer) throws SQLException {
        target().setLogWriter(writer);
    }

    @Override
    default int getLoginTimeout() throws SQLException {
        return target().getLoginTimeout();
    }

    @Override
    default void setLoginTimeout(int seconds) throws SQLException {
        target().setLoginTimeout(seconds);
    }

    @Override
    default Logger getParentLogger() throws SQLFeatureNotSupportedException {
        throw new SQLFeatureNotSupportedException();
    }

    @Override
    default <T> T unwrap(Class<T> type) throws SQLException {
        return target().unwrap(type);
    }

    @Override
    default boolean isWrapperFor(Class<?> type) throws SQLException {
        return target().isWrapperFor(type);
    }
}
