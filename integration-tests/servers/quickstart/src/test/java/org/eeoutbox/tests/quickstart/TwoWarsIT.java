package org.eeoutbox.tests.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.Connection;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.RabbitMqBroker;
import org.eeoutbox.lab.War;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Two WARs of an EAR each contain the same connectors, which the server's Reactive Messaging would find ambiguous. */
class TwoWarsIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @ParameterizedTest
    @EnumSource(names = {"WILDFLY_WITH_MESSAGING", "LIBERTY_WITH_MESSAGING"})
    void eventsTravelThroughTheBrokerAndTakeEffectOnce(Server server) throws Exception {
        try (RabbitMqBroker broker = RabbitMqBroker.startIn(directory.resolve("broker"))) {
            String config = """
                    outbox.schema=create
                    mp.messaging.incoming.orders-loopback.queue.name=billing.orders
                    mp.messaging.outgoing.orders.connector=outbox-rabbitmq
                    mp.messaging.outgoing.orders.uri=""" + broker.uri();
            Path shop = withConnectors(War.copy(GettingStarted.LOCAL_WAR, directory), config);
            Path back = withConnectors(
                    War.create(directory.resolve("back.war"))
                            .withLibrariesOf(GettingStarted.LOCAL_WAR, jar -> true)
                            .withResource("META-INF/persistence.xml", """
                                    <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
                                      <persistence-unit name="back">
                                        <mapping-file>META-INF/outbox-orm.xml</mapping-file>
                                      </persistence-unit>
                                    </persistence>"""),
                    "outbox.schema=create\noutbox.relay=off");

            server.run(ear(shop, back), directory, (uri, log) -> {
                ShopClient client = new ShopClient(uri.resolve("shop/api/"));
                for (String total : List.of("1.11", "2.22")) {
                    client.post("orders", "application/x-www-form-urlencoded", "total=" + total);
                    await().atMost(ShopClient.TIMEOUT)
                            .until(() -> client.get("orders/invoices").contains(total));
                }

                assertThat(client.get("orders/invoices"))
                        .containsOnlyOnce("1.11")
                        .containsOnlyOnce("2.22");
                assertThat(Files.readString(log)).contains("the queue 'billing.orders'");
            });
        }
    }

    private static Path withConnectors(War war, String config) throws IOException {
        return war.withLibrariesOf(
                        GettingStarted.WAR,
                        jar -> jar.matches("(outbox-kafka|outbox-connector-support|kafka-clients|slf4j).*"))
                .withLibrary(Classpath.jar("org.eeoutbox.rabbitmq.RabbitBinding"))
                .withLibrary(Classpath.connectorSupport())
                .withLibrary(Classpath.jar(Connection.class.getName()))
                .withResource(GettingStarted.CONFIG, config)
                .path();
    }

    private Path ear(Path... wars) throws IOException {
        Path ear = directory.resolve("both.ear");
        try (FileSystem content = FileSystems.newFileSystem(ear, Map.of("create", "true"))) {
            for (Path war : wars) {
                Files.copy(war, content.getPath(war.getFileName().toString()));
            }
        }
        return ear;
    }
}
