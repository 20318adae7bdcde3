package org.eeoutbox.bench.contenders;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;

/**
 * Holds a loopback server's responses for a fixed time. Sleeping between a read and its write would allow only one chunk per delay, so
 * one thread keeps reading while another writes each chunk when it is due. Thread-safe.
 */
@NullMarked
final class DelayingProxy implements AutoCloseable {

    private static final int CHUNK_BYTES = 64 * 1024;

    /** Bounds the memory for a client that stops reading. */
    private static final int MAX_CHUNKS = 1_024;

    /** An empty chunk is the end of the stream. */
    @SuppressWarnings("ArrayRecordComponent") // Chunks are never compared.
    private record Chunk(byte[] data, long dueNanos) {}

    private interface Transfer {
        void run() throws IOException, InterruptedException;
    }

    private final ServerSocket listener;
    private final int serverPort;
    private final Duration delay;

    DelayingProxy(int serverPort, Duration delay) {
        this.serverPort = serverPort;
        this.delay = delay;
        try {
            listener = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot open a port for the proxy", e);
        }
        start(this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    private void accept() throws IOException {
        while (!listener.isClosed()) {
            Socket client = listener.accept();
            start(() -> serve(client));
        }
    }

    private void serve(Socket client) throws IOException, InterruptedException {
        BlockingQueue<Chunk> responses = new LinkedBlockingQueue<>(MAX_CHUNKS);
        try (client;
                Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort)) {
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            start(() -> forwardRequests(client, server));
            start(() -> readResponses(server, responses));
            for (Chunk chunk = responses.take(); chunk.data().length > 0; chunk = responses.take()) {
                while (System.nanoTime() - chunk.dueNanos() < 0) {
                    LockSupport.parkNanos(chunk.dueNanos() - System.nanoTime());
                }
                client.getOutputStream().write(chunk.data());
            }
        } finally {
            // Releases a reader that waits for room.
            responses.clear();
        }
    }

    private static void forwardRequests(Socket client, Socket server) throws IOException {
        byte[] buffer = new byte[CHUNK_BYTES];
        try {
            InputStream requests = client.getInputStream();
            for (int length = requests.read(buffer); length > 0; length = requests.read(buffer)) {
                server.getOutputStream().write(buffer, 0, length);
            }
        } finally {
            server.shutdownOutput();
        }
    }

    private void readResponses(Socket server, BlockingQueue<Chunk> responses) throws IOException, InterruptedException {
        byte[] buffer = new byte[CHUNK_BYTES];
        try {
            InputStream in = server.getInputStream();
            for (int length = in.read(buffer); length > 0; length = in.read(buffer)) {
                responses.put(new Chunk(Arrays.copyOf(buffer, length), System.nanoTime() + delay.toNanos()));
            }
        } finally {
            responses.put(new Chunk(new byte[0], 0));
        }
    }

    private static void start(Transfer transfer) {
        Thread thread = new Thread(
                () -> {
                    try {
                        transfer.run();
                    } catch (IOException | InterruptedException e) {
                        // One side has disconnected, and the other sees the end of its stream.
                    }
                },
                "delaying-proxy");
        thread.setDaemon(true);
        thread.start();
    }

    /** Stops listening. Open connections last until their client or server closes them. */
    @Override
    public void close() throws IOException {
        listener.close();
    }
}
