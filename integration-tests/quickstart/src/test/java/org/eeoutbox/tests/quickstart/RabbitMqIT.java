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
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.OpenLiberty;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.RabbitMqBroker;
import org.eeoutbox.lab.ServerProcess;
import org.eeoutbox.lab.War;
import org.eeoutbox.lab.WildFly;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import shop.Billing;
import shop.Invoice;
import shop.OrderPlaced;
import shop.Orders;
import shop.Shop;

/** The quickstart's unchanged sources on RabbitMQ, without Kafka's jars. Each server starts while the broker is down. */
class RabbitMqIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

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

    @Test
    void onPayaraMicro() throws Exception {
        try (PayaraMicro server = PayaraMicro.builder()
                .quickStart()
                .directory(directory.resolve("server"))
                .deploy(war(jar -> !jar.matches(".*(kafka|zstd|lz4|snappy).*")), "/shop")
                .start()) {
            ShopClient.of(server);
            assertDeliversOnce(server.uri(), server.log());
        }
    }

    @Test
    void onWildFly() throws Exception {
        try (ServerProcess server = WildFly.in(directory)
                .reactiveMessaging()
                .deploy(warWithoutSmallRye())
                .start()) {
            assertDeliversOnce(server.uri(), server.log());
        }
    }

    @Test
    void onOpenLiberty() throws Exception {
        try (ServerProcess server = OpenLiberty.in(directory)
                .serverXml(Files.readString(GettingStarted.QUICKSTART.resolve("server.xml")))
                .file("h2.jar", Classpath.jar("org.h2.Driver"))
                .deploy(warWithoutSmallRye())
                .start()) {
            assertDeliversOnce(server.uri(), server.log());
        }
    }

    private void assertDeliversOnce(URI server, Path log) throws Exception {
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

    private Path warWithoutSmallRye() throws IOException {
        return war(jar -> jar.matches("(outbox-(?!smallrye|starter)|uuid-creator|slf4j-api).*"));
    }

    private Path war(Predicate<String> libraries) throws IOException {
        War war = War.create(directory.resolve("shop.war"));
        for (Class<?> type : List.of(Billing.class, Invoice.class, OrderPlaced.class, Orders.class, Shop.class)) {
            war.withClass(type);
        }
        return war.withLibrariesOf(GettingStarted.WAR, libraries)
                .withLibrary(Classpath.jar("org.eeoutbox.rabbitmq.RabbitBinding"))
                .withLibrary(Classpath.jar(Connection.class.getName()))
                .withResource(
                        "META-INF/persistence.xml",
                        GettingStarted.files().get("src/main/resources/META-INF/persistence.xml"))
                .withResource("META-INF/microprofile-config.properties", """
                        outbox.schema=create
                        mp.messaging.outgoing.orders.connector=outbox-rabbitmq
                        mp.messaging.outgoing.orders.uri=""" + broker.uri())
                .path();
    }
}
