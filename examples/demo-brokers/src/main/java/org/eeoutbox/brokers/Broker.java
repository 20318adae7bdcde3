package org.eeoutbox.brokers;

import java.util.List;
import java.util.Map;

/** A broker process, and the configuration of the connector that uses it. Not thread-safe. */
public interface Broker extends AutoCloseable {

    /** The loopback port for direct connections. */
    int port();

    /** Creates the topics that an application publishes to and the subscriptions that it reads. */
    void create(Channels channels);

    /** The system properties that connect an application's channels through {@link #port()} or a proxy's port. */
    Map<String, String> properties(Channels channels, int port);

    /** Reads these topics without taking messages from the applications. Use one reader at a time. */
    MessageReader reader(List<String> topics);

    /** Shuts the broker down gracefully. */
    void stop();

    /** Kills the broker with SIGKILL. */
    void kill();

    /** Starts the broker again with its data, and waits until it is ready. */
    void start();

    @Override
    void close();
}
