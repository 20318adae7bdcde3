package org.eeoutbox.tests.consumer;

import org.eeoutbox.tests.Server;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;

/** Local delivery without Kafka's jars, where the relay and the consumer share a pool of one connection. */
@NullMarked
@ArquillianTest
class MinimalConsumerIT extends ParcelContract {

    @Deployment
    static WebArchive war() {
        return Wars.parcels(Server.current().singleConnection())
                .libraries("(?!.*kafka).*")
                .build();
    }
}
