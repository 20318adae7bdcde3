package org.eeoutbox.examples.tenants;

import java.sql.Connection;
import java.sql.SQLException;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.hibernate.engine.jdbc.connections.spi.AbstractDataSourceBasedMultiTenantConnectionProviderImpl;

public class TenantSchemas extends AbstractDataSourceBasedMultiTenantConnectionProviderImpl<String> {
    private static final long serialVersionUID = 1;

    @Override
    public Connection getConnection(String tenant) throws SQLException {
        Connection connection = getAnyConnection();
        try {
            connection.setSchema(tenant);
            return connection;
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    /** Keeps the connection for the whole transaction, so that the schema is set once. */
    @Override
    public boolean supportsAggressiveRelease() {
        return false;
    }

    @Override
    protected DataSource selectDataSource(String tenant) {
        return selectAnyDataSource();
    }

    @Override
    protected DataSource selectAnyDataSource() {
        try {
            return InitialContext.doLookup("java:/jdbc/shop");
        } catch (NamingException e) {
            throw new IllegalStateException(e);
        }
    }
}
