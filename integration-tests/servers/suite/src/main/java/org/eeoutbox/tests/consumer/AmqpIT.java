package org.eeoutbox.tests.consumer;

import java.util.List;
import org.eeoutbox.lab.ArtemisBroker;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.tests.Server;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/** From the outbox through Artemis to the inbox, with a template, duplicate detection and JMS-compatible names. */
@NullMarked
@ArquillianTest
@DisabledIfSystemProperty(
        named = "outbox.tests.war-libraries",
        matches = ".*liberty.target.*",
        disabledReason = "Open Liberty has no AMQP connector")
class AmqpIT extends ParcelContract {

    /** One class from each jar that smallrye-reactive-messaging-amqp adds to outbox-smallrye. */
    private static final List<String> CONNECTOR = List.of(
            "io.smallrye.reactive.messaging.amqp.IncomingAmqpMetadata",
            "io.vertx.mutiny.amqp.AmqpMessageBuilder",
            "io.vertx.amqp.AmqpMessage",
            "io.vertx.proton.ProtonClient",
            "org.apache.qpid.proton.Proton");

    private static @Nullable AutoCloseable broker;

    @Deployment
    static WebArchive war() {
        ArtemisBroker artemis = new ArtemisBroker("events.parcel");
        broker = artemis;
        WebArchive war = Wars.parcels(Server.current().dataSource())
                .libraries("(?!.*kafka).*")
                .config("amqp-host", "127.0.0.1")
                .config("amqp-port", Integer.toString(artemis.port()))
                .config("amqp-username", ArtemisBroker.USER)
                .config("amqp-password", ArtemisBroker.PASSWORD)
                .config("mp.messaging.outgoing.parcels.connector", "smallrye-amqp")
                .config("mp.messaging.outgoing.parcels.destination-template", "events.{aggregateType}")
                .config("mp.messaging.outgoing.parcels.duplicate-detection", "true")
                .config("mp.messaging.outgoing.parcels.jms-compatible-names", "true")
                .config("mp.messaging.incoming.parcels-loopback.connector", "smallrye-amqp")
                .config("mp.messaging.incoming.parcels-loopback.address", "events.parcel")
                .build();
        if (war.getContent().keySet().stream().anyMatch(path -> path.get().contains("outbox-smallrye"))) {
            for (String type : CONNECTOR) {
                war.addAsLibrary(Classpath.jar(type).toFile());
            }
        }
        return war;
    }

    @AfterAll
    static void stopBroker() throws Exception {
        if (broker != null) {
            broker.close();
        }
    }
}
