package org.eeoutbox.tests.wildfly;

import org.eeoutbox.tests.shop.LogContract;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.shrinkwrap.api.spec.WebArchive;

class WildFlyLogIT extends LogContract {

    @Deployment(testable = false)
    static WebArchive deployment() {
        return war();
    }
}
