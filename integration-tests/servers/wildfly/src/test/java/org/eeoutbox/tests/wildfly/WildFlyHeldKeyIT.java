package org.eeoutbox.tests.wildfly;

import org.eeoutbox.tests.inbox.HeldKeyContract;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;

@ArquillianTest
class WildFlyHeldKeyIT extends HeldKeyContract {

    @Deployment
    static WebArchive war() {
        return deployment();
    }
}
