package org.eeoutbox.examples.tenants;

import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.hibernate.engine.jdbc.connections.spi.AbstractDataSourceBasedMultiTenantConnectionProviderImpl;

public class TenantDatabases extends AbstractDataSourceBasedMultiTenantConnectionProviderImpl<String> {
    private static final long serialVersionUID = 1;

    static DataSource of(String tenant) {
        return lookUp("java:/jdbc/tenants/" + tenant);
    }

    @Override
    protected DataSource selectDataSource(String tenant) {
        return of(tenant);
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
