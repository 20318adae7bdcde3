package org.eeoutbox.rabbitmq;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.impl.ForgivingExceptionHandler;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;
import org.eeoutbox.internal.host.Threads;
import org.eeoutbox.internal.payload.HeapLimit;
import org.jspecify.annotations.Nullable;

/** Opens the connections of one channel, and creates their threads. Thread-safe. */
final class RabbitConnections implements ThreadFactory {

    private static final int HEARTBEAT_SECONDS = 15;

    /** RabbitMQ's highest limit. Above the client's default of 64 MiB a message would block its queue. */
    private static final int MAX_BODY_BYTES = 512 * 1024 * 1024;

    private final String channel;
    private final RabbitEndpoint endpoint;
    private final @Nullable SSLContext tls;
    private final int timeoutMillis;
    private final ClassLoader application = Thread.currentThread().getContextClassLoader();

    RabbitConnections(RabbitAttributes attributes) {
        channel = attributes.channel();
        endpoint = RabbitEndpoint.of(attributes);
        tls = endpoint.tls() ? Tls.context(attributes) : null;
        timeoutMillis = (int)
                attributes.timeout("connect-timeout", Duration.ofSeconds(10)).toMillis();
    }

    RabbitEndpoint endpoint() {
        return endpoint;
    }

    BrokerConnection open() throws IOException, TimeoutException {
        AtomicReference<Socket> socket = new AtomicReference<>();
        ConnectionFactory factory = factory();
        factory.setSocketConfigurator(factory.getSocketConfigurator().andThen(socket::set));
        // With a resolver of its own the client may connect to IP addresses, which certificates do not name.
        Connection connection = factory.newConnection(null, endpoint::addresses, "outbox " + channel);
        return new BrokerConnection(channel, connection, Objects.requireNonNull(socket.get()));
    }

    private ConnectionFactory factory() {
        ConnectionFactory factory = new ConnectionFactory();
        factory.setUsername(endpoint.username());
        factory.setPassword(endpoint.password());
        factory.setVirtualHost(endpoint.virtualHost());
        // A recovered channel restarts its delivery tags, so its confirms would match the wrong messages.
        factory.setAutomaticRecoveryEnabled(false);
        factory.setConnectionTimeout(timeoutMillis);
        factory.setHandshakeTimeout(timeoutMillis);
        factory.setChannelRpcTimeout(timeoutMillis);
        factory.setRequestedHeartbeat(HEARTBEAT_SECONDS);
        factory.setMaxInboundMessageBodySize((int) Math.min(MAX_BODY_BYTES, HeapLimit.RECEIVE.bytes()) + 1);
        factory.setThreadFactory(this);
        factory.setExceptionHandler(new ForgivingExceptionHandler() {
            @Override
            public void handleUnexpectedConnectionDriverException(Connection connection, Throwable failure) {
                // The publisher or the consumer reports it, as the reason why its channel closed.
            }
        });
        if (tls != null) {
            factory.useSslProtocol(tls);
            factory.enableHostnameVerification();
        }
        return factory;
    }

    @Override
    public Thread newThread(Runnable task) {
        Thread thread = Threads.daemon("outbox-rabbitmq-" + channel, task);
        thread.setContextClassLoader(application);
        return thread;
    }
}
