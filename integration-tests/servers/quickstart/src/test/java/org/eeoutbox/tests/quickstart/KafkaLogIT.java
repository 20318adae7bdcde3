package org.eeoutbox.tests.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.Command;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.War;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tutorial's application on Open Liberty, with slf4j-jdk14 and the manual's logger settings. */
class KafkaLogIT {

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void anOutageLogsAFewLinesAndAStopNoError(String protocol) throws Exception {
        try (KafkaBroker kafka = KafkaBroker.builder().start()) {
            kafka.createTopic("orders", 3);
            Path log;
            int beforeStop;
            try (AppServer server = start(kafka, protocol)) {
                log = server.log();
                ShopClient shop = new ShopClient(server.uri().resolve("shop/api/"));
                order(shop, "1.11");
                int beforeOutage = entries(log).size();

                kafka.kill();
                awaitLog(log, "OUTBOX-521");
                kafka.start();
                awaitLog(log, "OUTBOX-522");

                assertThat(entriesAfter(log, beforeOutage)).hasSizeLessThan(10);
                order(shop, "2.22");
                beforeStop = entries(log).size();
                Path home = log.resolve("../../../../..").normalize();
                Command.run(home, List.of("bin/server", "stop", "test"));
            }

            assertThat(entriesAfter(log, beforeStop))
                    .anyMatch(entry -> entry.contains("CWWKZ0009I"), "the application has stopped")
                    .noneMatch(entry -> entry.matches(".*? [0-9a-f]{8} \\S+ +[EWR] .*") || entry.contains("FFDC"));
        }
    }

    private AppServer start(KafkaBroker kafka, String protocol) throws IOException {
        String logging =
                Files.readAllLines(GettingStarted.QUICKSTART.resolve("../../docs/topics/brokers/kafka.md")).stream()
                        .filter(line -> line.startsWith("<logging "))
                        .findFirst()
                        .orElseThrow();
        War war = War.copy(GettingStarted.LOCAL_WAR, directory)
                .withLibrariesOf(
                        GettingStarted.WAR,
                        jar -> jar.matches("(outbox-kafka|outbox-connector-support|kafka-clients|slf4j).*"))
                .withResource(
                        GettingStarted.CONFIG,
                        GettingStarted.kafkaConfig(kafka.bootstrapServers())
                                + "\nmp.messaging.incoming.orders-loopback.group.protocol=" + protocol);
        return Server.liberty(directory, xml -> xml.replace("</server>", logging + "</server>"))
                .deploy(war.path())
                .start();
    }

    private static void order(ShopClient shop, String total) throws Exception {
        shop.post("orders", "application/x-www-form-urlencoded", "total=" + total);
        await().atMost(ShopClient.TIMEOUT)
                .until(() -> shop.get("orders/invoices").contains(total));
    }

    private static void awaitLog(Path log, String text) {
        await(text).atMost(ShopClient.TIMEOUT).until(() -> Files.readString(log).contains(text));
    }

    private static List<String> entries(Path log) throws IOException {
        return Files.readAllLines(log).stream()
                .filter(line -> line.startsWith("["))
                .toList();
    }

    private static List<String> entriesAfter(Path log, int count) throws IOException {
        return entries(log).stream().skip(count).toList();
    }
}
