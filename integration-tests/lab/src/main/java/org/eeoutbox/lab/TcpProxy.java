package org.eeoutbox.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** A proxy in front of a loopback port, which can reset, delay or black-hole its connections. Thread-safe. */
@NullMarked
public final class TcpProxy implements AutoCloseable {

    /** Observes one connection. Each direction calls it from a thread of its own, before the data is forwarded. */
    public interface Tap {
        void accept(boolean fromClient, byte[] data, int length);
    }

    private enum Mode {
        PASSING,
        CUT,
        SILENT
    }

    private final ServerSocket entrance;
    private final int target;
    private final Supplier<Tap> taps;
    private final Set<Link> links = ConcurrentHashMap.newKeySet();
    private volatile Mode mode = Mode.PASSING;
    private volatile long delayMillis;

    /** Listens on a free port, and connects to the target for each client. */
    public TcpProxy(int target) {
        this(target, () -> (fromClient, data, length) -> {});
    }

    /** The same, with a new tap for each connection. */
    public TcpProxy(int target, Supplier<Tap> taps) {
        this.target = target;
        this.taps = taps;
        try {
            entrance = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot listen", e);
        }
        start("proxy-" + target, this::accept);
    }

    /** The port for clients. */
    public int port() {
        return entrance.getLocalPort();
    }

    /** Forwards again, without a delay. Connections that were cut or silenced stay so. */
    public void pass() {
        delayMillis = 0;
        mode = Mode.PASSING;
    }

    /** Resets all connections, and each new one. */
    public void cut() {
        mode = Mode.CUT;
        links.forEach(Link::cut);
    }

    /** Delays each chunk of data, in both directions. */
    public void delay(Duration delay) {
        delayMillis = delay.toMillis();
    }

    /** Discards all data without closing. The connections, old and new, never work again. */
    public void silence() {
        mode = Mode.SILENT;
        links.forEach(link -> link.silent = true);
    }

    @Override
    public void close() {
        try {
            entrance.close();
        } catch (IOException e) {
            // It ends with this process.
        }
        links.forEach(Link::cut);
    }

    private void accept() {
        while (!entrance.isClosed()) {
            try {
                Link link = new Link(entrance.accept());
                links.add(link);
                start("link-" + target, link::open);
            } catch (IOException e) {
                // Closed, or the client has disconnected.
            }
        }
    }

    private static void start(String name, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        thread.start();
    }

    /** One connection of a client and the one to the server that belongs to it. */
    private final class Link {

        private final Socket client;
        private final Socket server = new Socket();
        private final Tap tap = taps.get();
        private volatile boolean silent;

        Link(Socket client) {
            this.client = client;
        }

        void open() {
            if (mode == Mode.CUT) {
                cut();
                return;
            }
            silent = mode == Mode.SILENT;
            try {
                server.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), target));
                client.setTcpNoDelay(true);
                server.setTcpNoDelay(true);
            } catch (IOException e) {
                cut();
                return;
            }
            start("link-back-" + target, () -> pump(server, client));
            pump(client, server);
        }

        private void pump(Socket from, Socket to) {
            boolean fromClient = from.equals(client);
            byte[] piece = new byte[64 * 1024];
            try {
                for (int length = from.getInputStream().read(piece);
                        length >= 0;
                        length = from.getInputStream().read(piece)) {
                    if (delayMillis > 0) {
                        Thread.sleep(delayMillis);
                    }
                    if (!silent) {
                        tap.accept(fromClient, piece, length);
                        to.getOutputStream().write(piece, 0, length);
                    }
                }
            } catch (IOException e) {
                // Handled like the end of the stream.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            // A silenced client must not notice that the server has closed.
            if (!silent || fromClient) {
                links.remove(this);
                close(client, false);
                close(server, false);
            }
        }

        /** Both sides get a reset. */
        void cut() {
            links.remove(this);
            close(client, true);
            close(server, true);
        }

        private static void close(Socket socket, boolean reset) {
            try {
                if (reset) {
                    socket.setSoLinger(true, 0);
                }
                socket.close();
            } catch (IOException e) {
                // Closed already.
            }
        }
    }
}
