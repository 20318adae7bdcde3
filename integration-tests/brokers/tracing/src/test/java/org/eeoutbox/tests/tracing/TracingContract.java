package org.eeoutbox.tests.tracing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.awaitility.core.ConditionFactory;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.lab.DatabaseProduct;
import org.eeoutbox.lab.Http;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.OtlpCollector;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.PayaraMicroBuilder;
import org.eeoutbox.lab.Postgres;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** What docs/topics/tracing.md promises for every way to trace, on Payara Micro and PostgreSQL. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class TracingContract {
    static final boolean SAMPLED = true;

    private final HttpClient http = Http.client();
    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    final OtlpCollector collector = closedAtEnd(new OtlpCollector());
    Path directory;
    private Postgres postgres;
    private PayaraMicro server;

    /** Starts the broker, and returns the application that uses it. */
    abstract ShopWar startBroker() throws IOException;

    /** Adds what the application needs to be traced. */
    abstract ShopWar withTracing(ShopWar war);

    /** Adds what the server needs. */
    void trace(PayaraMicroBuilder builder) throws IOException {}

    /** Follows the deployment. */
    void deployed(PayaraMicro running) throws IOException {}

    @BeforeAll
    void deploy(@TempDir Path temporary) throws Exception {
        directory = temporary;
        postgres = closedAtEnd(Postgres.startNonDurable());
        PayaraMicroBuilder builder = PayaraMicro.builder()
                .quickStart()
                .directory(directory.resolve("payara"))
                .library(DatabaseProduct.POSTGRESQL.driverJar())
                .jdbcResource(JdbcResource.of(ShopWar.DATA_SOURCE, postgres).validating())
                .systemProperty("otel.metrics.exporter", "none")
                .systemProperty("otel.exporter.otlp.protocol", "http/protobuf")
                .systemProperty("otel.exporter.otlp.endpoint", "http://127.0.0.1:" + collector.port())
                .systemProperty("otel.bsp.schedule.delay", "100")
                .deploy(withTracing(startBroker()).build(directory), "/");
        trace(builder);
        server = closedAtEnd(builder.start());
        server.awaitLog(0, "ready in");
        deployed(server);
        place("first", SAMPLED, "");
        eventually().until(() -> calls("first").size() >= 3);
    }

    @AfterAll
    void stop() throws Exception {
        if (server != null) {
            Path copy = Path.of("target", getClass().getSimpleName() + ".log");
            Files.copy(server.log(), copy, StandardCopyOption.REPLACE_EXISTING);
        }
        while (!started.isEmpty()) {
            started.pop().close();
        }
    }

    @Test
    @Order(1)
    void anIdleNodeStartsNoTraces() throws Exception {
        Instant start = Instant.now();

        awaitPolls(10);

        assertThat(spansSince(start)).isEmpty();
    }

    @Test
    @Order(2)
    void requestsThatAreNotSampledExportNothing() throws Exception {
        Instant start = Instant.now();

        // A burst, since busy channels also count the pool's free connections.
        Map<String, String> traces = new HashMap<>();
        for (int i = 0; i < 100; i++) {
            traces.put("unsampled-" + i, place("unsampled-" + i, !SAMPLED, ""));
        }
        traces.forEach((order, trace) -> awaitCalls(order, trace, "{}"));

        assertThat(spansSince(start)).isEmpty();
    }

    @Test
    void eachCallIsInItsRequestsTrace() throws Exception {
        String[] traces = new String[10];
        for (int i = 0; i < traces.length; i++) {
            traces[i] = place("order-" + i, SAMPLED, "");
        }

        for (int i = 0; i < traces.length; i++) {
            String trace = traces[i];
            awaitCalls("order-" + i, trace, "{}");
            eventually()
                    .untilAsserted(() -> assertThat(collector.spansOf(trace))
                            .extracting(Span::getName)
                            .contains("create orders", "process orders", "create invoices", "process invoices"));
        }
    }

    @Test
    void theManualsProviderPassesOnTheChosenBaggageOnly() throws Exception {
        String trace = place("baggage", SAMPLED, "campaign=new%20year,email=ann%40example.org,region=eu");

        awaitCalls("baggage", trace, "{campaign=new year, region=eu}");
    }

    /** Places an order in a new trace, and returns that trace's id. */
    final String place(String order, boolean sampled, String baggage) throws IOException, InterruptedException {
        String trace = newTraceId();
        HttpRequest.Builder request = request(order, trace, sampled).POST(HttpRequest.BodyPublishers.noBody());
        if (!baggage.isEmpty()) {
            request.header("baggage", baggage);
        }
        send(request);
        return trace;
    }

    final void awaitCalls(String order, String trace, String baggage) {
        String context = " " + trace + " " + baggage;
        assertThat(eventually().until(() -> calls(order), calls -> calls.size() >= 3))
                .containsOnly("shipping" + context, "billing" + context, "mailer" + context);
    }

    private List<String> calls(String order) throws IOException, InterruptedException {
        return send(request(order, newTraceId(), !SAMPLED)).lines().toList();
    }

    private HttpRequest.Builder request(String order, String trace, boolean sampled) {
        return HttpRequest.newBuilder(server.uri().resolve("api/orders/" + order))
                .header("traceparent", "00-" + trace + "-b7ad6b7169203331-" + (sampled ? "01" : "00"));
    }

    private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as("%s", response.body()).isBetween(200, 204);
        return response.body();
    }

    /** The names of the root spans that began after a moment. A last request shows that the exporter has sent them. */
    private List<String> spansSince(Instant start) throws IOException, InterruptedException {
        Instant end = Instant.now();
        String last = newTraceId();
        send(request("none", last, SAMPLED));
        eventually().until(() -> !collector.spansOf(last).isEmpty());
        return collector.spans().stream()
                .filter(span -> span.getParentSpanId().isEmpty())
                .filter(span -> beginOf(span).isAfter(start) && beginOf(span).isBefore(end))
                .map(Span::getName)
                .toList();
    }

    private static Instant beginOf(Span span) {
        return Instant.EPOCH.plusNanos(span.getStartTimeUnixNano());
    }

    private void awaitPolls(int count) throws SQLException {
        Set<String> seen = new HashSet<>();
        try (Connection connection = postgres.dataSource().getConnection()) {
            eventually().pollInterval(Duration.ofMillis(500)).until(() -> {
                seen.addAll(Sql.verbatim(connection)
                        .strings("SELECT MAX(query_start) FROM pg_stat_activity"
                                + " WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()"));
                return seen.size() > count;
            });
        }
    }

    static String newTraceId() {
        return UUID.randomUUID().toString().replace("-", "");
    }

    static ConditionFactory eventually() {
        return await().pollInterval(Duration.ofMillis(50)).atMost(Duration.ofMinutes(2));
    }

    final <T extends AutoCloseable> T closedAtEnd(T resource) {
        started.push(resource);
        return resource;
    }
}
