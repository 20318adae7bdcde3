package org.eeoutbox.tests.shop;

import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** With the default, which persists entities. */
@ArquillianTest
class CaptureIT extends CaptureContract {

    @Deployment
    static WebArchive war() {
        return application().build();
    }

    @Override
    String expectedInsert() {
        // The one that either provider is given for the entity.
        return "(?s)WITH .* AS drawn FROM counter.*";
    }
}
