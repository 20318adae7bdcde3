package org.eeoutbox.bench.suite.ordinary;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eeoutbox.lab.TcpProxy;
import org.jspecify.annotations.NullMarked;

/** A proxy in front of PostgreSQL that counts how often its clients, all together, send after a reply. Thread-safe. */
@NullMarked
final class RoundTrips implements AutoCloseable {

    /** The CommandComplete message of a commit. */
    private static final String COMMITTED = "C\0\0\0\13COMMIT\0";

    private final TcpProxy proxy;
    private final List<Integer> commits = new ArrayList<>();
    private int count;

    RoundTrips(int databasePort) {
        proxy = new TcpProxy(databasePort, this::tap);
    }

    int port() {
        return proxy.port();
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

    private TcpProxy.Tap tap() {
        AtomicBoolean replied = new AtomicBoolean(true);
        return (fromClient, data, length) -> {
            if (!fromClient) {
                replied.set(true);
                if (new String(data, 0, length, StandardCharsets.ISO_8859_1).contains(COMMITTED)) {
                    committed();
                }
            } else if (replied.getAndSet(false)) {
                sent();
            }
        };
    }

    @Override
    public void close() {
        proxy.close();
    }
}
