package org.eeoutbox.tests.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.KafkaTopic;
import org.eeoutbox.lab.War;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import shop.Invoice;
import shop.OrderPlaced;
import shop.Orders;
import shop.Shop;

/** {@code outbox-starter-local} on the servers. {@link QuickstartIT} has local delivery on Payara Micro. */
class LocalStarterIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "PAYARA_MICRO")
    void theQuickstartDelivers(Server server) throws Exception {
        server.run(GettingStarted.LOCAL_WAR, directory, ShopClient::assertDelivers);
    }

    @ParameterizedTest
    @EnumSource(names = {"PAYARA_MICRO", "WILDFLY", "LIBERTY"})
    void outboxKafkaIsEnoughToPublish(Server server) throws Exception {
        try (KafkaBroker kafka = KafkaBroker.builder().fast().start()) {
            kafka.createTopic("orders", 1);
            War war = War.create(directory.resolve("shop.war"))
                    .withLibrariesOf(GettingStarted.LOCAL_WAR, jar -> true)
                    .withLibrariesOf(GettingStarted.WAR, jar -> jar.matches("(outbox-kafka|kafka-clients|slf4j-api).*"))
                    .withResource(
                            "META-INF/persistence.xml",
                            GettingStarted.files().get("src/main/resources/META-INF/persistence.xml"))
                    .withResource(GettingStarted.CONFIG, GettingStarted.kafkaConfig(kafka.bootstrapServers()));
            for (Class<?> type : List.of(Invoice.class, OrderPlaced.class, Orders.class, Shop.class)) {
                war.withClass(type);
            }

            server.run(war.path(), directory, (uri, log) -> {
                new ShopClient(uri.resolve("shop/api/"))
                        .post("orders", "application/x-www-form-urlencoded", "total=19.99");

                try (KafkaTopic topic = kafka.topic("orders")) {
                    assertThat(topic.await(1, record -> true))
                            .allSatisfy(record ->
                                    assertThat(KafkaTopic.text(record)).contains("\"total\":19.99"));
                }
                assertThat(Files.readString(log)).contains("OUTBOX-224");
            });
        }
    }
}
