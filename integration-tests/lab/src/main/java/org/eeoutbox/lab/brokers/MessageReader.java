package org.eeoutbox.lab.brokers;

import java.util.function.Consumer;

/** Reads topics with the broker's own client, independently of the connector under test. Not thread-safe. */
public interface MessageReader extends AutoCloseable {

    /**
     * Passes on the next messages, or waits briefly. Reconnects after an outage.
     *
     * @return whether the broker is available and had nothing left to read
     */
    boolean poll(Consumer<Received> sink);

    @Override
    void close();
}
