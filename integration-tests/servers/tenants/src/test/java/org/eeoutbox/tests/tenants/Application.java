package org.eeoutbox.tests.tenants;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.assertj.core.api.ThrowingConsumer;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.eeoutbox.lab.Http;
import org.eeoutbox.lab.War;

/** A deployed application, on databases and topics of its own. */
final class Application {

    /** The application has thrown; the message is its stack trace. */
    static final class Failure extends RuntimeException {
        private static final long serialVersionUID = 1;

        Failure(String stackTrace) {
            super(stackTrace);
        }
    }

    private final HttpClient client = Http.client();
    private final String name;
    private final Server server;
    private final Databases databases;
    private final Path war;
    private final int logStart;
    private long lastOrder = 1000;

    Application(String name, Server server, Setup setup) throws IOException {
        this(name, server, setup, war -> {});
    }

    /** The addition runs once the databases exist, and before the deployment. */
    Application(String name, Server server, Setup setup, ThrowingConsumer<War> addition) throws IOException {
        this.name = name;
        this.server = server;
        databases = new Databases(server.postgres, setup.style());
        databases.recreate();
        war = setup.assemble(name, server);
        addition.accept(new War(war));
        logStart = Files.exists(server.process.log()) ? (int) Files.size(server.process.log()) : 0;
        server.process.deploy(war);
    }

    static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(200));
    }

    Databases databases() {
        return databases;
    }

    /** An id that no other test uses. */
    long newOrder() {
        return ++lastOrder;
    }

    void place(String tenant, long order, int total) {
        fire("orders", tenant, order, total);
    }

    void fire(String channel, String tenant, long order, int total) {
        call("fire", Map.of("channel", channel, "tenant", tenant, "order", order, "total", total));
    }

    /** Replaces the tenants that the bean knows. */
    void setTenants(String... names) {
        call("tenants", Map.of("names", String.join(",", names)));
    }

    String call(String action, Map<String, Object> parameters) {
        String form = parameters.entrySet().stream()
                .map(each ->
                        each.getKey() + "=" + URLEncoder.encode(each.getValue().toString(), UTF_8))
                .collect(Collectors.joining("&"));
        HttpRequest request = HttpRequest.newBuilder(server.process.uri().resolve(name + "/remote/" + action))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .timeout(Duration.ofMinutes(1))
                .POST(HttpRequest.BodyPublishers.ofString(form))
                .build();
        HttpResponse<String> response =
                client.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
        if (response.statusCode() != 200) {
            throw new Failure(response.body());
        }
        return response.body();
    }

    /** Sends an order to the application's topic, as another producer would. */
    void produce(long order, int total, Map<String, String> headers) {
        ProducerRecord<String, String> record = new ProducerRecord<>(
                name + ".orders", Long.toString(order), "{\"orderId\":" + order + ",\"total\":" + total + "}");
        Map<String, String> cloudEvent = Map.of(
                "ce_specversion", "1.0",
                "ce_id", UUID.randomUUID().toString(),
                "ce_source", "/another-shop",
                "ce_type", "order.placed",
                "content-type", "application/json");
        for (Map<String, String> some : List.of(cloudEvent, headers)) {
            some.forEach((key, value) -> record.headers().add(key, value.getBytes(UTF_8)));
        }
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", server.kafka().bootstrapServers()),
                new StringSerializer(),
                new StringSerializer())) {
            assertThat(producer.send(record)).succeedsWithin(Duration.ofMinutes(1));
        }
    }

    /** Waits until the order has exactly these invoices, among those of all tenants. */
    void awaitInvoices(long order, String... expected) {
        await().untilAsserted(() -> assertThat(databases.invoices(order)).containsExactly(expected));
    }

    /** Waits until an event of the order has failed and is kept in a database, and returns its error. */
    String awaitKept(String database, long order) {
        String query = "SELECT error FROM outbox_waiting WHERE attempts > 0 AND aggregateid LIKE '%" + order + "'";
        return await().until(() -> databases.strings(database, query), errors -> !errors.isEmpty())
                .get(0);
    }

    /** The server's log since the deployment began. */
    List<String> log() throws IOException {
        byte[] all = Files.readAllBytes(server.process.log());
        return new String(all, logStart, all.length - logStart, UTF_8).lines().toList();
    }

    void undeploy() throws IOException {
        server.process.undeploy(war);
    }
}
