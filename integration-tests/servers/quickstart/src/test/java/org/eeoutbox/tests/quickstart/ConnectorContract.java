package org.eeoutbox.tests.quickstart;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.War;
import org.eeoutbox.lab.WildFly;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import shop.Billing;
import shop.Invoice;
import shop.OrderPlaced;
import shop.Orders;
import shop.Shop;

/** The quickstart's unchanged sources on each server, with one of the outbox's own connectors. */
abstract class ConnectorContract {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    /** Adds the connector's jars, in place of those that the WAR already has. */
    abstract War withConnector(War war) throws IOException;

    /** The lines that configure the channel {@code orders}. */
    abstract String channelProperties();

    abstract boolean needsKafkaClient();

    /** Called with the server up and the broker down. */
    abstract void assertDeliversOnce(URI server, Path log) throws Exception;

    @Test
    void onPayaraMicro() throws Exception {
        Path war = war(jar -> needsKafkaClient() || !jar.matches(".*(kafka|zstd|lz4|snappy).*"));
        Server.PAYARA_MICRO.run(war, directory, this::assertDeliversOnce);
    }

    @Test
    void onWildFly() throws Exception {
        try (AppServer server = WildFly.in(directory)
                .reactiveMessaging()
                .deploy(warWithoutSmallRye())
                .start()) {
            assertDeliversOnce(server.uri(), server.log());
        }
    }

    @Test
    void onOpenLiberty() throws Exception {
        Server.LIBERTY_WITH_MESSAGING.run(warWithoutSmallRye(), directory, this::assertDeliversOnce);
    }

    private Path warWithoutSmallRye() throws IOException {
        return war(jar -> jar.matches("(outbox-(?!smallrye|starter)|uuid-creator|slf4j-api).*")
                || (needsKafkaClient() && jar.startsWith("kafka-clients")));
    }

    private Path war(Predicate<String> libraries) throws IOException {
        War war = War.create(directory.resolve("shop.war"));
        for (Class<?> type : List.of(Billing.class, Invoice.class, OrderPlaced.class, Orders.class, Shop.class)) {
            war.withClass(type);
        }
        return withConnector(war.withLibrariesOf(GettingStarted.WAR, libraries))
                .withResource(
                        "META-INF/persistence.xml",
                        GettingStarted.files().get("src/main/resources/META-INF/persistence.xml"))
                .withResource("META-INF/microprofile-config.properties", "outbox.schema=create\n" + channelProperties())
                .path();
    }
}
