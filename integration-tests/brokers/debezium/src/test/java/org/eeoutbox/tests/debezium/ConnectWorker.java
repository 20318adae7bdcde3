package org.eeoutbox.tests.debezium;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.eeoutbox.lab.ChildJvm;
import org.eeoutbox.lab.Http;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.lab.Ports;

/** A Kafka Connect worker in distributed mode, in its own JVM, driven through its REST API. */
final class ConnectWorker implements AutoCloseable {

    static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final ObjectMapper JSON = new ObjectMapper();

    /** Unsuitable on purpose: the manual's connector must not depend on a shared worker's settings. */
    private static final String UNSUITABLE = """
            header.converter=org.apache.kafka.connect.json.JsonConverter
            producer.acks=1
            """;

    /** With the converters of the configuration that Kafka ships. */
    private static final String CONFIG = """
            group.id=connect
            plugin.discovery=service_load
            key.converter=org.apache.kafka.connect.json.JsonConverter
            value.converter=org.apache.kafka.connect.json.JsonConverter
            config.storage.topic=connect-configs
            config.storage.replication.factor=1
            offset.storage.topic=connect-offsets
            offset.storage.replication.factor=1
            offset.storage.partitions=1
            status.storage.topic=connect-status
            status.storage.replication.factor=1
            status.storage.partitions=1
            offset.flush.interval.ms=500
            """;

    private final String address = "http://127.0.0.1:" + Ports.choose(0);
    private final HttpClient http = Http.client();
    private final Path log = Path.of("target", "connect.log");
    private final ChildJvm process;

    ConnectWorker(KafkaBroker kafka) throws IOException {
        this(kafka, UNSUITABLE);
    }

    static ConnectWorker withDefaults(KafkaBroker kafka) throws IOException {
        return new ConnectWorker(kafka, "");
    }

    private ConnectWorker(KafkaBroker kafka, String settings) throws IOException {
        Path config = Files.writeString(
                log.resolveSibling("connect.properties"),
                CONFIG + settings + "bootstrap.servers=" + kafka.bootstrapServers() + "\nlisteners=" + address);
        Files.deleteIfExists(log);
        process = ChildJvm.start(
                System.getProperty("java.class.path"),
                ChildJvm.QUICK_START,
                List.of("org.apache.kafka.connect.cli.ConnectDistributed", config.toString()),
                log);
    }

    void awaitReady() {
        await().atMost(TIMEOUT)
                .failFast("Connect exited; see " + log, () -> !process.isAlive())
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> request("GET", "/health", ""));
    }

    /** Creates the connector, or reconfigures it, which restarts its task. */
    void put(Map<String, String> config) throws IOException {
        change("PUT", config.get("name") + "/config", JSON.writeValueAsString(config));
    }

    void restartTask(String connector) {
        change("POST", connector + "/tasks/0/restart", "");
    }

    void delete(String connector) {
        change("DELETE", connector, "");
    }

    /** Waits for the task to reach a state, and returns its stack trace, if any. */
    String awaitTask(String connector, String state) throws IOException, InterruptedException {
        String path = "/connectors/" + connector + "/tasks/0/status";
        await().atMost(TIMEOUT).untilAsserted(() -> {
            JsonNode status = request("GET", path, "");
            assertThat(status.path("state").asText()).as("%s", status).isEqualTo(state);
        });
        return request("GET", path, "").path("trace").asText();
    }

    String log() throws IOException {
        return new String(Files.readAllBytes(log), UTF_8);
    }

    /** Retries, because Connect rejects changes during a rebalance. */
    private void change(String method, String path, String body) {
        await().atMost(TIMEOUT).untilAsserted(() -> request(method, "/connectors/" + path, body));
    }

    private JsonNode request(String method, String path, String body) throws IOException, InterruptedException {
        HttpResponse<String> response = http.send(
                HttpRequest.newBuilder(URI.create(address + path))
                        .header("Content-Type", "application/json")
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .timeout(TIMEOUT)
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as("%s", response.body()).isBetween(200, 299);
        return JSON.readTree(response.body());
    }

    @Override
    public void close() {
        process.close();
    }
}
