package org.eeoutbox.bench.peers;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import org.eeoutbox.bench.kit.Pacer;

/** Runs one peer and does what it is told over HTTP. */
public final class PeerMain {

    private final Peer peer;

    private PeerMain(Peer peer) {
        this.peer = peer;
    }

    /**
     * Runs until the JVM is told to end.
     *
     * @param args the peer's name, the port to listen on, the port of PostgreSQL, database, brokers, topic
     * @throws Exception if the peer does not start
     */
    public static void main(String[] args) throws Exception {
        // One of them tells about every single event.
        Logger.getLogger("").setLevel(Level.WARNING);
        Target target = Target.of(args);
        serve(
                switch (args[0]) {
                    case "gruelbox" -> new Gruelbox(target);
                    case "debezium" -> new Debezium(target, Map.of());
                    case "debezium-large" ->
                        new Debezium(target, Map.of("max.batch.size", "16384", "max.queue.size", "65536"));
                    default -> throw new IllegalArgumentException("No such peer: " + args[0]);
                },
                args);
    }

    /**
     * Lets a peer be told what to do; returns at once.
     *
     * @param peer ready
     * @param args as those of {@link #main}
     * @throws IOException if the port is taken
     */
    public static void serve(Peer peer, String[] args) throws IOException {
        HttpServer server = HttpServer.create(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(args[1])), 0);
        server.createContext("/", new PeerMain(peer)::answer);
        server.start();
    }

    private void answer(HttpExchange exchange) throws IOException {
        String body;
        int status = 200;
        try {
            body = act(exchange.getRequestURI().getPath(), parameters(exchange));
        } catch (Exception e) {
            e.printStackTrace();
            body = e.toString();
            status = 500;
        }
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    private String act(String path, Map<String, Integer> parameters) throws Exception {
        switch (path) {
            case "/lay" -> peer.lay(parameters.get("events"), parameters.get("aggregates"));
            case "/go" -> peer.go();
            case "/halt" -> peer.halt();
            case "/write" -> {
                Pacer.Pace pace = new Pacer.Pace(
                        parameters.get("first"),
                        parameters.get("events"),
                        parameters.get("rate"),
                        parameters.get("together"));
                return Pacer.run(Thread::new, pace, peer::write);
            }
            default -> {
                return "up";
            }
        }
        return "";
    }

    private static Map<String, Integer> parameters(HttpExchange exchange) {
        String query = exchange.getRequestURI().getQuery();
        return query == null
                ? Map.of()
                : Arrays.stream(query.split("&"))
                        .map(pair -> pair.split("="))
                        .collect(Collectors.toMap(pair -> pair[0], pair -> Integer.parseInt(pair[1])));
    }
}
