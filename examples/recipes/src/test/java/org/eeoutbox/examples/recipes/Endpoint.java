package org.eeoutbox.examples.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.standardwebhooks.Webhook;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;

/** A webhook's receiver on loopback. It gives the responses that a test has queued, and then 204. */
final class Endpoint implements AutoCloseable {

    /** The bytes of "the secret of the recipes' tests". */
    static final String SECRET = "whsec_dGhlIHNlY3JldCBvZiB0aGUgcmVjaXBlcycgdGVzdHM=";

    record Request(Instant arrival, Headers headers, String body) {

        String id() {
            return headers.getFirst("webhook-id");
        }

        void verify(String secret) throws Exception {
            new Webhook(secret).verify(body, headers);
        }
    }

    private final List<Request> requests = new CopyOnWriteArrayList<>();
    private final Queue<HttpHandler> responses = new ConcurrentLinkedQueue<>();
    private final HttpServer server;

    Endpoint() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", this::receive);
        server.start();
    }

    URI uri() {
        return URI.create("http://localhost:" + server.getAddress().getPort() + "/hook");
    }

    List<Request> requests() {
        return List.copyOf(requests);
    }

    /** Queues a response with pairs of header names and values. */
    void respond(int status, String... headers) {
        respond(response(status, headers));
    }

    void respond(HttpHandler response) {
        responses.add(response);
    }

    private static HttpHandler response(int status, String... headers) {
        return exchange -> {
            for (int i = 0; i < headers.length; i += 2) {
                exchange.getResponseHeaders().add(headers[i], headers[i + 1]);
            }
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        };
    }

    private void receive(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
        requests.add(new Request(Instant.now(), exchange.getRequestHeaders(), body));
        Objects.requireNonNullElse(responses.poll(), response(204)).handle(exchange);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
