package org.eeoutbox.cli;

import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Properties;
import javax.sql.DataSource;
import org.eeoutbox.jpa.jdbc.ForwardingSource;

/** New connections from a driver, without a pool. */
final class DriverDataSource implements ForwardingSource {

    private static final int LOGIN_SECONDS = 15;

    private final Driver driver;
    private final String url;
    private final Properties login;

    private DriverDataSource(Driver driver, String url, Properties login) {
        this.driver = driver;
        this.url = url;
        this.login = login;
    }

    static DriverDataSource of(Driver driver, String url, Properties login) {
        DriverManager.setLoginTimeout(LOGIN_SECONDS);
        return new DriverDataSource(driver, url, login);
    }

    /** A driver's message may repeat the URL, and the URL may hold a password. */
    @Override
    public Connection getConnection() throws SQLException {
        try {
            Connection connection = driver.connect(url, login);
            if (connection == null) {
                throw new SQLException("invalid database URL", "08001");
            }
            return connection;
        } catch (SQLException e) {
            String message = Secrets.hideUrl(String.valueOf(e.getMessage()), url);
            throw new SQLException(message, e.getSQLState(), e.getErrorCode());
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw DatabaseUrl.invalid();
        }
    }

    @Override
    public Connection getConnection(String user, String password) throws SQLException {
        throw new SQLFeatureNotSupportedException("The user cannot be changed.");
    }

    @Override
    public DataSource target() throws SQLException {
        throw new SQLFeatureNotSupportedException("This data source has no settings, and is not a wrapper.");
    }

    @Override
    public boolean isWrapperFor(Class<?> type) {
        return false;
    }
}
