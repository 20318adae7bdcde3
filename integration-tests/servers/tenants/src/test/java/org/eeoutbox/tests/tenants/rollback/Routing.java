package org.eeoutbox.tests.tenants.rollback;

import java.sql.Connection;
import java.util.Properties;
import java.util.Set;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.eclipse.persistence.sessions.JNDIConnector;
import org.eclipse.persistence.sessions.Session;
import org.eclipse.persistence.sessions.SessionCustomizer;
import org.eeoutbox.examples.tenants.TenantContext;

/** Makes EclipseLink use the current tenant's database. Other tenants, and a thread without one, use the unit's. */
public class Routing implements SessionCustomizer {

    static final Set<String> OWN_DATABASE = Set.of("globex", "sandbox");

    static DataSource databaseOf(String tenant) {
        try {
            return InitialContext.doLookup("jdbc/" + tenant);
        } catch (NamingException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void customize(Session session) {
        JNDIConnector unit = (JNDIConnector) session.getLogin().getConnector();
        session.getLogin().setConnector(new Router(unit.getDataSource()));
    }

    private static final class Router extends JNDIConnector {
        private static final long serialVersionUID = 1;

        Router(DataSource shared) {
            super(shared);
        }

        @Override
        public Connection connect(Properties properties, Session session) {
            return TenantContext.get()
                    .filter(OWN_DATABASE::contains)
                    .map(tenant -> new JNDIConnector(databaseOf(tenant)).connect(properties, session))
                    .orElseGet(() -> super.connect(properties, session));
        }
    }
}
