package org.eeoutbox.jms;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.Classpath;
import org.eeoutbox.lab.Http;
import org.eeoutbox.lab.War;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import shop.Billing;
import shop.Consumers;
import shop.Driver;
import shop.Effect;

/** One WAR, without Kafka's jars, on a server's own broker and default connection factory. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ServerContract {
    static final List<String> QUEUES = List.of("orders", "stored", "parcels", "jobs");
    static final Path RESOURCES = Path.of("src/test/resources/shop");
    static final Path QUICKSTART = Path.of("../../integration-tests/servers/quickstart/target/shop.war");
    static final Path LOCAL_STARTER = Path.of("../../integration-tests/servers/quickstart-local/target/shop.war");

    private AppServer server;

    /** Creates the queues and the topic "news", each bound as jms/NAME. */
    abstract AppServer start(Path directory, Path war) throws IOException;

    boolean needsLibrary(String jar) {
        return jar.matches("(outbox-(api|jpa|ejb-relay)|uuid-creator)-.*");
    }

    /** If not, the WAR has the jars of outbox-starter-local, and the outbox feeds the connector. */
    boolean hasReactiveMessaging() {
        return true;
    }

    boolean detectsDuplicates() {
        return false;
    }

    String transactions() {
        return "JTA";
    }

    @BeforeAll
    void deploy(@TempDir Path directory) throws IOException {
        War war = War.create(directory.resolve("shop.war"))
                .withLibrariesOf(
                        hasReactiveMessaging() ? QUICKSTART : LOCAL_STARTER,
                        jar -> !hasReactiveMessaging() || needsLibrary(jar))
                .withLibrary(Classpath.jar(JmsConnector.class.getName()))
                .withLibrary(Classpath.connectorSupport())
                .withResource(
                        "META-INF/microprofile-config.properties",
                        Files.readString(RESOURCES.resolve("microprofile-config.properties")))
                .withResource(
                        "META-INF/persistence.xml",
                        Files.readString(
                                Path.of("../../examples/quickstart/src/main/resources/META-INF/persistence.xml")));
        for (Class<?> type : List.of(Driver.class, Effect.class, Billing.class, Consumers.class)) {
            war.withClass(type);
        }
        server = start(directory, war.path());
    }

    @AfterAll
    void stop() throws IOException {
        if (server != null) {
            server.close();
            Files.write(Path.of("target", getClass().getSimpleName() + ".log"), Files.readAllBytes(server.log()));
        }
    }

    @Test
    void aTemplateRoutesHotAggregatesInOrderPastAMissingQueue() throws Exception {
        // More failures than any server's pool has connections.
        for (int i = 0; i < 60; i++) {
            call("append/routed/missing" + i + "/1/1");
        }
        call("append/routed/parcels/20/10");
        awaitLines("browse/parcels", 200);

        List<String> messages = call("browse/parcels");
        for (int i = 0; i < 20; i++) {
            String group = "parcels" + i + " ";
            assertThat(messages)
                    .filteredOn(line -> line.startsWith(group))
                    .isEqualTo(IntStream.rangeClosed(1, 10)
                            .mapToObj(n -> group + n + " persistent Zürich 漢 {\"number\":" + n + "}")
                            .toList());
        }
        assertThat(call("published/routed")).noneMatch(id -> id.startsWith("missing"));
        assertThat(call("quarantine/routed")).noneMatch(id -> id.startsWith("missing"));
        assertThat(log().filter(line -> line.contains("OUTBOX-501") && line.contains("DefaultJMS")))
                .isNotEmpty()
                .allMatch(line -> line.contains(transactions() + " transactions"));
    }

    @Test
    void resendsAreDroppedWhereTheBrokerCanButRepairsAndReplaysArrive() throws Exception {
        call("append/stored/old/10/1");
        awaitLines("published/stored", 10);

        call("resend/stored");
        awaitLines("published/stored", 15);
        int stored = detectsDuplicates() ? 16 : 25;
        awaitLines("browse/stored", stored);
        assertThat(call("browse/stored")).anyMatch(line -> line.contains("repaired"));

        call("replay/stored");
        awaitLines("browse/stored", stored + 15);
    }

    @Test
    void aMessageDrivenBeanHasEachEffectOnceDespiteARollbackAndAReplay() throws Exception {
        call("append/orders/order/10/1");
        awaitLines("effects/billing", 10);
        awaitLines("published/orders", 10);

        call("replay/orders");
        eventually(() -> assertThat(call("duplicates/billing")).containsExactly("10"));
        assertThat(call("effects/billing")).hasSize(10).doesNotHaveDuplicates();
    }

    @Test
    void aTypedAndAPlainConsumerReadATopic() {
        // A topic drops what is published before its first subscription.
        eventually(() -> {
            call("append/news/story/1/1");
            assertThat(call("effects/reader")).contains("1 Zürich 漢");
            assertThat(call("effects/plain")).contains("{\"number\":1}");
        });
    }

    @Test
    void aTypedConsumerGetsANackedMessageAgain() throws Exception {
        call("append/jobs/job/1/6");
        awaitLines("effects/worker", 6);
        awaitLines("browse/jobs", 0);
        assertThat(call("effects/worker")).containsExactly("1", "2", "3", "4", "5", "6");
    }

    final Stream<String> log() throws IOException {
        return new String(Files.readAllBytes(server.log()), UTF_8).lines();
    }

    final void awaitLines(String command, int count) {
        eventually(() -> assertThat(call(command)).as(command).hasSize(count));
    }

    final List<String> call(String command) throws Exception {
        HttpResponse<String> response = Http.client()
                .send(
                        HttpRequest.newBuilder(server.uri().resolve("shop/" + command))
                                .timeout(Duration.ofMinutes(2))
                                .build(),
                        HttpResponse.BodyHandlers.ofString(UTF_8));
        assertThat(response.statusCode()).as("%s", response.body()).isEqualTo(200);
        return response.body().lines().toList();
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(300))
                .untilAsserted(assertion);
    }
}
