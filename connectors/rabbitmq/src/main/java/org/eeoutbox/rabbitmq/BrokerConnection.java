package org.eeoutbox.rabbitmq;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import java.io.IOException;
import java.net.Socket;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One connection, which is never recovered. Thread-safe. */
final class BrokerConnection implements AutoCloseable {

    private static final int CLOSE_MILLIS = 2_000;

    private final Connection connection;
    private final Socket socket;
    private volatile @Nullable String alarm;

    BrokerConnection(String channel, Connection connection, Socket socket) {
        this.connection = connection;
        this.socket = socket;
        connection.addBlockedListener(
                reason -> {
                    alarm = reason;
                    RabbitLog.BLOCKED.log(channel, reason);
                },
                () -> {
                    alarm = null;
                    RabbitLog.UNBLOCKED.log(channel);
                });
    }

    Channel openChannel() throws IOException {
        return connection.openChannel().orElseThrow(() -> new IOException("The broker's channel_max is reached."));
    }

    boolean isOpen() {
        return connection.isOpen() && !socket.isClosed();
    }

    /** Why the broker has stopped reading from this connection, if it has. */
    Optional<String> blockedBy() {
        return isOpen() ? Optional.ofNullable(alarm) : Optional.empty();
    }

    /** Resets the socket. The client's own abort would wait for a thread that is stuck in a write. */
    void abort() {
        if (!socket.isClosed()) {
            try (socket) {
                socket.setSoLinger(true, 0);
            } catch (IOException e) {
                // The client has closed it meanwhile.
            }
        }
    }

    /** Closes with AMQP's handshake, so that the last acks arrive, but within a time limit. */
    @Override
    public void close() {
        if (isOpen()) {
            CompletableFuture.delayedExecutor(CLOSE_MILLIS, TimeUnit.MILLISECONDS, Runnable::run)
                    .execute(this::abort);
            connection.abort(CLOSE_MILLIS);
        }
        abort();
    }
}
