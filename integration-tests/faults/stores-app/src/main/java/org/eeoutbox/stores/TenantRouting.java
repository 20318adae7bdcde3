package org.eeoutbox.stores;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Properties;
import javax.sql.DataSource;
import org.eclipse.persistence.exceptions.DatabaseException;
import org.eclipse.persistence.sessions.JNDIConnector;
import org.eclipse.persistence.sessions.Session;
import org.eclipse.persistence.sessions.SessionCustomizer;

/**
 * Makes EclipseLink take its connections from the current tenant's pool. A thread without a tenant gets the persistence
 * unit's database, so work that has lost its tenant leaves its rows there.
 */
public class TenantRouting implements SessionCustomizer {

    @Override
    public void customize(Session session) {
        JNDIConnector unit = (JNDIConnector) session.getLogin().getConnector();
        session.getLogin().setConnector(new Router(unit.getDataSource()));
    }

    private static final class Router extends JNDIConnector {

        private static final long serialVersionUID = 1L;

        Router(DataSource withoutTenant) {
            super(withoutTenant);
        }

        @Override
        public Connection connect(Properties properties, Session session) {
            Optional<String> tenant = TenantContext.current();
            try {
                return tenant.isPresent() ? Pools.of(tenant.get()).getConnection() : super.connect(properties, session);
            } catch (SQLException e) {
                throw DatabaseException.sqlException(e, true);
            }
        }
    }
}
