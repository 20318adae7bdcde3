package org.eeoutbox.tests.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.War;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import shop.Billing;
import shop.Invoice;
import shop.OrderPlaced;
import shop.Orders;
import shop.Shop;

/** The starters bring {@code outbox-kafka} also to applications that lack the classes it links against. */
@NullMarked
class UnusedKafkaConnectorIT {
    private static final String STARTER = "(outbox-(?!smallrye)|uuid-creator|slf4j).*";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @BeforeAll
    static void theStarterBringsTheConnector() {
        assertThat(GettingStarted.WAR.resolveSibling("shop/WEB-INF/lib"))
                .isDirectoryContaining("glob:**/outbox-kafka-*.jar");
    }

    @Test
    void onPayaraMicroWithoutKafkasClient() throws Exception {
        War war = shop("(?!kafka-clients|smallrye-reactive-messaging-kafka|zstd|lz4|snappy).*", "polling");

        ShopClient.assertDeliversOnPayara(war.withClass(Billing.class).path(), directory.resolve("server"));
    }

    @Test
    void onOpenLibertyWithoutKafkasClient() throws Exception {
        Server.LIBERTY_WITH_MESSAGING.run(
                shop(STARTER, "polling").withClass(Billing.class).path(), directory, ShopClient::assertDelivers);
    }

    @Test
    void onOpenLibertyWithoutReactiveMessaging() throws Exception {
        Server.LIBERTY.run(shopThatOnlyStores(), directory, UnusedKafkaConnectorIT::assertStores);
    }

    @Test
    void onWildFlyWithoutReactiveMessaging() throws Exception {
        Server.WILDFLY.run(shopThatOnlyStores(), directory, UnusedKafkaConnectorIT::assertStores);
    }

    private static void assertStores(URI server, Path log) throws Exception {
        new ShopClient(server.resolve("shop/api/")).post("orders", "application/x-www-form-urlencoded", "total=19.99");

        // With CWNEN0049W Open Liberty reports that it skips the connector's class.
        assertThat(Files.readAllLines(log))
                .filteredOn(line -> line.matches(".*(WARN|ERROR| [WE] ).*"))
                .noneMatch(line -> line.contains("org.eeoutbox.kafka") && !line.contains("CWNEN0049W"));
    }

    /** With the API jar of {@code outbox-starter}; SmallRye's copy of the API lacks the class named here. */
    private Path shopThatOnlyStores() throws IOException {
        return shop(STARTER + "|kafka-clients.*", "off")
                .withLibrary(Classpath.jar("org.eclipse.microprofile.reactive.messaging.spi.ConnectorAttribute"))
                .path();
    }

    private War shop(String libraries, String relay) throws IOException {
        War war = War.create(directory.resolve("shop.war"));
        for (Class<?> type : List.of(Invoice.class, OrderPlaced.class, Orders.class, Shop.class)) {
            war.withClass(type);
        }
        return war.withLibrariesOf(GettingStarted.WAR, jar -> jar.matches(libraries))
                .withResource(
                        "META-INF/persistence.xml",
                        GettingStarted.files().get("src/main/resources/META-INF/persistence.xml"))
                .withResource("META-INF/microprofile-config.properties", "outbox.schema=create\noutbox.relay=" + relay);
    }
}
