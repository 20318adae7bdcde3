package org.eeoutbox.tests.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.KafkaTopic;
import org.eeoutbox.lab.War;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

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
    @EnumSource
    void outboxKafkaIsEnoughToPublishAndConsume(Server server) throws Exception {
        try (KafkaBroker kafka = KafkaBroker.builder().start()) {
            kafka.createTopic("orders", 1);
            War war = War.copy(GettingStarted.LOCAL_WAR, directory)
                    .withLibrariesOf(
                            GettingStarted.WAR,
                            jar -> jar.matches("(outbox-kafka|outbox-connector-support|kafka-clients|slf4j).*"))
                    .withResource(GettingStarted.CONFIG, GettingStarted.kafkaConfig(kafka.bootstrapServers()));

            server.run(war.path(), directory, (uri, log) -> {
                // The tutorial's channel parks events, for which each server's own connector has limits.
                boolean serversConnector = server.name().endsWith("WITH_MESSAGING");
                String[] warnings = serversConnector ? new String[] {"OUTBOX-345"} : new String[0];
                new ShopClient(uri.resolve("shop/api/")).assertDeliversWithWarnings(log, warnings);

                try (KafkaTopic topic = kafka.topic("orders")) {
                    assertThat(topic.await(1, record -> true))
                            .allSatisfy(record ->
                                    assertThat(KafkaTopic.text(record)).contains("\"total\":19.99"));
                }
                // A server's own Reactive Messaging keeps reading the application's topic.
                assertThat(Files.readString(log).contains("OUTBOX-520"))
                        .as("outbox-kafka consumes")
                        .isEqualTo(!serversConnector);
            });
        }
    }
}
