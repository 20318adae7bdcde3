package org.eeoutbox.tests.payara;

import org.eeoutbox.tests.inbox.HeldKeyContract;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;

@ArquillianTest
class PayaraHeldKeyIT extends HeldKeyContract {

    @Deployment
    static WebArchive war() {
        return deployment();
    }
}
