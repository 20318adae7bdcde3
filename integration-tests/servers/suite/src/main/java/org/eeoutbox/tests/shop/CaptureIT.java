package org.eeoutbox.tests.shop;

import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;

/** With the default, which persists entities. */
@ArquillianTest
@Tag("smoke-payara")
@Tag("smoke-wildfly")
@Tag("guard")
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
