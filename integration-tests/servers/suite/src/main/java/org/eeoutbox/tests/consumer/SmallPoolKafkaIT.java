package org.eeoutbox.tests.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.eeoutbox.tests.Server;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Delivery through Kafka, where the relay and the consumers share a pool of one connection. */
@NullMarked
@ArquillianTest
class SmallPoolKafkaIT extends ParcelContract {

    @Deployment
    static WebArchive war() {
        return Wars.parcels(Server.current().singleConnection())
                .classes(Freight.class)
                .outbox()
                .kafkaChannel("parcels", "small-pool-parcels")
                .kafkaChannel("pallets", "small-pool-pallets")
                .config("mp.messaging.incoming.parcels-loopback.group.id", "small-pool-parcels")
                .config("mp.messaging.incoming.pallets-loopback.group.id", "small-pool-pallets")
                .config("outbox.consumer.pallets.batch-size", "10")
                .build();
    }

    @Test
    void aBacklogIsDeliveredInBatches() {
        publish(IntStream.range(0, 30)
                .mapToObj(number -> new Freight.Stacked(id, number))
                .toArray());

        calls.expect(id, IntStream.range(0, 30).mapToObj(Integer::toString).toArray(String[]::new));
        assertThat(calls.of("transactions " + id)).hasSizeLessThan(30);
    }
}
