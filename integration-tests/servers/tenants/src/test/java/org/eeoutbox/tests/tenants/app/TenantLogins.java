package org.eeoutbox.tests.tenants.app;

import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.hibernate.engine.jdbc.connections.spi.AbstractDataSourceBasedMultiTenantConnectionProviderImpl;

/** A database user for each tenant, whose default schema has the user's name. */
public class TenantLogins extends AbstractDataSourceBasedMultiTenantConnectionProviderImpl<String> {
    private static final long serialVersionUID = 1;

    @Override
    protected DataSource selectDataSource(String tenant) {
        return tenant.equals("fallback") ? selectAnyDataSource() : lookUp("java:/jdbc/" + tenant);
    }

    @Override
    protected DataSource selectAnyDataSource() {
        return lookUp("java:/jdbc/shop");
    }

    private static DataSource lookUp(String name) {
        try {
            return InitialContext.doLookup(name);
        } catch (NamingException e) {
            throw new IllegalStateException(e);
        }
    }
}
