package org.eeoutbox.examples.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.eeoutbox.examples.recipes.Endpoint.Request;
import org.eeoutbox.lab.Http;
import org.eeoutbox.lab.OutboxScripts;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The recipes with real timers, HTTP and waits, on two servers. */
class ClusterIT {

    /** Records every event and every node whose timer ticks. Reports fail while the table outage has a row. */
    private static final String PROBES = """
            CREATE TABLE fired (channel text, payload text);
            CREATE TABLE ticked (node text);
            CREATE TABLE outage AS SELECT 1;
            CREATE SEQUENCE payara_failures;
            CREATE FUNCTION on_event() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
              IF NEW.channel = 'reports' AND EXISTS (SELECT FROM outage) THEN
                PERFORM nextval('payara_failures') WHERE current_setting('application_name') = 'payara';
                RAISE 'outage';
              END IF;
              INSERT INTO fired VALUES (NEW.channel, convert_from(NEW.payload, 'UTF8'));
              RETURN NEW;
            END $$;
            CREATE TRIGGER probe BEFORE INSERT ON outbox_event FOR EACH ROW EXECUTE FUNCTION on_event();
            CREATE FUNCTION on_tick() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
              INSERT INTO ticked SELECT current_setting('application_name') WHERE NEW.consumer = 'daily-report';
              RETURN NEW;
            END $$;
            CREATE TRIGGER probe BEFORE INSERT ON outbox_inbox FOR EACH ROW EXECUTE FUNCTION on_tick();
            """;

    private static final HttpClient HTTP = Http.client();
    private static final String REFUND = "{\"orderId\":42,\"cents\":500}";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    static Path directory;

    private static Endpoint endpoint;
    private static Cluster cluster;

    @BeforeAll
    static void start() throws IOException, SQLException {
        endpoint = new Endpoint();
        cluster = new Cluster();
        for (String script : OutboxScripts.of("postgresql")) {
            Rows.change(cluster.database(), script);
        }
        Rows.change(cluster.database(), RecipePagesTest.readme("CREATE TABLE stored_response"));
        Rows.change(cluster.database(), RecipePagesTest.readme("DELETE FROM stored_response"));
        Rows.change(cluster.database(), RecipePagesTest.readme("CREATE TABLE webhook_hold"));
        Rows.change(cluster.database(), PROBES);
        cluster.start(directory, endpoint.uri());
    }

    @AfterAll
    static void stop() {
        endpoint.close();
        cluster.close();
    }

    @Test
    void bothTimersOutliveAnOutageAndFireOnce() throws SQLException {
        await().atMost(Cluster.TIMEOUT)
                .until(() -> !rows("SELECT 1 FROM payara_failures WHERE last_value >= 5")
                        .isEmpty());
        assertThat(fired("reports")).isEmpty();

        Rows.change(cluster.database(), "DELETE FROM outage");

        await().atMost(Cluster.TIMEOUT)
                .untilAsserted(() -> assertThat(rows("SELECT DISTINCT node FROM ticked"))
                        .containsExactlyInAnyOrder("payara", "wildfly"));
        // There are two if the test runs at the time of the report.
        assertThat(fired("reports")).isNotEmpty().doesNotHaveDuplicates();
    }

    @Test
    void concurrentRequestsToBothNodesFireOnceAndGetOneResponse() throws SQLException {
        for (int round = 0; round < 10; round++) {
            String key = "key-" + round;
            List<CompletableFuture<HttpResponse<String>>> responses = IntStream.range(0, 8)
                    .mapToObj(i -> post(cluster.nodes().get(i % 2).resolve("refunds"), key, REFUND))
                    .toList();

            assertThat(responses.stream().map(CompletableFuture::join)).allSatisfy(response -> {
                assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
                assertThat(fired("refunds")).containsOnlyOnce(response.body());
            });
            assertThat(fired("refunds")).hasSize(round + 1);
        }

        for (URI node : cluster.nodes()) {
            HttpResponse<String> other = post(node.resolve("refunds"), "key-0", REFUND.replace("500", "501"))
                    .join();
            assertThat(other.statusCode()).isEqualTo(422);
            assertThat(other.body()).contains("Use a new key");
        }
        assertThat(fired("refunds")).hasSize(10);
    }

    @Test
    void theWebhookWaitsAsLongAsItsEndpointAsks() {
        endpoint.respond(429, "Retry-After", "12");

        post(cluster.nodes().get(0).resolve("shipments"), "unused", "").join();

        await().atMost(Cluster.TIMEOUT).until(() -> endpoint.requests().size() == 2);
        Request first = endpoint.requests().get(0);
        Request second = endpoint.requests().get(1);
        assertThat(Duration.between(first.arrival(), second.arrival())).isGreaterThanOrEqualTo(Duration.ofSeconds(12));
        assertThat(second.headers().getFirst("webhook-timestamp"))
                .isNotEqualTo(first.headers().getFirst("webhook-timestamp"));
        assertThat(endpoint.requests()).allSatisfy(request -> {
            request.verify(Endpoint.SECRET);
            assertThat(request.id()).isEqualTo(first.id());
        });
    }

    private static CompletableFuture<HttpResponse<String>> post(URI resource, String key, String body) {
        HttpRequest request = HttpRequest.newBuilder(resource)
                .timeout(Cluster.TIMEOUT)
                .header("Content-Type", "application/json")
                .header("Caller", "alice")
                .header("Idempotency-Key", key)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString());
    }

    private static List<String> fired(String channel) throws SQLException {
        return rows("SELECT payload FROM fired WHERE channel = '" + channel + "'");
    }

    private static List<String> rows(String query) throws SQLException {
        return Rows.of(cluster.database(), query);
    }
}
