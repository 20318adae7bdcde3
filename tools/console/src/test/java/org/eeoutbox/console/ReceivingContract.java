package org.eeoutbox.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.eeoutbox.lab.BrokerProcess;
import org.eeoutbox.lab.PayaraMicro;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * What operators see of a connector's incoming channels, on Payara Micro and a real broker. Each channel reads the destination
 * of its name. The broker lacks that of "missing" and the user of "locked", and "off" is disabled.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class ReceivingContract {

    static final List<String> DESTINATIONS = List.of("healthy", "locked", "off");
    static final String NEW_USER = "newcomer";

    private BrokerProcess broker;
    private PayaraMicro server;
    private Client admin;
    private Client anonymous;

    /** Starts a broker that has the {@link #DESTINATIONS}. */
    abstract BrokerProcess startBroker() throws Exception;

    abstract Path war(Path directory) throws IOException;

    abstract void createDestination(String name) throws Exception;

    abstract void createUser() throws Exception;

    abstract void send(String destination, byte[] body) throws Exception;

    /** Patterns for the three causes. */
    record Causes(String unreachable, String login, String destination) {}

    abstract Causes causes();

    /** Whether the application sets {@code outbox.health.channels=readiness}. */
    boolean affectsReadiness() {
        return false;
    }

    boolean missingDestinationAffectsReadiness() {
        return affectsReadiness();
    }

    static String channels(String connector) {
        StringBuilder config = new StringBuilder("mp.messaging.incoming.off.enabled=false\n");
        for (String channel : List.of("healthy", "locked", "missing", "off")) {
            config.append("mp.messaging.incoming.%s.connector=%s\n".formatted(channel, connector));
        }
        return config.toString();
    }

    /** The test's own jars whose names match a pattern. */
    static Stream<Path> jars(String pattern) {
        return Pattern.compile(File.pathSeparator)
                .splitAsStream(System.getProperty("java.class.path"))
                .map(Path::of)
                .filter(jar -> jar.getFileName().toString().matches(pattern));
    }

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        broker = startBroker();
        server = PayaraMicro.builder()
                .quickStart()
                .directory(directory.resolve("payara"))
                .deploy(war(directory))
                .start();
        URI console = server.uri().resolve("/shop/outbox-console/");
        server.awaitReady(console.resolve("../parcels"), Duration.ofMinutes(6));
        admin = new Client(console, "admin");
        anonymous = new Client(server.uri(), "");
    }

    @AfterAll
    void stop() throws Exception {
        if (server != null) {
            Files.write(Path.of("target", getClass().getSimpleName() + ".log"), Files.readAllBytes(server.log()));
            server.close();
        }
        if (broker != null) {
            broker.close();
        }
    }

    @Test
    void anUnreachableBrokerShowsAndClears() throws Exception {
        awaitReceiving("healthy");

        broker.kill();
        try {
            awaitNotReceiving("healthy", causes().unreachable(), affectsReadiness());
        } finally {
            broker.start();
        }

        awaitRecovery("healthy");
    }

    @Test
    @Order(1)
    void aRefusedLoginShowsAndClears() throws Exception {
        awaitNotReceiving("locked", causes().login(), affectsReadiness());
        createUser();
        awaitRecovery("locked");
    }

    @Test
    @Order(2)
    void aMissingDestinationShowsAndClears() throws Exception {
        awaitReceiving("healthy");
        awaitNotReceiving("missing", causes().destination(), missingDestinationAffectsReadiness());
        createDestination("missing");
        awaitRecovery("missing");
    }

    @Test
    void aDisabledChannelIsShownAsDisabled() throws Exception {
        send("off", parcel("off"));

        assertThat(health("off")).startsWith("disabled: ");
        assertThat(incoming("off").getString("state")).isEqualTo("disabled");
        assertThat(admin.get("").text()).contains("The incoming channel off is disabled on this node.");
        assertThat(metric("outbox_consumer_receiving", "off")).isEmpty();
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void theNodeIsReadyOnceEveryEnabledChannelReceives() {
        List.of("healthy", "locked", "missing").forEach(this::awaitReceiving);

        assertThat(status("/health/ready")).isEqualTo("UP");
    }

    private String status(String check) {
        return Client.parse(anonymous.get(check).body()).getString("status");
    }

    private void awaitNotReceiving(String channel, String cause, boolean unready) {
        eventually().untilAsserted(() -> {
            assertThat(metric("outbox_consumer_receiving", channel)).containsExactly(0.0);
            assertThat(health(channel)).startsWith("not receiving since 2").containsPattern(cause);
            assertThat(incoming(channel).getString("state")).isEqualTo("not_receiving");
            assertThat(row(channel)).startsWith(channel + " not receiving 2").containsPattern(cause);
            assertThat(admin.get("").text()).contains("Consumers of " + channel + " are stalled");
        });
        assertThat(anonymous.get("/health").body()).doesNotContain("secret");
        assertThat(status("/health/live")).isEqualTo("UP");
        assertThat(status("/health/ready")).isEqualTo(unready ? "DOWN" : "UP");
    }

    /** The destination is empty, so only the broker's answer can be the evidence. */
    void awaitReceiving(String channel) {
        eventually().untilAsserted(() -> {
            assertThat(metric("outbox_consumer_receiving", channel)).containsExactly(1.0);
            assertThat(metric("outbox_consumer_records_lost_total", channel)).containsExactly(0.0);
            assertThat(health(channel)).startsWith("receiving since 2");
            assertThat(incoming(channel).getString("state")).isEqualTo("receiving");
            assertThat(row(channel)).startsWith(channel + " receiving 2");
            assertThat(admin.get("").text()).doesNotContain("Consumers of " + channel + " are stalled");
        });
    }

    private void awaitRecovery(String channel) throws Exception {
        awaitReceiving(channel);
        send(channel, parcel(channel));
        eventually().until(() -> anonymous.get("/shop/parcels").body().contains(channel));
    }

    private static byte[] parcel(String label) {
        return ("{\"label\":\"" + label + "\"}").getBytes(UTF_8);
    }

    List<Double> metric(String name, String channel) {
        return anonymous
                .get("/metrics")
                .body()
                .lines()
                .filter(line -> line.startsWith(name + "{") && line.contains("channel=\"" + channel + "\""))
                .map(line -> Double.valueOf(line.substring(line.lastIndexOf(' ') + 1)))
                .toList();
    }

    String health(String channel) {
        JsonObject health = Client.parse(anonymous.get("/health").body());
        return find(health, "checks", "name", "outbox-channels")
                .getJsonObject("data")
                .getString("incoming " + channel);
    }

    JsonObject incoming(String channel) {
        return find(admin.get("api/overview").json(), "incoming", "channel", channel);
    }

    private static JsonObject find(JsonObject parent, String array, String key, String value) {
        return parent.getJsonArray(array).stream()
                .map(JsonValue::asJsonObject)
                .filter(each -> each.getString(key).equals(value))
                .findAny()
                .orElseThrow(() -> new AssertionError("No " + value + " in " + parent));
    }

    private String row(String channel) {
        return admin.get("")
                .html()
                .select("[aria-label=Incoming channels] tr:has(td:first-child:matchesOwn(^" + channel + "$))")
                .text();
    }

    static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofMillis(500));
    }
}
