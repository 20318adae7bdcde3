package org.eeoutbox.tests.connection;

import java.sql.SQLException;
import org.eeoutbox.tests.Server;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;

/** With XA, where the pool and the database refuse most of the actions. */
@ArquillianTest
@Tag("smoke-wildfly")
@Tag("guard")
class XaConnectionIT extends ConnectionContract {

    @Deployment
    static WebArchive war() throws SQLException {
        return StepsWar.on(Server.current().xa());
    }
}
