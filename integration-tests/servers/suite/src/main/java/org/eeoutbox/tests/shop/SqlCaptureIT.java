package org.eeoutbox.tests.shop;

import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** With {@code outbox.capture=sql}. */
@ArquillianTest
class SqlCaptureIT extends CaptureContract {

    @Deployment
    static WebArchive war() {
        return application().config("outbox.capture", "sql").build();
    }

    @Override
    String expectedInsert() {
        return "(?s)WITH counter .*counter.last_sequence FROM counter";
    }
}
