package org.eeoutbox.tests.consumer;

import static java.util.Objects.requireNonNull;

import org.eeoutbox.tests.Server;
import org.eeoutbox.tests.TestWar;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;

/** Typed consumers receive their application's events from topics that a template names. */
@NullMarked
@ArquillianTest
class TopicTemplateIT extends ParcelContract {

    @Deployment
    static WebArchive war() {
        String connector = requireNonNull(Server.current().kafkaChannel().get("connector"));
        TestWar war = Wars.parcels(Server.current().dataSource())
                .outbox()
                .config("mp.messaging.outgoing.parcels.connector", connector)
                .config("mp.messaging.outgoing.parcels.destination-template", "routed.{aggregateType}")
                .config("mp.messaging.incoming.parcels-loopback.group.id", "routed");
        if (connector.equals("liberty-kafka")) {
            war.config("mp.messaging.incoming.parcels-loopback.connector", connector)
                    .config("mp.messaging.incoming.parcels-loopback.topic", "routed.parcel")
                    .config("mp.messaging.incoming.parcels-loopback.bootstrap.servers", "${kafka.bootstrap.servers}");
        }
        return war.build();
    }
}
