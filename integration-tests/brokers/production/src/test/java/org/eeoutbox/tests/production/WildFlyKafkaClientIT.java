package org.eeoutbox.tests.production;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.Command;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.WildFly;
import org.eeoutbox.tests.production.app.Billing;
import org.eeoutbox.tests.production.app.Orders;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Replaces WildFly's Kafka client with the manual's commands. */
@NullMarked
class WildFlyKafkaClientIT {

    private static final String JAR = "kafka-clients-3.9.2.jar";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void bothConnectorsUseTheFixedClient() throws Exception {
        WildFly wildFly = WildFly.in(directory).reactiveMessaging();
        try (Stream<Path> files = Files.find(directory, 2, (file, any) -> file.endsWith("jboss-modules.jar"))) {
            Path home = files.findFirst().orElseThrow().getParent();
            Files.copy(Path.of("target", JAR), home.resolve(JAR));
            Command.run(
                    home, List.of("sh", "-ec", Docs.block("topics/brokers/kafka.md", "WildFly's Kafka client", "sh")));
        }
        try (Postgres postgres = Postgres.builder().fsync(false).start();
                KafkaBroker kafka = KafkaBroker.builder().start()) {
            kafka.createTopic("orders", 2);
            Shop shop = Shop.create(postgres, "shop");
            String config = """
                    outbox.schema=create
                    mp.messaging.outgoing.orders.connector=outbox-kafka
                    mp.messaging.outgoing.orders.bootstrap.servers=%1$s
                    mp.messaging.incoming.orders-loopback.connector=smallrye-kafka
                    mp.messaging.incoming.orders-loopback.topic=orders
                    mp.messaging.incoming.orders-loopback.group.id=billing.orders
                    mp.messaging.incoming.orders-loopback.bootstrap.servers=%1$s
                    """.formatted(kafka.bootstrapServers());
            ShopWar war = new ShopWar("shop", shop.jdbcUrl(), config, List.of(Orders.class, Billing.class));
            try (AppServer server = wildFly.deploy(war.forWildFly(directory)).start()) {
                assertThat(Shop.change(server.uri().resolve("/shop/"), 3)).isEqualTo(204);

                shop.awaitEffects();
                assertThat(Shop.read(server.log()).lines().filter(line -> line.contains("Kafka version:")))
                        .hasSizeGreaterThan(1)
                        .allMatch(line -> line.contains("3.9.2"));
            }
        }
    }
}
