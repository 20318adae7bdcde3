package org.eeoutbox.bench.compare;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** A proxy in front of PostgreSQL that counts how often its clients, all together, send after a reply. Thread-safe. */
@NullMarked
final class RoundTrips implements AutoCloseable {

    /** The CommandComplete message of a commit. */
    private static final String COMMITTED = "C\0\0\0\13COMMIT\0";

    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final int databasePort;
    private final List<Integer> commits = new ArrayList<>();
    private int count;

    RoundTrips(int databasePort) throws IOException {
        this.databasePort = databasePort;
        start(this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    /** For each commit since the last call, the round trips after the previous commit or that call, including its own. */
    synchronized List<Integer> take() {
        List<Integer> taken = List.copyOf(commits);
        commits.clear();
        count = 0;
        return taken;
    }

    private synchronized void sent() {
        count++;
    }

    private synchronized void committed() {
        commits.add(count);
        count = 0;
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                Socket database = new Socket(InetAddress.getLoopbackAddress(), databasePort);
                AtomicBoolean replied = new AtomicBoolean(true);
                start(() -> copy(client, database, request -> {
                    if (replied.getAndSet(false)) {
                        sent();
                    }
                }));
                start(() -> copy(database, client, reply -> {
                    replied.set(true);
                    if (reply.contains(COMMITTED)) {
                        committed();
                    }
                }));
            }
        } catch (IOException closed) {
            // Otherwise the application fails to connect, and reports that.
        }
    }

    private static void copy(Socket from, Socket to, Consumer<String> watcher) {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            byte[] buffer = new byte[1 << 16];
            for (int length = in.read(buffer); length > 0; length = in.read(buffer)) {
                watcher.accept(new String(buffer, 0, length, StandardCharsets.ISO_8859_1));
                out.write(buffer, 0, length);
            }
        } catch (IOException closed) {
            // One side has closed the connection.
        }
    }

    private static void start(Runnable task) {
        Thread thread = new Thread(task, "round-trips");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
