package org.eeoutbox.tests.payara;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.UUID;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.KafkaTopic;
import org.eeoutbox.tests.Server;
import org.eeoutbox.tests.TestWar;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Channels with a dot in their names, whose keys have no quotes. */
@ArquillianTest
@NullMarked
class DottedChannelsIT {

    private static final String SERVERS = "${kafka.bootstrap.servers}";

    @Inject
    Event<Object> events;

    @Inject
    UserTransaction transaction;

    @Deployment
    static WebArchive war() {
        return new TestWar()
                .outbox()
                .classes(Dotted.class, KafkaTopic.class)
                .unit(Server.current().dataSource())
                .config("outbox.schema", "create")
                .config(
                        "mp.messaging.outgoing.shop.orders.connector",
                        Server.current().kafkaChannel().getOrDefault("connector", ""))
                .config("mp.messaging.outgoing.shop.orders.bootstrap.servers", SERVERS)
                .config("mp.messaging.incoming.shop.orders-loopback.group.id", "dotted-group")
                .config("mp.messaging.outgoing.shop.refunds.connector", "Outbox-Kafka")
                .config("mp.messaging.outgoing.shop.refunds.bootstrap.servers", SERVERS)
                .config("mp.messaging.outgoing.shop.refunds.topic", "dotted-refunds")
                .config("mp.messaging.outgoing.shop.refunds.compression", "lz4")
                .config("mp.messaging.incoming.shop.refunds-loopback.connector", "outbox-kafka")
                .config("mp.messaging.incoming.shop.refunds-loopback.group.id", "dotted-refunds")
                .build()
                .addAsLibraries(
                        Classpath.jar("org.eeoutbox.kafka.OutboxKafkaConnector").toFile(),
                        Classpath.connectorSupport().toFile());
    }

    @Test
    void theServersConnectorPublishesAndConsumes() throws Exception {
        String id = UUID.randomUUID().toString();
        assertPassesThrough("shop.orders", id, new Dotted.Placed(id));
    }

    @Test
    void theOutboxsConnectorPublishesAndConsumes() throws Exception {
        String id = UUID.randomUUID().toString();
        assertPassesThrough("dotted-refunds", id, new Dotted.Refunded(id));
    }

    @Test
    @RunAsClient
    void onlyTheUnknownKeyIsReported() throws IOException {
        var log = Files.readAllLines(Server.current().log(), StandardCharsets.ISO_8859_1);

        assertThat(log).anyMatch(line -> line.contains("in the group 'dotted-group'"));
        assertThat(log)
                .filteredOn(line -> line.matches(".*OUTBOX-25[01] .*shop\\.(orders|refunds).*"))
                .isNotEmpty()
                .allMatch(line -> line.contains("OUTBOX-250 'mp.messaging.outgoing.shop.refunds.compression'"));
    }

    private void assertPassesThrough(String topicName, String key, Object event) throws Exception {
        transaction.begin();
        events.fire(event);
        transaction.commit();
        try (KafkaTopic topic = new KafkaTopic(topicName)) {
            assertThat(KafkaTopic.text(topic.await(each -> each.key().equals(key))))
                    .contains(key);
        }
        await().atMost(Duration.ofSeconds(90)).until(() -> Dotted.Consumers.RECEIVED.contains(event));
    }
}
