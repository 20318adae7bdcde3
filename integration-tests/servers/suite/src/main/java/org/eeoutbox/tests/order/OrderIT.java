package org.eeoutbox.tests.order;

import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** With the default, which persists entities. */
@ArquillianTest
class OrderIT extends OrderContract {

    @Deployment
    static WebArchive war() {
        return application().build();
    }
}
