package org.eeoutbox.faults;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.NullMarked;

/**
 * The service that each consumer calls for each event. Its response tells the consumer how to end the call, and a late
 * response makes it slow or hang. It lives in the harness, so it remembers calls across nodes and kills. Thread-safe.
 */
@NullMarked
final class Downstream implements AutoCloseable {

    static final String SUCCEED = "succeed";

    private final ServerSocket server;
    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "downstream");
        thread.setDaemon(true);
        return thread;
    });
    private volatile Responder responder = call -> SUCCEED;

    /** A consumer's call that has passed the inbox. */
    record Call(String consumer, String account, String key, boolean ordered, boolean repaired) {}

    interface Responder {
        /** Returns how the call has to end; may block. */
        String respond(Call call) throws InterruptedException;

        /** A call reports that it was interrupted, and how long it had hung. */
        default void interruptedAfter(Duration time) {}
    }

    Downstream() {
        try {
            server = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot start the downstream service", e);
        }
        threads.execute(this::accept);
    }

    int port() {
        return server.getLocalPort();
    }

    void respondWith(Responder next) {
        responder = next;
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                Socket socket = server.accept();
                threads.execute(() -> serve(socket));
            } catch (IOException e) {
                // Closed, or the caller was killed while connecting.
            }
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            String[] words = new String(socket.getInputStream().readAllBytes(), UTF_8).split(" ", -1);
            if (words.length == 5) {
                boolean ordered = !words[3].equals("account.seen");
                Call call = new Call(words[0], words[1], words[2], ordered, Boolean.parseBoolean(words[4]));
                socket.getOutputStream().write(responder.respond(call).getBytes(UTF_8));
            } else if (words.length == 2 && words[0].equals("interrupted")) {
                responder.interruptedAfter(Duration.parse(words[1]));
                socket.getOutputStream().write(SUCCEED.getBytes(UTF_8));
            }
        } catch (IOException e) {
            // The caller was killed.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        threads.shutdownNow();
    }
}
