package org.eeoutbox.tests.callback;

import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** With the default, which persists entities. */
@ArquillianTest
class CallbackIT extends CallbackContract {

    @Deployment
    static WebArchive war() {
        return application().build();
    }
}
