package org.eeoutbox.lab.brokers;

import java.util.List;
import java.util.Map;
import org.eeoutbox.lab.BrokerProcess;

/** A broker process, and the configuration of the connector that uses it. Not thread-safe. */
public interface Broker extends AutoCloseable {

    /** The process, to connect to it or to break it. */
    BrokerProcess process();

    /** Creates the topics that an application publishes to and the subscriptions that it reads. */
    void create(Channels channels);

    /** The system properties that connect an application's channels through the broker's port or a proxy's. */
    Map<String, String> properties(Channels channels, int port);

    /** Reads these topics without taking messages from the applications. Use one reader at a time. */
    MessageReader reader(List<String> topics);

    @Override
    default void close() {
        process().close();
    }
}
