package org.eeoutbox.tests.callback;

import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** With {@code outbox.capture=sql}. */
@ArquillianTest
class SqlCallbackIT extends CallbackContract {

    @Deployment
    static WebArchive war() {
        return application().config("outbox.capture", "sql").build();
    }
}
