package org.eeoutbox.tests.consumer;

import org.eeoutbox.tests.Server;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Local delivery without Kafka's jars, where the relay and the consumer share a pool of one connection. */
@NullMarked
@ArquillianTest
@Tag("smoke-liberty")
class MinimalConsumerIT extends ParcelContract {

    @Deployment
    static WebArchive war() {
        return Wars.parcels(Server.current().singleConnection())
                .classes(Freight.class)
                .libraries("(?!.*kafka).*")
                .build();
    }

    @Test
    void aFailedEventIsParkedAndRetriedBesideASecondConsumer() {
        publish(new Freight.Loaded(id, 1), new Freight.Loaded(id, 2));

        calls.expect(id, "customs 1", "customs 1", "customs 2");
        calls.expect("scales " + id, "weighed 1", "weighed 2");
    }
}
