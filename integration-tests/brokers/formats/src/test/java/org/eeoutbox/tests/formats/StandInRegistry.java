package org.eeoutbox.tests.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.eeoutbox.lab.Ports;

/**
 * The part of Apicurio Registry's REST API, version 3, that its serializers and deserializers use with auto-registration. It
 * keeps its schemas while it is stopped. It has no compatibility rules: the test names the schemas to reject.
 */
final class StandInRegistry implements AutoCloseable {

    private static final String ROOT = "/apis/registry/v3/";
    private static final ObjectMapper JSON = new ObjectMapper();

    static {
        // Otherwise each response waits 40 ms for a delayed ack.
        System.setProperty("sun.net.httpserver.nodelay", "true");
    }

    /** Its place in the list, counted from 1, is its version and all its ids. */
    private record Version(String artifact, String content, JsonNode references) {}

    private final int port = Ports.choose(0);
    private final List<Version> versions = new CopyOnWriteArrayList<>();
    private final List<String> incompatible = new CopyOnWriteArrayList<>();
    private final List<String> failedRequests = new CopyOnWriteArrayList<>();
    private final AtomicInteger requests = new AtomicInteger();
    private volatile boolean overloaded;
    private volatile Map<String, Object> refusal;
    private volatile String login;
    private volatile Duration latency = Duration.ZERO;
    private HttpServer server;

    String url() {
        return "http://127.0.0.1:" + port + "/apis/registry/v3";
    }

    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.createContext(ROOT, this::handle);
        server.start();
    }

    void stop() {
        server.stop(0);
    }

    /** While it is overloaded, every response is a proxy's 503. */
    void overloaded(boolean value) {
        overloaded = value;
    }

    /** The HTTP methods of the requests that got a 503. */
    List<String> failedRequests() {
        return failedRequests;
    }

    int requests() {
        return requests.get();
    }

    void latency(Duration value) {
        latency = value;
    }

    /** Answers each request as Apicurio reports an exception of this simple name; null ends that. */
    void refuseWith(int status, String exception) {
        refusal = exception == null ? null : problem(status, exception, "Refused");
    }

    /** Requests with credentials must have these. */
    void login(String user, String password) {
        login = "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
    }

    private static Map<String, Object> problem(int status, String exception, String title) {
        return Map.of("status", status, "name", exception, "title", title);
    }

    void rejectSchemasWith(String text) {
        incompatible.add(text);
    }

    private void handle(HttpExchange exchange) throws IOException {
        String[] path =
                exchange.getRequestURI().getRawPath().substring(ROOT.length()).split("/", -1);
        byte[] body = exchange.getRequestBody().readAllBytes();
        requests.incrementAndGet();
        LockSupport.parkNanos(latency.toNanos());
        Map<String, Object> refused = refusal;
        String credentials = exchange.getRequestHeaders().getFirst("Authorization");
        if (credentials != null && !credentials.equals(login)) {
            respond(exchange, 401, problem(401, "UnauthorizedException", "Wrong password"));
        } else if (refused != null) {
            respond(exchange, (Integer) refused.get("status"), refused);
        } else if (overloaded) {
            failedRequests.add(exchange.getRequestMethod());
            respond(exchange, 503, "text/html", "<h1>Service unavailable</h1>");
        } else if (exchange.getRequestMethod().equals("POST")) {
            register(exchange, JSON.readTree(body));
        } else {
            // ids/contentIds/<id>/... or groups/<group>/artifacts/<artifact>/versions/<version>/...
            int id = Integer.parseInt(path[path[0].equals("ids") ? 2 : 5]);
            if (id < 1 || id > versions.size()) {
                respond(exchange, 404, problem(404, "ContentNotFoundException", "No content with ID " + id));
            } else if (List.of(path).contains("references")) {
                respond(exchange, 200, versions.get(id - 1).references());
            } else {
                respond(
                        exchange,
                        200,
                        "application/octet-stream",
                        versions.get(id - 1).content());
            }
        }
    }

    private void register(HttpExchange exchange, JsonNode request) throws IOException {
        JsonNode content = request.at("/firstVersion/content");
        Version version = new Version(
                request.get("artifactId").asText(), content.get("content").asText(), content.withArray("references"));
        if (incompatible.stream().anyMatch(version.content()::contains)) {
            respond(
                    exchange,
                    409,
                    problem(409, "RuleViolationException", "Incompatible artifact: " + version.artifact()));
            return;
        }
        if (!versions.contains(version)) {
            versions.add(version);
        }
        int id = versions.indexOf(version) + 1;
        Map<String, Object> metadata = Map.of(
                "groupId",
                "default",
                "artifactId",
                version.artifact(),
                "version",
                Integer.toString(id),
                "globalId",
                id,
                "contentId",
                id);
        respond(exchange, 200, Map.of("version", metadata));
    }

    private static void respond(HttpExchange exchange, int status, Object json) throws IOException {
        respond(exchange, status, "application/json", JSON.writeValueAsString(json));
    }

    private static void respond(HttpExchange exchange, int status, String type, String body) throws IOException {
        byte[] bytes = body.getBytes(UTF_8);
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    @Override
    public void close() {
        stop();
    }
}
