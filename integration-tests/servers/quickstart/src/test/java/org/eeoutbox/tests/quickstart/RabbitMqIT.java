package org.eeoutbox.tests.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.GetResponse;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.RabbitMqBroker;
import org.eeoutbox.lab.War;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The quickstart's unchanged sources on RabbitMQ, without Kafka's jars. Each server starts while the broker is down. */
class RabbitMqIT extends ConnectorContract {
    private RabbitMqBroker broker;

    @BeforeEach
    void prepareBroker() throws Exception {
        broker = RabbitMqBroker.startIn(directory.resolve("broker"));
        try (Connection connection = connect()) {
            Channel channel = connection.createChannel();
            channel.exchangeDeclare("orders", "topic", true);
            channel.queueDeclare("copies", true, false, false, null);
            channel.queueBind("copies", "orders", "order");
        }
        broker.kill();
    }

    @AfterEach
    void stopBroker() {
        broker.close();
    }

    @Override
    War withConnector(War war) throws IOException {
        return war.withLibrary(Classpath.jar("org.eeoutbox.rabbitmq.RabbitBinding"))
                .withLibrary(Classpath.connectorSupport())
                .withLibrary(Classpath.jar(Connection.class.getName()));
    }

    @Override
    String channelProperties() {
        return """
                mp.messaging.incoming.orders-loopback.queue.name=billing.orders
                mp.messaging.outgoing.orders.connector=outbox-rabbitmq
                mp.messaging.outgoing.orders.uri=""" + broker.uri();
    }

    @Override
    boolean needsKafkaClient() {
        return false;
    }

    @Override
    void assertDeliversOnce(URI server, Path log) throws Exception {
        ShopClient shop = new ShopClient(server.resolve("shop/api/"));
        shop.post("orders", "application/x-www-form-urlencoded", "total=1.11");
        broker.start();
        await().atMost(ShopClient.TIMEOUT)
                .until(() -> shop.get("orders/invoices").contains("1.11"));

        broker.syncQueueRegistry();
        broker.kill();
        broker.start();
        publishDuplicate();
        shop.post("orders", "application/x-www-form-urlencoded", "total=2.22");
        await().atMost(ShopClient.TIMEOUT)
                .until(() -> shop.get("orders/invoices").contains("2.22"));

        assertThat(shop.get("orders/invoices")).containsOnlyOnce("1.11").containsOnlyOnce("2.22");
        assertThat(Files.readString(log))
                .contains("OUTBOX-512", "the queue 'billing.orders'")
                .doesNotContain(RabbitMqBroker.PASSWORD);
    }

    @ParameterizedTest
    @EnumSource(names = {"PAYARA_MICRO", "GLASSFISH", "WILDFLY", "LIBERTY"})
    void withTheLocalStarterAndNoReactiveMessaging(Server server) throws Exception {
        War war = withConnector(War.copy(GettingStarted.LOCAL_WAR, directory))
                .withLibrariesOf(GettingStarted.WAR, jar -> jar.startsWith("slf4j-api"))
                .withResource(GettingStarted.CONFIG, "outbox.schema=create\n" + channelProperties());

        server.run(war.path(), directory, this::assertDeliversOnce);
    }

    private void publishDuplicate() throws Exception {
        try (Connection connection = connect()) {
            Channel channel = connection.createChannel();
            GetResponse copy =
                    await().atMost(ShopClient.TIMEOUT).until(() -> channel.basicGet("copies", true), Objects::nonNull);
            channel.confirmSelect();
            channel.basicPublish("orders", "order", copy.getProps(), copy.getBody());
            channel.waitForConfirmsOrDie(ShopClient.TIMEOUT.toMillis());
        }
    }

    private Connection connect() throws Exception {
        ConnectionFactory factory = new ConnectionFactory();
        factory.setUri(broker.uri());
        return factory.newConnection();
    }
}
